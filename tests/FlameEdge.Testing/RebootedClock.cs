namespace FlameEdge.Testing;

/// <summary>The clock of a computer that has just started: its steady time begins at zero, whatever its date is.</summary>
/// <param name="date">The date with which it starts.</param>
public sealed class RebootedClock(DateTimeOffset date) : TestClock(date)
{
    /// <inheritdoc/>
    public override long GetTimestamp() => Elapsed.Ticks;
}
