namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for unusual behaviour.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class BehaviourCause(ShownName shown, UsualWatch usual, ClassWatch classes, LevelAcceptance acceptance) : ICauseSource
{
    // A further check publishes the alarm again only if the last message is at least this old.
    private static readonly TimeSpan s_postsApart = TimeSpan.FromHours(1);

    private string? _hinted;

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time)
    {
        // The checks may have learned the new level before a person acknowledged the alarm.
        if (usual.IsOn || (cause?.Acknowledged is not null && acceptance.HasStayed(cause)))
        {
            return Verdict.Present;
        }

        return cause is null || usual.HasChecked(cause.Because is [var first, ..] ? first : null) ? Verdict.Absent : Verdict.CannotTell;
    }

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        var hint = classes.Hints.Hint;
        var hasOtherHint = _hinted is null ? hint is not null : classes.NameOf(_hinted) != _hinted;
        if (cause is not null && !HasNews(cause, time))
        {
            _hinted = hasOtherHint ? hint?.Class : _hinted;
            var lasted = usual.Lasted(time.Seen);
            return acceptance.WithNotice(
                hasOtherHint ? cause with { Text = $"{shown.Text}: {AlarmWords.Unusual(lasted, cause.Because, hint).Text}" } : cause
            );
        }

        _hinted = hint?.Class;
        var because = usual.Reasons();
        var (text, severity) = AlarmWords.Unusual(usual.Lasted(time.Seen), because, hint);
        var next = LiveAlarm.Of(CauseKind.Behaviour, $"{shown.Text}: {text}", severity, cause?.Time ?? time.Utc) with
        {
            Because = because,
            Renewed = cause is null ? null : time.Utc,
        };
        if (cause is null)
        {
            acceptance.Begin(next, time);
        }

        return acceptance.WithNotice(next);
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        cause.Because is [var first, ..] && !usual.Watches(first) && !IsBack(first)
            ? LiveAlarmEnd.Removed("its check is turned off or learns anew")
            : acceptance.OfLearned(cause, time.Utc);

    private bool IsBack(LiveReason reason) =>
        usual.OfLimit is not null
        && usual.ValueOf(reason.Value) is { } now
        && reason.Is is { } then
        && 2 * Math.Abs(now - reason.Usual.Average()) < Math.Abs(now - then);

    private bool HasNews(LiveAlarm cause, AlarmTime time) =>
        usual.Begun.Bits != 0
        && (
            (time.Utc - (cause.Renewed ?? cause.Time)).Duration() >= s_postsApart
            || (cause.Because is [var first, ..] && usual.ValueOf(first.Value) is null)
        );
}
