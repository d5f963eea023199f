using FlameEdge.Files;

namespace FlameEdge.Data;

/// <summary>Reads a stream, which stays open, until the reading is stopped.</summary>
/// <param name="budget">Holds the token that stops the reading.</param>
/// <param name="count">Called after each read with the total number of bytes so far.</param>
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
