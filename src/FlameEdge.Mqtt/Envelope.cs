using System.Buffers;
using System.Text;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Puts the sending worker's name before a packet: a length byte, then ASCII. The topic has no level left for it.</summary>
internal static class Envelope
{
    /// <summary>The most bytes before a packet. A worker's name is a role of up to 36 characters, and a number.</summary>
    public const int MaxBytes = 64;

    /// <summary>Returns the bytes that stand before each packet of a worker.</summary>
    public static byte[] Of(WorkerId sender) => [(byte)sender.Value.Length, .. Encoding.ASCII.GetBytes(sender.Value)];

    /// <summary>Joins the result of <see cref="Of"/> and a packet, without copying.</summary>
    public static ReadOnlySequence<byte> Wrap(byte[] envelope, ReadOnlySequence<byte> packet) => BufferSegment.Concat(envelope, packet);

    /// <summary>Splits a message into its sender and its packet. Returns null if it does not begin with a name.</summary>
    public static (WorkerId Sender, ReadOnlySequence<byte> Packet)? Open(ReadOnlySequence<byte> message)
    {
        var reader = new SequenceReader<byte>(message);
        if (!reader.TryRead(out var length) || length is 0 or >= MaxBytes || !reader.TryReadExact(length, out var bytes))
        {
            return null;
        }

        // The name may appear in the log.
        var name = Encoding.ASCII.GetString(bytes);
        return name.AsSpan().ContainsAnyExceptInRange('-', 'z') ? null : (new WorkerId(name), reader.UnreadSequence);
    }
}
