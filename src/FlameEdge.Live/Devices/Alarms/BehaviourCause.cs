using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.FalseAlarms;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for unusual behaviour. It carries out the decisions of <see cref="AlarmPolicy"/>, and words them.</summary>
/// <param name="shown">The device's name in messages.</param>
/// <param name="mode">The mode in which the cause began.</param>
internal sealed class BehaviourCause(
    ShownName shown,
    DetectorEnsemble detectors,
    ClassWatch classes,
    LevelAcceptance acceptance,
    AlarmMode mode,
    FalseAlarmWatch falseAlarms
) : ICauseSource
{
    // A further check publishes the alarm again only if the last message is at least this old.
    private static readonly TimeSpan s_postsApart = TimeSpan.FromHours(1);

    // The values that the present alarm has named first, each with its check.
    private readonly HashSet<(string?, string)> _named = [];
    private string? _hinted;
    private TimeSpan? _rested;
    private bool _wasCovered;

    // A check that goes on in another mode has found something there.
    private bool _hasBegunAway;

    // True if the checks were on at the last look. During a hold, they go on again only for a further fault.
    private bool _hadFurtherFault = AlarmPolicy.HasFurtherFault(detectors.Assess());

    // Most checks that join an alarm show its effects on other values. On a spiky device, one field may be in alarm for days.
    private bool IsNewFinding =>
        _rested is not null
        || detectors.Checks.Daily?.IsSpiky == true
        || (
            (detectors.Checks.Begun.Has(Check.Stuck) || detectors.Checks.Begun.Has(Check.Drift))
            && (mode.IsAway || detectors.Explainer.Reasons() is not [var found, ..] || !_named.Contains((found.Check, found.Value)))
        );

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time)
    {
        _rested = null;
        _wasCovered = falseAlarms.Cover is not null;
        falseAlarms.Look(cause is not null, time.Utc);
        var found = detectors.Assess();
        _hasBegunAway = found.IsOn && mode.IsAway && (_hasBegunAway || detectors.Checks.Begun.Bits != 0);
        switch (AlarmPolicy.Decide(found, FeedbackOf(cause), cause is null ? null : OpenAlarmOf(cause, found.IsOn)))
        {
            case AlarmAction.Raise:
                _rested = mode.Wake(time.Utc);
                return Verdict.Present;
            case AlarmAction.Rest:
                mode.Rest(time.Utc);
                return Verdict.Present;
            case AlarmAction.Keep:
                return Verdict.CannotTell;
            default:
                return Verdict.Absent;
        }
    }

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        // A hold may last for weeks, so a further fault is a new alarm, which also reaches webhooks.
        var found = detectors.Assess();
        var hasFurtherFault = AlarmPolicy.HasFurtherFault(found);
        cause = hasFurtherFault && !_hadFurtherFault && detectors.Checks.Begun.Bits != 0 ? null : cause;
        _hadFurtherFault = hasFurtherFault;
        var next =
            cause is null || (!mode.IsResting && (detectors.Checks.Joined != 0 || HasNews(cause, time))) ? Found(cause, time)
            : MustNameFirst(cause, AlarmPolicy.RemainingCheck(found)) ? Found(cause, time) with { Renewed = cause.Renewed }
            : WithHint(cause, time);
        if (cause is null || _rested is not null)
        {
            acceptance.Begin(next, time, wasCovered: _wasCovered);
        }

        return WithNotice(next);
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        RecoveryCheck.IsRemoved(cause, detectors)
            ? LiveAlarmEnd.Removed("its check is turned off or learns anew")
            : mode.Overdue ?? acceptance.OfLearned(cause, time.Utc);

    private static bool MustNameFirst(LiveAlarm cause, string? check) =>
        check is not null && cause.Because is [var first, ..] && first.Check != check;

    private AlarmFeedback FeedbackOf(LiveAlarm? cause) =>
        falseAlarms.Cover is not null ? AlarmFeedback.FalseAlarm
        : cause?.Acknowledged is not null ? AlarmFeedback.Acknowledged
        : AlarmFeedback.None;

    private OpenAlarm OpenAlarmOf(LiveAlarm cause, bool isOn)
    {
        var match =
            !mode.IsAway ? ModeMatch.Same
            : mode.IsOverdue ? ModeMatch.Overdue
            : mode.IsStanding ? ModeMatch.Standstill
            : _hasBegunAway ? ModeMatch.OtherWithAnomaly
            : ModeMatch.Other;
        return isOn
            ? new(match, Recovery.None, mode.IsResting)
            : new(match, RecoveryCheck.Of(cause, detectors, mode), mode.IsResting, acceptance.HasStayed(cause));
    }

    private LiveAlarm Found(LiveAlarm? cause, AlarmTime time)
    {
        var hint = classes.Hints.Hint;
        _hinted = hint?.Class;
        var because = detectors.Explainer.Reasons(isBegunFirst: _rested is null);
        if (cause is null)
        {
            _named.Clear();
        }

        if (because is [var first, ..])
        {
            _named.Add((first.Check, first.Value));
        }

        var text = AlarmWords.Unusual(cause is null ? detectors.Assess().Lasted(time.Seen) : LastedOf(cause, time), because, hint);
        return LiveAlarm.Of(CauseKind.Behaviour, shown.Text, text, AlarmWords.Warning, cause?.Time ?? time.Utc) with
        {
            Because = because,
            Renewed = cause is null ? null : time.Utc,
        };
    }

    private LiveAlarm WithHint(LiveAlarm cause, AlarmTime time)
    {
        var hint = classes.Hints.Hint;
        if (_hinted is null ? hint is null : classes.NameOf(_hinted) == _hinted)
        {
            return cause;
        }

        _hinted = hint?.Class;
        return cause.With(shown.Text, AlarmWords.Unusual(LastedOf(cause, time), cause.Because, hint));
    }

    // The timers of the checks start again after each rest.
    private TimeSpan LastedOf(LiveAlarm cause, AlarmTime time) =>
        new(Math.Max(detectors.Assess().Lasted(time.Seen).Ticks, (time.Utc - cause.Time).Ticks));

    private LiveAlarm WithNotice(LiveAlarm cause)
    {
        var text = cause.TextOf(shown.Text);
        var notice = acceptance.NoticeOf(mode.IsAway);
        return text.Notice == notice ? cause : cause.With(shown.Text, text with { Notice = notice });
    }

    // After a short rest, only another mode or value renews the alarm.
    private bool HasNews(LiveAlarm cause, AlarmTime time) =>
        detectors.Checks.Begun.Bits != 0
        && (
            (
                (time.Utc - (cause.Renewed ?? cause.Time)).Duration() >= s_postsApart
                && !(_rested < s_postsApart && IsAsBefore(cause))
                && IsNewFinding
            ) || (cause.Because is [var first, ..] && detectors.Explainer.ValueOf(first.Value) is null)
        );

    private bool IsAsBefore(LiveAlarm cause) =>
        !mode.IsAway
        && detectors.Explainer.Reasons(isBegunFirst: false) is [var found, ..]
        && cause.Because is [var first, ..]
        && first.Value == found.Value;
}
