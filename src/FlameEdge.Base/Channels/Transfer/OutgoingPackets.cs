using System.Buffers;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>Builds the packets of a sender.</summary>
/// <param name="incarnation">The sender's run.</param>
/// <param name="floor">The lowest id that the sender may still repeat.</param>
internal readonly struct OutgoingPackets(long incarnation, ulong floor)
{
    // A single-packet message above this size is sent as a bulk packet, so that answers never wait behind it.
    private const int SmallBytes = 64 * 1024;

    /// <summary>The message if it is one packet, and otherwise its offer.</summary>
    public Outbound WholeOrOffer(Outgoing message, Target? to)
    {
        var content = message.Message;
        var header = Header(message.ChunkCount == 0 ? PacketKind.Whole : PacketKind.Offer, message, to);
        var payload = message.ChunkCount == 0 ? BufferSegment.Concat(content.Head, content.Body) : new ReadOnlySequence<byte>(content.Head);
        return new(to?.Worker, header, payload, payload.Length > SmallBytes);
    }

    public Outbound Chunk(Outgoing message, int index, Target? to) =>
        new(to?.Worker, Header(PacketKind.Chunk, message, to) with { ChunkIndex = index }, message.Chunk(index), IsBulk: true, () =>
            message.Sent(index, to)
        );

    /// <summary>The reply to an answer about a message that is no longer offered.</summary>
    public Outbound Gone(WorkerId to, PacketHeader answer) =>
        new(to, Header(PacketKind.Gone, answer.MessageId, answer.Incarnation), default, IsBulk: false);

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
