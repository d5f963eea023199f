namespace FlameEdge.Channels.Transfer;

/// <summary>What a packet does in a transfer.</summary>
internal enum PacketKind : byte
{
    /// <summary>A whole message: head, then body. Answered by a receipt.</summary>
    Whole = 1,

    /// <summary>A message too long for one packet: its head, length and hash. Answered by a request.</summary>
    Offer = 2,

    /// <summary>A piece of an offered body.</summary>
    Chunk = 3,

    /// <summary>Receiver to sender: how far it may send, and what is missing (<see cref="ChunkRequest"/>).</summary>
    Request = 4,

    /// <summary>Receiver to sender: the whole message has arrived.</summary>
    Receipt = 5,

    /// <summary>Receiver to sender: there is no room yet, so keep the message.</summary>
    Hold = 6,

    /// <summary>
    /// Receiver to sender: the message is refused for good. <see cref="PacketHeader.Flags"/> is a <see cref="RefusalReason"/>.
    /// </summary>
    Refusal = 7,

    /// <summary>Sender to receiver: the requested message is no longer offered.</summary>
    Gone = 8,

    /// <summary>Receiver to sender: requested chunks have not come. Only a sender whose offer allows it gets this.</summary>
    Probe = 9,

    /// <summary>Sender to receiver: the answer to a probe. It follows all chunks that were sent, so missing ones are lost.</summary>
    Mark = 10,
}

/// <summary>Why a receiver will never take a message.</summary>
internal enum RefusalReason : byte
{
    /// <summary>The message exceeds the receiver's limit on assembled bytes.</summary>
    TooLarge = 1,

    /// <summary>The complete message had the wrong hash too many times.</summary>
    Corrupt = 2,

    /// <summary>The receiver's assembly folder cannot be written.</summary>
    NoSpace = 3,
}
