namespace FlameEdge.Live.Devices;

/// <summary>The two clocks of a monitor.</summary>
internal sealed class MonitorClock(TimeProvider time)
{
    private readonly long _start = time.GetTimestamp();

    /// <summary>The monotonic time since the monitor's start.</summary>
    public TimeSpan Now => time.GetElapsedTime(_start);

    public DateTimeOffset Utc => time.GetUtcNow();
}
