using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>A message that arrives in one packet.</summary>
internal static class WholeMessage
{
    // A new array of about this size goes to the heap for large objects, which only a full collection frees.
    private const int PooledFromBytes = 84_000;

    /// <summary>Copies the message out of the connection's buffer.</summary>
    public static MessageArrived Copy(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        var body = payload[header.HeadBytes..];
        var isPooled = body.Length >= PooledFromBytes;
        var bytes = isPooled ? ArrayPool<byte>.Shared.Rent(body.Length) : new byte[body.Length];
        body.CopyTo(bytes);
        var message = new Message
        {
            Kind = header.MessageKind,
            Round = header.Round,
            Head = payload[..header.HeadBytes].ToArray(),
            Body = new(bytes, 0, body.Length),
        };
        return new(from, header.Incarnation, message, isPooled ? new BufferOwner(() => ArrayPool<byte>.Shared.Return(bytes)) : null);
    }
}
