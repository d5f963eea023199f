namespace FlameEdge.Live.Detecting;

/// <summary>The usual time from one window of a device to the next: the median of the last ones, so that breaks do not count.</summary>
internal sealed class WindowPace
{
    private const int MaxGaps = 15;

    // A gap of more than this many steps is a break.
    private const int LongestGap = 2;

    // Windows of one message, or of one backlog, arrive together.
    private static readonly TimeSpan s_together = TimeSpan.FromMilliseconds(100);
    private readonly long[] _gaps = new long[MaxGaps];
    private long _count;
    private TimeSpan? _arrivedAt;

    /// <param name="step">The time between windows that an earlier run has found; zero if it is not known.</param>
    public WindowPace(TimeSpan step = default)
    {
        if (step > TimeSpan.Zero)
        {
            Add(step);
        }
    }

    /// <summary>The usual time between windows; zero before the second one.</summary>
    public TimeSpan Step { get; private set; }

    /// <summary>Notes a window, and returns the time that it covers. After a break that is one step.</summary>
    public TimeSpan Note(TimeSpan now)
    {
        var gap = now - _arrivedAt;
        if (gap < s_together)
        {
            return TimeSpan.Zero;
        }

        _arrivedAt = now;
        if (gap is not { } passed)
        {
            return Step;
        }

        Add(passed);
        return passed.Ticks > Step.Ticks * LongestGap ? Step : passed;
    }

    private void Add(TimeSpan gap)
    {
        ref var oldest = ref _gaps[_count++ % MaxGaps];
        if (oldest == gap.Ticks)
        {
            return;
        }

        oldest = gap.Ticks;
        Span<long> sorted = stackalloc long[(int)Math.Min(_count, MaxGaps)];
        _gaps.AsSpan(0, sorted.Length).CopyTo(sorted);
        sorted.Sort();
        Step = new(sorted[(sorted.Length - 1) / 2]);
    }
}
