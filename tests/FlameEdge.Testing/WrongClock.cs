namespace FlameEdge.Testing;

/// <summary>A test clock whose date can be set. Its timers and timestamps do not notice that, like those of a real system.</summary>
public sealed class WrongClock(TestClock right) : TimeProvider
{
    /// <summary>How far the date is ahead.</summary>
    public TimeSpan Error { get; set; }

    public override long TimestampFrequency => right.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => right.GetUtcNow() + Error;

    public override long GetTimestamp() => right.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        right.CreateTimer(callback, state, dueTime, period);
}
