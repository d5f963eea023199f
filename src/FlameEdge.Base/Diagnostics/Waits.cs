namespace FlameEdge.Diagnostics;

/// <summary>Bounds for timers: sums of a job's times may be longer than a timer can run.</summary>
internal static class Waits
{
    // A semaphore accepts a timeout of at most 24.8 days.
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(20);

    /// <summary>Limits a wait to what every timer supports. The caller must check its condition again afterwards.</summary>
    public static TimeSpan Bounded(this TimeSpan wait) => wait < s_longest ? wait : s_longest;
}
