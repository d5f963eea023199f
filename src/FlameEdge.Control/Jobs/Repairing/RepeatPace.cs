namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>The growing pauses between the repeats of one message.</summary>
/// <param name="first">When the first repeat is due, on the controller's monotonic clock.</param>
internal sealed class RepeatPace(TimeSpan first)
{
    /// <summary>How long a message and its answer may travel before one of them counts as lost.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    // A fault that outlasts so many repeats needs a person. It must not use up a metered line until then.
    private const int QuickRepeats = 15;
    private static readonly TimeSpan s_longestQuick = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_slow = TimeSpan.FromMinutes(10);

    public TimeSpan Next { get; private set; } = first;

    public int Count { get; private set; }

    public void NoteRepeat(TimeSpan now)
    {
        Count++;
        Next = now + (Count >= QuickRepeats ? s_slow : new TimeSpan(Math.Min(Patience.Ticks << (Count - 1), s_longestQuick.Ticks)));
    }
}
