using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Decides when unusual behaviour of one device becomes usual without an answer, and lets people take that back.</summary>
/// <param name="memory">The stored state of an earlier run; null for a new device.</param>
/// <param name="ask">Receives the question that remains after an acceptance.</param>
/// <param name="isBarred">True during a named fault, a state's fault or a broken limit.</param>
internal sealed class LevelAcceptance(
    MonitorRules terms,
    DetectorEnsemble detectors,
    DeviceMemory? memory,
    Action<LiveQuestion> ask,
    Func<bool> isBarred
)
{
    // A value that still moves is looked at this many times in each acceptAfter.
    private const int Looks = 12;
    private const int FewestDigits = 3;

    // Alarms belong together across a weekend.
    private static readonly TimeSpan s_longestBreak = TimeSpan.FromDays(3);

    private static readonly TimeSpan s_sameTime = TimeSpan.FromHours(2);

    private readonly string _notice = terms.AcceptAfter == TimeSpan.MaxValue ? string.Empty : CauseText.NoticeOf(terms.AcceptAfter);
    private TimeSpan? _countedAt;
    private TimeSpan _lookAt;

    /// <summary>The present or last series of alarms; null for none.</summary>
    public UnusualSeries? Series { get; private set; } = memory?.Series;

    /// <summary>The last acceptance; null if there is none, or people have answered it.</summary>
    public AcceptedLevel? Last { get; private set; } = memory?.Accepted;

    private AlarmFeedback Feedback => Series is { IsFault: true } ? AlarmFeedback.Fault : AlarmFeedback.None;

    private bool CountsTime => terms.AcceptAfter != TimeSpan.MaxValue && Series is not null && !isBarred();

    private bool MayLearn => CountsTime && AlarmPolicy.MayLearn(detectors.Assess(), Feedback);

    /// <summary>The words that say what becomes of the alarm without an answer; empty if time changes nothing anyway.</summary>
    /// <param name="isAway">True while the machine is in another mode than at the alarm's beginning.</param>
    public string NoticeOf(bool isAway) =>
        CountsTime && AlarmPolicy.NeedsFeedback(detectors.Assess(), Feedback, isAway) ? CauseText.Waiting
        : MayLearn ? _notice
        : string.Empty;

    /// <summary>Begins a series with a new alarm, or continues the last one.</summary>
    /// <param name="wasCovered">True if the alarm was suppressed at first. That time does not count for <c>acceptAfter</c>.</param>
    public void Begin(LiveAlarm cause, AlarmTime time, bool isFault = false, bool wasCovered = false)
    {
        string[] values = [.. cause.Because.Select(static reason => reason.Value)];
        var lasted = detectors.Assess().Lasted(time.Seen);
        var goesOn =
            Series is { } last
            && time.Utc - last.To <= s_longestBreak
            && (last.IsFault || time.Utc - last.From < LiveHistory.Remembered)
            && values.Take(1).Any(last.Values.Contains);
        if (goesOn && Series is { IsFault: false } before && detectors.Checks.Daily?.IsGross == true && !IsDaily(before, time.Utc - lasted))
        {
            goesOn = false;
        }

        Series = goesOn ? Series : new(values, time.Utc - lasted - detectors.Step, time.Utc, wasCovered ? 0 : lasted.TotalSeconds, isFault);
        if (Series is { IsFault: true })
        {
            detectors.Feedback.IsFaultConfirmed = true;
        }
    }

    /// <summary>
    /// Counts the time of unusual behaviour. The count starts again during a named fault, a state's fault, a broken limit or a hold.
    /// </summary>
    public void Tick(DeviceAlarm alarm, AlarmTime time)
    {
        if (alarm[CauseKind.Behaviour]?.Acknowledged is not null && Series is { IsFault: false } acknowledged)
        {
            Series = acknowledged with { IsFault = true };
            detectors.Feedback.IsFaultConfirmed = true;
        }

        var isOn = alarm.IsFound(CauseKind.Behaviour);
        if (Series is { } series && (isBarred() || AlarmPolicy.RestartsAcceptance(detectors.Assess())))
        {
            Series = series with { From = time.Utc, To = isOn ? time.Utc : series.To, Seconds = 0 };
        }
        else if (Series is { } counted && isOn)
        {
            Series = counted with { To = time.Utc, Seconds = counted.Seconds + (time.Seen - (_countedAt ?? time.Seen)).TotalSeconds };
        }

        _countedAt = isOn ? time.Seen : null;
    }

    /// <summary>Returns the start of the time to accept, if a look at its windows is due; otherwise null.</summary>
    public DateTimeOffset? TakeDue(TimeSpan now)
    {
        if (UntilDue(now) > TimeSpan.Zero)
        {
            return null;
        }

        _lookAt = now + (terms.AcceptAfter / Looks);
        return Series?.From;
    }

    /// <summary>The time until the next look. An alarm that is about to end gets none.</summary>
    public TimeSpan UntilDue(TimeSpan now) =>
        _countedAt is not null && MayLearn && Series is { } series && detectors.Assess().IsAnomalous
            ? TimeSpan.FromSeconds(Math.Max(terms.AcceptAfter.TotalSeconds - series.Seconds, (_lookAt - now).TotalSeconds))
            : TimeSpan.MaxValue;

    /// <summary>Accepts the new level, unless a value still moves away. Returns the end of the alarm; null if it goes on.</summary>
    /// <param name="rows">The device's history, back to the series and to <see cref="MovingValues.Reach"/>.</param>
    public LiveAlarmEnd? TryAccept(LiveAlarm cause, IReadOnlyList<HistoryRow> rows, DateTimeOffset utc)
    {
        rows = detectors.Baseline.Comparer.AtThisPoint(rows);
        HistoryRow[] ofAlarm = [.. rows.Where(row => row.IsUnusual && row.Time >= Series?.From)];

        // A check may stay on for hours after its value is back. Then there is nothing to accept.
        var outside = detectors.Explainer.Reasons().Where(static one => IsOutside(one) && one.Check != LevelHold.Name);
        var reason = outside.OrderBy(static one => one.Expected is not null).FirstOrDefault();
        if (
            !MayLearn
            || cause.Acknowledged is not null
            || reason is null
            || detectors.Hold.IsOftenGross([.. ofAlarm.Select(row => detectors.Windows.Of(row.Values))])
            || detectors.Baseline.Ranges.Any(range => MovingValues.MovesAway(range, ofAlarm, rows))
        )
        {
            return null;
        }

        if (!AlarmPolicy.IsProblemOver(detectors.Assess(), Recovery.Learned) && Series is { } series)
        {
            // Only the other values become usual. The alarm goes on, and its windows stay unusual in the history.
            var answer = new GivenAnswer(string.Empty, series.From, utc, []) { IsUsual = true, IsByTime = true };
            detectors.Feedback.Accept(answer, Array.ConvertAll(ofAlarm, static row => row.Values), wasAlarm: true, isPresent: true);
            return null;
        }

        var level = reason.Expected is null ? MovingValues.LevelOf(ofAlarm, terms.Form.Values.IndexOf(reason.Value)) : null;
        return Accept(cause, reason, level ?? reason.Is, utc);
    }

    /// <summary>The end of an alarm whose value has stayed while the checks have learned it; null if the value is back.</summary>
    public LiveAlarmEnd? OfLearned(LiveAlarm cause, DateTimeOffset utc) =>
        detectors.Explainer.SettledDrift is { } drift ? Accept(cause, drift, drift.Is, utc)
        : HasStayed(cause) && utc - cause.Time > terms.Detector.Hour * 2
            ? Accept(cause, cause.Because[0], detectors.Explainer.ValueOf(cause.Because[0].Value), utc)
        : MayHaveLearned(cause, utc)
            ? LiveAlarmEnd.Unchecked("the check has learned from this alarm's days, so the change may still be there")
        : null;

    /// <summary>True if a question is about the last accepted level, and its value has not returned to its former range.</summary>
    public bool StillHolds(LiveQuestion question) =>
        question.Id == Last?.Id
        && question.Because is [{ Expected: null } reason, ..]
        && (detectors.Explainer.ValueOf(reason.Value) is not { } now || IsOutside(reason with { Is = now }));

    /// <summary>True if the value that raised an alarm is still at that level.</summary>
    public bool HasStayed(LiveAlarm cause) =>
        cause.Because is [{ Is: { } then, Expected: null } reason, ..]
        && detectors.Explainer.ValueOf(reason.Value) is { } now
        && (now > reason.AlarmAbove || now < reason.AlarmBelow)
        && 2 * Math.Abs(now - then) < Math.Abs(now - OldLevelOf(reason));

    /// <summary>Applies a person's answer.</summary>
    /// <param name="isPresent">True if it is about the present alarm.</param>
    public void Judge(GivenAnswer answer, bool isPresent)
    {
        if (Last is { } last && Overlaps(last.Series, answer))
        {
            Last = null;
            if (answer.IsUsual == false)
            {
                detectors.Feedback.TakeBack(last.Modes);
                Series = last.Series with { To = answer.To };
            }
        }

        if (Series is { } series && (isPresent || Overlaps(series, answer)) && answer.IsUsual is { } isUsual)
        {
            Series = isUsual ? series with { From = answer.To, Seconds = 0, IsFault = false } : series with { IsFault = true };
        }
    }

    /// <summary>Takes back that an answer has called the series a fault.</summary>
    public void Undo(GivenAnswer answer)
    {
        if (answer.IsUsual == false && Series is { } series && Overlaps(series, answer))
        {
            Series = series with { IsFault = false };
            detectors.Feedback.IsFaultConfirmed = false;
        }
    }

    private static bool Overlaps(UnusualSeries series, GivenAnswer answer) => answer.From <= series.To && answer.To >= series.From;

    // The check 'relation' learns at the end of each day, also in its own alarm, and keeps no earlier model to compare with.
    private bool MayHaveLearned(LiveAlarm cause, DateTimeOffset utc) =>
        cause.Because is [{ Check: "relation" }, ..] && Series is not { IsFault: true } && utc - cause.Time > terms.Detector.Day;

    // Gross alarms are one change only if they follow each other closely, or come at the same time of each working day.
    private bool IsDaily(UnusualSeries series, DateTimeOffset begin)
    {
        var pause = begin - series.To;
        var days = (begin - series.From).TotalDays;
        var isNextDay = pause.TotalDays < 1 || TimeZoneInfo.ConvertTime(begin, terms.Zone).DayOfWeek == DayOfWeek.Monday;
        return pause < s_sameTime || (isNextDay && Math.Abs(days - Math.Round(days)) <= s_sameTime.TotalDays);
    }

    private static bool IsOutside(LiveReason reason) => reason.Is < reason.Usual[0] || reason.Is > reason.Usual[1];

    private static double OldLevelOf(LiveReason reason) => reason.Expected ?? reason.Usual.Average();

    private string ChangeOf(LiveReason reason, double? level)
    {
        if (level is not { } after)
        {
            return $"{AlarmWords.Reason(reason)}, and that now counts as usual";
        }

        var digits = NumberWords.DigitsFor(FewestDigits, OldLevelOf(reason), after);
        var now = terms.Captions.WithUnit(NumberWords.Of(after, digits), reason.Value);
        var hint = reason.Value == ValueChoice.FieldOf(reason.Value) ? null : UnitChange.WordsOf(OldLevelOf(reason), after);
        var name = ValueChoice.FieldOf(terms.ShownName(reason.Value));
        var change = BandWords.IsBand(reason.Value)
            ? $"became {BandWords.Strength(after, OldLevelOf(reason))}"
            : $"went from {NumberWords.Of(OldLevelOf(reason), digits)} to {now}{hint}";
        return $"{name} {change}, and the new level now counts as usual";
    }

    private LiveAlarmEnd Accept(LiveAlarm cause, LiveReason reason, double? level, DateTimeOffset utc)
    {
        var text = ChangeOf(reason, level);
        var series = Series ?? new([], cause.Time, utc, 0);
        Last = new(AlarmPeriod.IdOf(cause) ?? string.Empty, series with { To = utc }, detectors.Baseline.Range.Save().Modes);
        Series = null;
        detectors.Feedback.NoteMoved(reason.Value);
        ask(new(Last.Id, utc, "unusual", 0, terms.AllClasses, [reason]) { Text = text });
        return LiveAlarmEnd.Accepted(text);
    }
}
