namespace FlameEdge.Federated;

/// <summary>The documents of a snapshot, without its model.</summary>
/// <param name="Before">The bytes before the round records.</param>
/// <param name="Records">The records that later rounds do not change, shared with later snapshots.</param>
/// <param name="RecordBytes">How much of <paramref name="Records"/> belongs to this snapshot.</param>
/// <param name="After">The newest record, and what follows it.</param>
internal sealed record SnapshotText(byte[] Before, RoundRecords Records, int RecordBytes, byte[] After)
{
    /// <summary>The total length in bytes.</summary>
    public int Length => Before.Length + RecordBytes + After.Length;

    /// <summary>Passes the whole text to <paramref name="reader"/>, one part at a time.</summary>
    public void Read(Action<ReadOnlySpan<byte>> reader)
    {
        reader(Before);
        Records.Read(0, RecordBytes, reader);
        reader(After);
    }
}
