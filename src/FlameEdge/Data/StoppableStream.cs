namespace FlameEdge.Data;

/// <summary>Reads a stream, which stays open, until the reading is stopped.</summary>
/// <param name="source">The stream.</param>
/// <param name="budget">Stops it.</param>
/// <param name="count">Gets the number of all bytes so far, after each read.</param>
internal sealed class StoppableStream(Stream source, ReadingBudget budget, Action<long>? count = null) : ForwardStream
{
    private long _bytes;

    /// <inheritdoc/>
    public override int Read(Span<byte> buffer)
    {
        budget.ThrowIfStopped();
        var read = source.Read(buffer);
        _bytes += read;
        count?.Invoke(_bytes);
        return read;
    }
}
