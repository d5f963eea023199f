namespace FlameEdge.Live.Playing;

/// <summary>A clock that shows the time of a recording. It has no timers.</summary>
internal sealed class SteppedClock(DateTimeOffset start) : TimeProvider
{
    /// <summary>The present time. Set it only forward.</summary>
    public DateTimeOffset Now { get; set; } = start;

    /// <inheritdoc/>
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow() => Now;

    /// <inheritdoc/>
    public override long GetTimestamp() => Now.UtcTicks;
}
