using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels.Transfer;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>A packet of the transfer protocol that has entered a line.</summary>
/// <param name="At">When it entered.</param>
/// <param name="IsUp">True if it goes to the broker.</param>
/// <param name="Topic">Its MQTT topic.</param>
/// <param name="Header">Its header.</param>
/// <param name="Bytes">The size of its payload.</param>
internal sealed record Crossing(DateTimeOffset At, bool IsUp, string Topic, PacketHeader Header, int Bytes)
{
    /// <summary>The MQTT packet that acknowledges it.</summary>
    public required byte[] Acknowledgement { get; init; }

    /// <summary>Identifies the first 4 KiB of the body in this packet.</summary>
    public required string Start { get; init; }

    public bool IsLost { get; init; }

    /// <summary>True if it carries all or a part of a body above 4 KiB.</summary>
    public bool IsLargeBody => Header is { Kind: PacketKind.Whole or PacketKind.Chunk, BodyBytes: > 4096 };

    /// <summary>Returns null for any other MQTT packet.</summary>
    public static Crossing? Read(byte[] packet, bool isUp, DateTimeOffset now)
    {
        if (packet[0] >> 4 != (int)PacketType.Publish)
        {
            return null;
        }

        var rest = packet.AsSpan(2 + packet.AsSpan(1).IndexOfAnyInRange((byte)0, (byte)0x7F));
        var topic = Encoding.UTF8.GetString(rest.Slice(2, BinaryPrimitives.ReadUInt16BigEndian(rest)));
        var start = rest.IndexOf("FECH"u8);
        if (start < 0 || !topic.Contains("/data/", StringComparison.Ordinal))
        {
            return null;
        }

        var header = PacketHeader.Read(rest[start..], out var payload);
        var body = header.Kind == PacketKind.Whole ? payload[header.HeadBytes..] : payload;
        return new(now, isUp, topic, header, payload.Length)
        {
            Acknowledgement = [(int)PacketType.PubAck << 4, 2, .. rest.Slice(2 + topic.Length, 2)],
            Start = Convert.ToHexString(SHA256.HashData(body[..Math.Min(body.Length, 4096)])),
        };
    }

    /// <summary>The bytes of the large bodies among some packets, and how many of them had crossed before, under any message id.</summary>
    public static (long Needed, long Twice) CountBodies(IEnumerable<Crossing> crossings)
    {
        var messages = crossings
            .Where(static crossing => crossing is { IsLargeBody: true, IsLost: false })
            .GroupBy(static crossing => (crossing.Route, crossing.Header.MessageId))
            .GroupBy(static parts => (parts.Key.Route, parts.MinBy(static part => part.Header.ChunkIndex)?.Start))
            .Select(static copies => copies.SelectMany(static parts => parts).ToList())
            .Select(static parts => (Size: parts[0].Header.BodyBytes, Sent: parts.Sum(static part => (long)part.BodyPart)))
            .ToList();
        return (messages.Sum(static one => Math.Min(one.Size, one.Sent)), messages.Sum(static one => Math.Max(0, one.Sent - one.Size)));
    }

    public override string ToString() =>
        $"{At:mm:ss.ff} {(IsUp ? "up" : "down")} {string.Join('>', Topic.Split('/')[^3..])} {Header.Kind} {Header.MessageKind} "
        + $"{Header.MessageId} round {Header.Round} chunk {Header.ChunkIndex}/{Header.ChunkCount} {Bytes} bytes{(IsLost ? ", lost" : "")}";

    // A sender may have to give the same body to several receivers. A repair of a broadcast counts as the broadcast.
    private string Route => IsUp && (Header.Flags & PacketHeader.BroadcastFlag) == 0 ? Topic : string.Join('/', Topic.Split('/')[..^2]);

    private int BodyPart => Header.Kind == PacketKind.Whole ? Bytes - Header.HeadBytes : Bytes;
}
