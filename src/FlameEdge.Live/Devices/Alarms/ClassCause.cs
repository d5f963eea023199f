namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for faults that a model names.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class ClassCause(ShownName shown, ClassWatch classes, UsualWatch usual) : ICauseSource
{
    private IReadOnlyList<string> _named = classes.Alarmed;

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) =>
        classes switch
        {
            { Alarmed.Count: 0 } => Verdict.Absent,
            { CanTell: false } when cause is not null => Verdict.CannotTell,
            _ => Verdict.Present,
        };

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        var names = classes.Alarmed;
        var isConfirmed = cause?.Severity == AlarmWords.Warning && classes is { Named: not null, ShowsFault: true, Resemblance: null };
        if (cause is not null && !isConfirmed && names.SequenceEqual(_named))
        {
            return cause;
        }

        // A further class is a new alarm, because an answer to it must not label the windows of the earlier class.
        var isNew = names.Except(_named.Select(classes.NameOf)).Any();
        var (text, severity) = AlarmWords.Class(AlarmWords.Either(names), classes.Lasted(time.Seen), classes.Resemblance);
        _named = names;
        return cause is null || isNew
            ? LiveAlarm.Of(CauseKind.Class, $"{shown.Text}: {text}", severity, time.Utc) with
            {
                Because = usual.Reasons(),
            }
            : cause with
            {
                Text = $"{shown.Text}: {text}",
                Severity = severity,
            };
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        _named.Count > 0 && _named.All(classes.Follows) ? null : LiveAlarmEnd.Removed("its class is not checked any more");
}
