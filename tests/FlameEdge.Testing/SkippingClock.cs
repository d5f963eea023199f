namespace FlameEdge.Testing;

/// <summary>The real clock, whose timestamps can skip ahead. Its timers do not notice that.</summary>
public sealed class SkippingClock : TimeProvider
{
    private long _skipped;

    /// <summary>Lets this much more time seem to have passed.</summary>
    public void Skip(TimeSpan length) => Interlocked.Add(ref _skipped, (long)length.TotalSeconds * TimestampFrequency);

    /// <inheritdoc/>
    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);
}
