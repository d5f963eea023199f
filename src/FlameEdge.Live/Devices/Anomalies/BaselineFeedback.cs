using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Anomalies;

/// <summary>Applies people's feedback, and that of <c>acceptAfter</c>, to a device's baseline and detectors. Not thread-safe.</summary>
internal sealed class BaselineFeedback(DetectorEnsemble detectors)
{
    /// <summary>True keeps all checks from learning until the alarm ends.</summary>
    public bool IsFaultConfirmed { get; set; }

    private UsualBehaviour Range => detectors.Baseline.Range;

    private WindowComparer Comparer => detectors.Baseline.Comparer;

    private CheckDetector Checks => detectors.Checks;

    private LevelHold Hold => detectors.Hold;

    /// <summary>Accepts windows as usual.</summary>
    /// <param name="answer">Provides the period of the windows.</param>
    /// <param name="wasAlarm">True if there was an alarm in that period.</param>
    /// <param name="isPresent">True if that is the present alarm. Its checks go off at once.</param>
    /// <param name="falseAlarm">The id under which the answer is remembered; null for none.</param>
    public void Accept(GivenAnswer answer, IReadOnlyList<float[]> windows, bool wasAlarm, bool isPresent, string? falseAlarm = null)
    {
        if (isPresent && !answer.IsByTime)
        {
            detectors.Windows.Accept(windows, detectors.Step);
            detectors.Rise.Clear();
        }

        // An answer to a further fault is not about the held change.
        var found = detectors.Assess();
        var keepsGross = answer.IsByTime || (isPresent && AlarmPolicy.HasFurtherFault(found));
        windows = [.. Comparer.Seen(windows).Select(shown => keepsGross ? Hold.WithoutGross(shown, !answer.IsByTime) : shown)];
        Hold.NoteAccepted(windows);

        // Windows that are already usual need no new mode.
        if ((!keepsGross && Hold.IsGross) || windows.Any(shown => Range.Judge(Comparer.Whole(shown)) is not { Score: <= 1 }))
        {
            Range.Accept([.. windows.Select(Comparer.Whole)], isKept: !answer.IsByTime, falseAlarm);
        }

        if (wasAlarm)
        {
            var change = new AcceptedChange(answer.From, answer.To, windows, answer.IsByTime)
            {
                On = isPresent ? Checks.Alarms.On : default,
                SteadyFrom = answer.To - found.Lasted(detectors.TickedAt),
            };
            Checks.Levels?.Accept(change, Checks.Age);
        }

        if (!keepsGross)
        {
            Release(windows, answer.To - answer.From);
        }

        if (isPresent)
        {
            Checks.Alarms.Clear();
        }

        if (!Checks.Alarms.IsOn)
        {
            detectors.Rescore();
        }
    }

    /// <summary>Handles windows that people have marked as unusual.</summary>
    /// <param name="answer">Provides the period of the windows.</param>
    /// <param name="isPresent">True if the windows belong to the present alarm. No check learns until that alarm ends.</param>
    public void Reject(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isPresent)
    {
        windows = [.. Comparer.Seen(windows)];
        Range.Reject([.. windows.Select(Comparer.Whole)]);
        Checks.Reject(answer.From, answer.To, windows);
        IsFaultConfirmed |= isPresent;
        if (!detectors.Latest.IsRestored && !Checks.Alarms.IsInDoubt)
        {
            detectors.Rescore();
        }
    }

    /// <summary>Turns the checks off without learning, because people have called an alarm false whose cause is over.</summary>
    public void Dismiss()
    {
        Checks.Alarms.Clear();
        detectors.Rise.Clear();
        detectors.Rescore();
    }

    /// <summary>Turns all detectors off after a repair. Only new windows can turn them on again.</summary>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public void Repair(TimeSpan now)
    {
        Checks.Repair();
        detectors.Drop(isPause: true, now);
    }

    /// <summary>Returns to the modes from before an acceptance.</summary>
    public void TakeBack(OperatingMode[] modes)
    {
        Range.Restore(modes);
        Checks.Levels?.TakeBack();
        Checks.Rule.TakeBack();
    }

    /// <summary>Notes that a value's new level counts as usual, so that further changes add to it.</summary>
    public void NoteMoved(string value) => Hold.Homes.Moved.Add(Array.IndexOf(detectors.Baseline.Names, value));

    private void Release(IReadOnlyList<float[]> answered, TimeSpan length)
    {
        int[] held = [.. Hold.Held];
        Hold.Answer(answered, length, detectors.Latest.Values);
        if (held.Except(Hold.Held).Select(place => detectors.Baseline.Names[place]).ToList() is [_, ..] released)
        {
            Checks.Levels?.Forget(released);
        }
    }
}
