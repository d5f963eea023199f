using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative;

/// <summary>The received specialists of a site that wait for rows which can test them.</summary>
internal sealed class WaitingPackets(SiteSetup setup, TimeProvider clock) : IRemembered
{
    private readonly ulong[] _labelIds = setup.LabelIds;

    /// <summary>The oldest first.</summary>
    public List<Arrival> All { get; } = [];

    /// <summary>The class or region of each.</summary>
    public IEnumerable<int> Labels => All.Select(arrival => Array.IndexOf(_labelIds, arrival.Knowledge.LabelId));

    public static void Write(SnapshotWriter writer, ReadOnlySpan<byte> packet, string helper, ulong label)
    {
        writer.Blob(packet);
        writer.Text(helper);
        writer.Hash(label);
    }

    /// <summary>Splits a packet into its specialists, and does not queue them.</summary>
    public IEnumerable<Arrival> ArrivalsOf(KnowledgePacket packet, byte[] bytes, string helper, DateTimeOffset? expires = null)
    {
        var content = PacketWriter.ContentHash(bytes);
        var origin = new PacketOrigin(helper, content, packet.ModelHash, expires ?? packet.ExpiresAfter(clock.GetUtcNow()));

        // Helpers pass on borrowed classes, but no regions.
        return packet.Classes.Select(one => new Arrival(
            packet,
            one,
            one is { Origin: not 0, Value: null } ? origin with { ModelHash = one.Origin } : origin,
            bytes
        ));
    }

    /// <summary>Offers each to <paramref name="admit"/>, and keeps only the untested ones.</summary>
    /// <param name="reportsUntested">True to return one verdict for each that goes on waiting, too.</param>
    public List<Verdict> Admit(Func<Arrival, Refusal?> admit, bool reportsUntested = false)
    {
        List<Verdict> verdicts = [];
        foreach (var arrival in All.ToArray())
        {
            var refusal = admit(arrival);
            if (refusal != Refusal.Untested)
            {
                All.Remove(arrival);
                verdicts.Add(VerdictOn(arrival, refusal));
            }
            else if (reportsUntested && !arrival.IsReported)
            {
                arrival.IsReported = true;
                verdicts.Add(VerdictOn(arrival, refusal));
            }
        }

        return verdicts;
    }

    public Verdict VerdictOn(Arrival arrival, Refusal? refusal) =>
        new(setup.Name, arrival.Origin.Helper, arrival.Knowledge.LabelId, arrival.Origin.Content, refusal, 0);

    /// <summary>True if a waiting specialist or one of <paramref name="others"/> came from this helper and this model.</summary>
    public bool Descends(ulong modelHash, string helper, IEnumerable<PacketOrigin> others) =>
        All.Select(arrival => arrival.Origin).Concat(others).Any(origin => origin.ModelHash == modelHash && origin.Helper == helper);

    public void Write(SnapshotWriter writer) =>
        writer.Expiring(All, static one => one.Origin.Expires, one => Write(writer, one.Bytes, one.Origin.Helper, one.Knowledge.LabelId));

    public void Read(SnapshotReader reader)
    {
        All.Clear();
        All.AddRange(reader.Expiring(expires => ReadArrival(reader, expires)));
    }

    public Arrival ReadArrival(SnapshotReader reader, DateTimeOffset? expires = null)
    {
        var bytes = reader.Blob();
        var helper = reader.Text();
        var label = reader.Hash();
        var all = PacketReader.Read(bytes).Knowledge is { } packet ? ArrivalsOf(packet, bytes, helper, expires) : [];
        var arrival = all.FirstOrDefault(one => one.Knowledge.LabelId == label);
        SnapshotReader.Require(arrival is not null, "a packet lacks its class");
        return arrival!; // Require has checked it.
    }
}
