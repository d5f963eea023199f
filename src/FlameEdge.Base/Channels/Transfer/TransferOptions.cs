namespace FlameEdge.Channels.Transfer;

/// <summary>Chunk size, pacing, repeats and limits for one end of a transfer. The two ends may have different settings.</summary>
public sealed class TransferOptions
{
    /// <summary>
    /// The size of a chunk in bytes. A message up to this size is one packet. It is reduced if the broker's limit is lower.
    /// </summary>
    public int ChunkBytes { get; set; } = 256 * 1024;

    /// <summary>
    /// The bytes in transit to a receiver on one channel. The messages being assembled share them, and each gets at least one chunk.
    /// </summary>
    public int WindowBytes { get; set; } = 8 * 1024 * 1024;

    /// <summary>The number of messages that a receiver assembles at once. Further senders must wait.</summary>
    public int MaximumAssemblies { get; set; } = 4;

    /// <summary>
    /// The limit, per channel, on the bytes of messages that are being assembled or waiting for the role. A larger message is refused.
    /// </summary>
    public long MaximumAssemblyBytes { get; set; } = MessageLimits.BodyBytes;

    /// <summary>The folder in which bodies above <see cref="FileAboveBytes"/> are assembled. Null keeps them in pooled memory.</summary>
    public string? AssemblyFolder { get; set; }

    /// <summary>Bodies up to this size are assembled in memory, even if a folder is set.</summary>
    public long FileAboveBytes { get; set; } = 1024 * 1024;

    /// <summary>
    /// Replaces <see cref="FileAboveBytes"/> for a worker that receives one model at a time and forwards nothing. Memory is faster, unless
    /// the model takes much of it.
    /// </summary>
    public long LeafFileAboveBytes { get; set; } = 64 * 1024 * 1024;

    /// <summary>The number of small messages that a role may leave unread before its senders must wait.</summary>
    public int MailboxCapacity { get; set; } = 4096;

    /// <summary>
    /// The time without an answer after which a sender repeats a message. It doubles each time, up to <see cref="RepeatAtMost"/>.
    /// A message above 4 KiB is only offered again.
    /// </summary>
    public TimeSpan RepeatAfter { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The longest pause between repetitions.</summary>
    public TimeSpan RepeatAtMost { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The time without a chunk after which a receiver requests the missing ones. It doubles each time, up to ten times this value.
    /// </summary>
    public TimeSpan StallAfter { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>The time without an answer from a peer after which a send fails.</summary>
    public TimeSpan ReceiptTimeout { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>How long a sender waits for a peer that answers "hold".</summary>
    public TimeSpan HoldTimeout { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>The time without a chunk after which a receiver drops a partial message and frees its buffer.</summary>
    public TimeSpan AssemblyTimeout { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>How often a message may arrive complete with the wrong hash before it is refused.</summary>
    public int MaximumTries { get; set; } = 3;

    /// <summary>The number of bulk packets that one channel sends to the broker at once.</summary>
    public int BulkConcurrency { get; set; } = 8;

    /// <summary>Returns a copy that can be changed independently.</summary>
    internal TransferOptions Copy() => (TransferOptions)MemberwiseClone();
}
