using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices.Incidents;

/// <summary>Decides whether a machine has been sound for long enough in the mode in which one cause began. Not thread-safe.</summary>
/// <param name="stored">The mark of an earlier run; null for none.</param>
internal sealed class AlarmMode(DetectorEnsemble detectors, StateWatch states, ModeMark? stored)
{
    // A value that has cooled during a rest may need longer to rise again. So the machine must work for this many times its rest.
    private const int TimesRest = 3;
    private static readonly TimeSpan s_longestProof = TimeSpan.FromHours(2);

    // A long weekend fits into this time.
    private static readonly TimeSpan s_longestRest = TimeSpan.FromDays(4);

    // Many machines send nothing while they stand. So a longer gap between windows, of at least three steps, counts as a rest.
    private const int StepsOfGap = 3;
    private static readonly TimeSpan s_shortestGap = TimeSpan.FromMinutes(10);

    /// <summary>The state to store; null while no cause is on.</summary>
    public ModeMark? Mark { get; private set; } = stored;

    /// <summary>True while the machine is in another mode.</summary>
    public bool IsAway => Mark is { } mark && (IsStanding || mark.AwaySeconds is not null || !states.IsIn(mark.States));

    /// <summary>True while the machine sends nothing, and that raises no alarm. Its last window is then out of date.</summary>
    public bool IsStanding { get; set; }

    /// <summary>True while the cause is on, although its source does not find it.</summary>
    public bool IsResting => Mark?.RestsSince is not null;

    /// <summary>True if a cause that is not found may end.</summary>
    public bool IsOver =>
        Mark is not { } mark
        || IsOverdue
        || (!IsAway && mark.BackSeconds >= Math.Min(TimesRest * mark.LongestAwaySeconds, s_longestProof.TotalSeconds));

    /// <summary>True if the cause's mode has not come back for days.</summary>
    public bool IsOverdue => Mark?.AwaySeconds >= s_longestRest.TotalSeconds;

    /// <summary>The end of a cause whose mode has not come back; otherwise null.</summary>
    public LiveAlarmEnd? Overdue =>
        IsOverdue ? LiveAlarmEnd.Unchecked($"the mode in which it began has not come back for {TimeWords.Of(s_longestRest)}") : null;

    /// <summary>The time without a window that counts as a rest.</summary>
    /// <param name="step">The usual time between windows; zero if it is not known.</param>
    public static TimeSpan GapOf(TimeSpan step) =>
        step > TimeSpan.Zero ? new(Math.Max(s_shortestGap.Ticks, StepsOfGap * step.Ticks)) : TimeSpan.MaxValue;

    /// <summary>Takes the present mode as that of the cause.</summary>
    public void Begin(float[] window) => Mark = new(window, states.Mode());

    /// <summary>Forgets the mode, because the cause has ended.</summary>
    public void Clear() => Mark = null;

    /// <summary>Counts the time of a window.</summary>
    /// <param name="passed">The time since the window before.</param>
    /// <param name="isChecked">False if the window lacks a value of the cause.</param>
    public void Take(float[] window, TimeSpan passed, bool isChecked = true)
    {
        IsStanding = false;
        if (Mark is not { } mark)
        {
            return;
        }

        if (passed > GapOf(detectors.Step))
        {
            mark = Away(mark, passed - detectors.Step);
            passed = detectors.Step;
        }

        Mark =
            states.IsIn(mark.States) && detectors.Baseline.Comparer.IsLike(mark.Window, window)
                ? mark with
                {
                    AwaySeconds = null,
                    BackSeconds = mark.BackSeconds + (isChecked ? passed.TotalSeconds : 0),
                }
                : Away(mark, passed);
    }

    /// <summary>Records that the last window or reading shows the cause. The time of sound work starts again.</summary>
    public void NoteShown()
    {
        if (Mark is { BackSeconds: > 0 } mark && !IsStanding)
        {
            Mark = mark with { BackSeconds = 0, LongestAwaySeconds = IsAway ? mark.LongestAwaySeconds : 0 };
        }
    }

    /// <summary>Lets the cause rest.</summary>
    public void Rest(DateTimeOffset utc) => Mark = Mark is { RestsSince: null } mark ? mark with { RestsSince = utc } : Mark;

    /// <summary>Ends the rest. Returns its length; null if the cause did not rest.</summary>
    public TimeSpan? Wake(DateTimeOffset utc)
    {
        var rested = utc - Mark?.RestsSince;
        Mark = Mark is { RestsSince: not null } mark ? mark with { RestsSince = null } : Mark;
        return rested;
    }

    private static ModeMark Away(ModeMark mark, TimeSpan time)
    {
        var seconds = (mark.AwaySeconds ?? 0) + time.TotalSeconds;
        return mark with { AwaySeconds = seconds, LongestAwaySeconds = Math.Max(mark.LongestAwaySeconds, seconds) };
    }
}
