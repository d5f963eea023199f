namespace FlameEdge.Testing;

/// <summary>The real clock, with one limit that never expires. A test checks that the product cancels it.</summary>
public sealed class HeldLimitClock : TimeProvider
{
    /// <summary>The value to set for that limit. No other timer has this length.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(77);

    private readonly TestClock _held = new();

    /// <summary>True while a timer waits for the limit.</summary>
    public bool IsLimitRunning => _held.HasTimerOf(Limit);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        (dueTime == Limit ? _held : System).CreateTimer(callback, state, dueTime, period);
}
