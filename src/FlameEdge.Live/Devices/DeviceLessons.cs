using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Samples;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Lets one device learn from its history and from answers. Times come from a monotonic clock.</summary>
/// <param name="level">The device's topic level.</param>
internal sealed class DeviceLessons(
    string level,
    MonitorRules terms,
    DeviceClock clock,
    DetectorEnsemble detectors,
    ClassWatch classes,
    ChangeWatch changes,
    AlarmSources sources,
    AnswerTargets targets
)
{
    // What lasts longer may be a way in which the machine runs, so the checks learn it.
    private static readonly TimeSpan s_brief = TimeSpan.FromHours(4);

    private bool _isFitForAnswer;

    /// <summary>When the device learns its modes again.</summary>
    public required FitSchedule Fits { get; init; }

    /// <summary>Grows with each answer, and with the fit that follows it.</summary>
    public int Count { get; set; }

    /// <summary>True if the device should learn its usual behaviour again.</summary>
    public bool IsFitDue(TimeSpan now) => terms.WatchesUsual && Fits.IsDue(now, detectors.Baseline.IsInDoubt);

    /// <summary>
    /// Learns the usual behaviour from windows without an alarm, given oldest first. Returns true if an answer caused this fit.
    /// </summary>
    public bool Learn(IReadOnlyList<HistoryRow> rows, TimeSpan now)
    {
        detectors.Baseline.Fit(rows, clock.Age(now));
        Fits.NoteFit(
            now,
            rows.Count,
            rows.Count == 0 ? default : rows[^1].Time - rows[0].Time,
            detectors.Baseline.Range.Days.UntilSettling(clock.Age(now))
        );
        var wasForAnswer = _isFitForAnswer;
        _isFitForAnswer = false;
        Count += wasForAnswer ? 1 : 0;
        return wasForAnswer;
    }

    /// <summary>The answer that <c>acceptAfter</c> gives or takes back, if one is due; otherwise null.</summary>
    public GivenAnswer? TakeAcceptance(TimeSpan now, DateTimeOffset utc) =>
        detectors.Checks.Levels?.TakeLapsed() is var (first, last) ? new(level, first, last, []) { IsUsual = false, IsByTime = true }
        : sources.Acceptance.TakeDue(now) is { } from
            ? targets.Present(isUsual: true, utc) with
            {
                From = from,
                IsUsual = true,
                IsByTime = true,
            }
        : null;

    /// <inheritdoc cref="AlarmSources.TryAccept"/>
    public bool TryAccept(IReadOnlyList<HistoryRow> rows, DateTimeOffset utc) => sources.TryAccept(rows, utc);

    /// <summary>The periods of its present alarm and its open question. People may label these later.</summary>
    public IEnumerable<OpenPeriod> OpenPeriods(DateTimeOffset utc)
    {
        var incident = sources.Alarm.Incident?.Id;
        if (sources.Periods.Present is { } period)
        {
            yield return new(level, $"{incident} {(sources.Alarm[CauseKind.Class] is null ? "unusual" : "class")}", period.From, period.To);
        }
        else if ((sources.Alarm[CauseKind.State] ?? sources.Alarm[CauseKind.Limit]) is { } cause)
        {
            yield return new(level, $"{incident} rule", cause.Time, utc);
        }

        if (targets.Question is { Text.Id: var id } && targets.Asked(id, isUsual: true, utc) is { } asked)
        {
            yield return new(level, id, asked.From, asked.To);
        }
    }

    /// <inheritdoc cref="AlarmPeriods.Contradict"/>
    public string? Contradict(GivenAnswer answer) => sources.Periods.Contradict(answer);

    /// <summary>Applies an answer from a person, or from <c>acceptAfter</c>.</summary>
    /// <param name="windows">The device's windows in the answer's period.</param>
    /// <param name="isFitDue">True if the usual behaviour must be learned again.</param>
    public void Judge(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isFitDue, DateTimeOffset utc)
    {
        var isPresent = answer.IsByTime || sources.Judge(answer, utc);
        targets.Close(answer);
        changes.Judge(answer);
        var remembered = answer.IsByTime ? [] : sources.FalseAlarms.Judge(answer);
        if (remembered is [{ IsLevel: false } only] && only.To - only.From < s_brief)
        {
            if (isPresent)
            {
                detectors.Feedback.Dismiss();
            }
        }
        else if (answer.IsUsual == true)
        {
            var wasAlarm = isPresent || isFitDue || sources.Periods.Overlaps(answer);
            detectors.Feedback.Accept(answer, windows, wasAlarm, isPresent, remembered is [.., var last] ? last.Id : null);
        }
        else if (answer.IsUsual == false)
        {
            detectors.Feedback.Reject(answer, windows, isPresent);
        }

        Count++;
        if (isFitDue)
        {
            _isFitForAnswer = true;
            Fits.Hurry();
        }
    }

    /// <inheritdoc cref="FalseAlarms.FalseAlarmWatch.Unlearn"/>
    public bool Unlearn(string id, DateTimeOffset utc)
    {
        var isKnown = sources.FalseAlarms.Unlearn(id, utc);
        Count += isKnown ? 1 : 0;
        return isKnown;
    }

    /// <summary>Takes back what an answer has done.</summary>
    /// <param name="windows">The windows of its period that were unusual before it.</param>
    public void Undo(GivenAnswer answer, IReadOnlyList<float[]> windows)
    {
        classes.Uncorrect();
        changes.Judge(answer with { IsUsual = null });
        sources.Undo(answer);
        if (answer.IsUsual == true && windows.Count > 0)
        {
            detectors.Feedback.Reject(answer, windows, isPresent: false);
        }

        Count++;
        _isFitForAnswer = true;
        Fits.Hurry();
    }
}
