namespace FlameEdge.Testing;

/// <summary>The real clock with another date, for a program whose partners are processes that run in real time.</summary>
public sealed class ShiftedClock : TimeProvider
{
    /// <summary>How far its date is ahead. Timers do not notice it.</summary>
    public TimeSpan Ahead { get; set; }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;
}
