namespace FlameEdge.Diagnostics;

/// <summary>Bounds for timers: sums of a job's times may be longer than a timer can run.</summary>
internal static class Waits
{
    // A semaphore takes at most 24.8 days.
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(20);

    /// <summary>The wait, or the longest that every timer takes. For callers that look again afterwards.</summary>
    public static TimeSpan Bounded(this TimeSpan wait) => wait < s_longest ? wait : s_longest;
}
