using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Devices.FalseAlarms;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for unusual behaviour.</summary>
/// <param name="shown">The device's name in messages.</param>
/// <param name="mode">The mode in which the cause began.</param>
internal sealed class BehaviourCause(
    ShownName shown,
    UsualWatch usual,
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
    private bool _wasBesideHold = usual.IsBesideHold;

    // Most checks that join an alarm show its effects on other values. On a spiky device, one field may be in alarm for days.
    private bool IsFurtherFault =>
        _rested is not null
        || usual.IsSpiky
        || (
            (usual.Begun.Has(Check.Stuck) || usual.Begun.Has(Check.Drift))
            && (mode.IsAway || usual.Reasons() is not [var found, ..] || !_named.Contains((found.Check, found.Value)))
        );

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time)
    {
        _rested = null;
        _wasCovered = falseAlarms.Cover is not null;
        falseAlarms.Look(cause is not null, time.Utc);
        if (falseAlarms.Cover is not null)
        {
            return Verdict.Absent;
        }

        _hasBegunAway = mode.IsAway && usual.IsOn && (_hasBegunAway || usual.Begun.Bits != 0);
        if (
            cause is not null
            && usual.IsOn
            && mode is { IsAway: true, Overdue: null }
            && (mode.IsStanding || (!_hasBegunAway && usual.IsOnlyLagging))
        )
        {
            mode.Rest(time.Utc);
            return Verdict.Present;
        }

        // The checks may have learned the new level before a person acknowledged the alarm.
        var hasStayed =
            cause is not null
            && !mode.IsAway
            && ((usual.HasGrossLevel && !mode.IsResting) || (cause.Acknowledged is not null && acceptance.HasStayed(cause)));
        if (usual.IsOn || hasStayed)
        {
            _rested = mode.Wake(time.Utc);
            return Verdict.Present;
        }

        if (cause is not null && !usual.HasChecked(cause.Because is [var first, ..] ? first : null))
        {
            return Verdict.CannotTell;
        }

        if (cause is null || mode.IsOver || IsRemoved(cause))
        {
            return Verdict.Absent;
        }

        mode.Rest(time.Utc);
        return Verdict.Present;
    }

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        // A hold may last for weeks, so a further fault is a new alarm, which also reaches webhooks.
        cause = usual.IsBesideHold && !_wasBesideHold && usual.Begun.Bits != 0 ? null : cause;
        _wasBesideHold = usual.IsBesideHold;
        var next =
            cause is null || (!mode.IsResting && (usual.Joined != 0 || HasNews(cause, time))) ? Found(cause, time)
            : HasOutlasted(cause) ? Found(cause, time) with { Renewed = cause.Renewed }
            : WithHint(cause, time);
        if (cause is null || _rested is not null)
        {
            acceptance.Begin(next, time, wasCovered: _wasCovered);
        }

        return WithNotice(next);
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        IsRemoved(cause)
            ? LiveAlarmEnd.Removed("its check is turned off or learns anew")
            : mode.Overdue ?? acceptance.OfLearned(cause, time.Utc);

    private LiveAlarm Found(LiveAlarm? cause, AlarmTime time)
    {
        var hint = classes.Hints.Hint;
        _hinted = hint?.Class;
        var because = usual.Reasons(isBegunFirst: _rested is null);
        if (cause is null)
        {
            _named.Clear();
        }

        if (because is [var first, ..])
        {
            _named.Add((first.Check, first.Value));
        }

        var text = AlarmWords.Unusual(cause is null ? usual.Lasted(time.Seen) : LastedOf(cause, time), because, hint);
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
        new(Math.Max(usual.Lasted(time.Seen).Ticks, (time.Utc - cause.Time).Ticks));

    private bool IsRemoved(LiveAlarm cause) => cause.Because is [var first, ..] && !usual.Watches(first) && !IsBack(first);

    private LiveAlarm WithNotice(LiveAlarm cause)
    {
        var text = cause.TextOf(shown.Text);
        var notice = acceptance.NoticeOf(mode.IsAway);
        return text.Notice == notice ? cause : cause.With(shown.Text, text with { Notice = notice });
    }

    // True if a held level or a drift is all that is left, and the alarm does not name it first yet.
    private bool HasOutlasted(LiveAlarm cause) =>
        cause.Because is [var first, ..]
        && (
            usual is { IsHolding: true, IsOnlyHolding: true }
                ? first.Check != LevelHold.Name
                : usual.IsOnlyDrifting && first.Check != "drift"
        );

    private bool IsBack(LiveReason reason) =>
        usual.OfLimit is not null
        && usual.ValueOf(reason.Value) is { } now
        && reason.Is is { } then
        && 2 * Math.Abs(now - reason.Usual.Average()) < Math.Abs(now - then);

    // After a short rest, only another mode or value renews the alarm.
    private bool HasNews(LiveAlarm cause, AlarmTime time) =>
        usual.Begun.Bits != 0
        && (
            (
                (time.Utc - (cause.Renewed ?? cause.Time)).Duration() >= s_postsApart
                && !(_rested < s_postsApart && IsAsBefore(cause))
                && IsFurtherFault
            ) || (cause.Because is [var first, ..] && usual.ValueOf(first.Value) is null)
        );

    private bool IsAsBefore(LiveAlarm cause) =>
        !mode.IsAway
        && usual.Reasons(isBegunFirst: false) is [var found, ..]
        && cause.Because is [var first, ..]
        && first.Value == found.Value;
}
