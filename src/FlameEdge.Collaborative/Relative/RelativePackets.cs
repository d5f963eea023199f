using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// Writes and reads packets of relative specialists. Their input contract includes "relative", so that no site mistakes them for other
/// packets.
/// </summary>
internal sealed class RelativePackets(SiteSetup setup)
{
    // Relative specialists have no cut, so its place holds the races of the first classes. Agents that do not know races ignore it.
    private const int RaceBits = 2;
    private const int MaxRaces = 16 / RaceBits;

    private readonly ulong _contract = (setup with { Inputs = $"{setup.Inputs}|relative" }).InputContract;

    /// <summary>True if the bytes claim to be a packet of relative specialists of this job.</summary>
    public bool IsRelative(ReadOnlySpan<byte> packet) => PacketReader.InputContractOf(packet) == _contract;

    /// <summary>Writes a packet with one or more specialists. The packet does not expire.</summary>
    /// <param name="corrections">The helper's count of corrections. It takes the place of the lineage, which has no meaning here.</param>
    public byte[] Write(IReadOnlyList<RelativeSpecialist> specialists, DateTimeOffset now, uint corrections = 0)
    {
        var first = specialists[0].Origin.ModelHash;
        return PacketWriter.Write(
            new KnowledgePacket
            {
                ModelHash = first,
                Lineage = corrections,
                Cut = (ushort)specialists.Take(MaxRaces).Select(static (one, at) => (int)one.Race << (RaceBits * at)).Sum(),
                InputContract = _contract,
                Inputs = setup.RowSize,
                CreatedMilliseconds = now.ToUnixTimeMilliseconds(),
                LifetimeSeconds = int.MaxValue,
                Classes =
                [
                    .. specialists.Select(one => one.Knowledge with { Origin = one.Origin.ModelHash == first ? 0 : one.Origin.ModelHash }),
                ],
            }
        );
    }

    /// <summary>Returns each class of a packet with its specialist, or with the reason why the specialist cannot be used.</summary>
    /// <param name="helper">The site that sent the packet.</param>
    /// <param name="content">The hash of the packet as it was received.</param>
    /// <exception cref="Diagnostics.PayloadException">The bytes are not a packet.</exception>
    public IReadOnlyList<(ulong LabelId, RelativeSpecialist? Specialist, Refusal? Refusal)> Read(
        ReadOnlySpan<byte> packet,
        string helper,
        ulong content
    )
    {
        var read = PacketReader.Read(packet).Knowledge;
        // Open runs only if the packet has classes, so the packet is not null.
        return [.. (read?.Classes ?? []).Select((_, at) => Open(read!, at, helper, content))];
    }

    private static Race RaceOf(KnowledgePacket packet, int at) =>
        at < MaxRaces && (Race)((packet.Cut >> (RaceBits * at)) % (1 << RaceBits)) is var race && Enum.IsDefined(race) ? race : Race.None;

    private (ulong, RelativeSpecialist?, Refusal?) Open(KnowledgePacket packet, int at, string helper, ulong content)
    {
        var knowledge = packet.Classes[at];
        var isPlain = knowledge is { Value: null, Channels.Count: 0, Scattered.Count: 0, Layers.Count: > 0 };
        if (!isPlain || packet.InputContract != _contract || packet.Inputs != setup.RowSize || packet.AveragingFactor != 1)
        {
            return (knowledge.LabelId, null, Refusal.OtherInput);
        }

        if (!ClassKnowledge.CanHold(knowledge.Restore()))
        {
            return (knowledge.LabelId, null, Refusal.NotFinite);
        }

        var origin = new PacketOrigin(
            helper,
            content,
            knowledge.Origin != 0 ? knowledge.Origin : packet.ModelHash,
            DateTimeOffset.MaxValue
        );
        return (knowledge.LabelId, new(knowledge, origin) { Corrections = packet.Lineage, Race = RaceOf(packet, at) }, null);
    }
}
