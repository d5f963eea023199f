using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>Builds the packets of a sender.</summary>
/// <param name="incarnation">The sender's run.</param>
/// <param name="floor">The lowest id that the sender may still repeat.</param>
internal readonly struct OutgoingPackets(long incarnation, ulong floor)
{
    private const int SmallBytes = 64 * 1024;

    /// <summary>A message of one packet.</summary>
    public Outbound Whole(Outgoing message, Target? to) =>
        new(
            to?.Worker,
            Header(PacketKind.Whole, message, to),
            BufferSegment.Concat(message.Message.Head, message.Message.Body),
            IsBulk(message),
            message.IsLarge ? () => message.Sent(0, to) : null
        );

    /// <summary>
    /// The offer of a message. A message of one packet is offered as one chunk without a head. That offer takes the packet's connection, so
    /// it arrives behind the packet.
    /// </summary>
    public Outbound Offer(Outgoing message, Target? to)
    {
        var header = Header(PacketKind.Offer, message, to);
        return message.ChunkCount > 0
            ? new(to?.Worker, header, new(message.Message.Head), IsBulk: false)
            : new(to?.Worker, header with { HeadBytes = 0, BodyBytes = message.Bytes, ChunkCount = 1 }, default, IsBulk(message));
    }

    /// <summary>A chunk, or a message of one packet as a whole.</summary>
    public Outbound Chunk(Outgoing message, int index, Target? to) =>
        message.ChunkCount == 0
            ? Whole(message, to)
            : new(to?.Worker, Header(PacketKind.Chunk, message, to) with { ChunkIndex = index }, message.Chunk(index), IsBulk: true, () =>
                message.Sent(index, to)
            );

    /// <summary>The answer to a receiver's probe. It takes the connection of the chunks.</summary>
    public Outbound Mark(Outgoing message, Target to, int probe) =>
        new(to.Worker, Header(PacketKind.Mark, message.Id, to.Incarnation) with { ChunkIndex = probe }, default, IsBulk: true);

    /// <summary>The reply to an answer about a message that is no longer offered.</summary>
    public Outbound Gone(WorkerId to, PacketHeader answer) =>
        new(to, Header(PacketKind.Gone, answer.MessageId, answer.Incarnation), default, IsBulk: false);

    // Answers wait behind any packet that is not bulk. On a slow line, a quarter of a chunk takes at most a second.
    private static bool IsBulk(Outgoing message) => message.IsLarge && message.Bytes > Math.Min(SmallBytes, message.ChunkBytes / 4);

    private PacketHeader Header(PacketKind kind, Outgoing message, Target? to) =>
        Header(kind, message.Id, to?.Incarnation ?? 0) with
        {
            MessageKind = message.Message.Kind,
            Round = message.Message.Round,
            Flags = message.IsBroadcast ? PacketHeader.BroadcastFlag : (byte)0,
            HeadBytes = message.Message.Head.Length,
            BodyBytes = message.Message.Body.Length,
            ContentHash = message.Hash,
            ChunkBytes = message.ChunkBytes,
            ChunkCount = message.ChunkCount,
        };

    private PacketHeader Header(PacketKind kind, ulong messageId, long to) =>
        new()
        {
            Kind = kind,
            Incarnation = incarnation,
            ToIncarnation = to,
            MessageId = messageId,
            Floor = floor,
        };
}
