using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for faults that a model names.</summary>
/// <param name="shown">The device's name in messages.</param>
/// <param name="mode">The mode in which the cause began.</param>
/// <param name="startOfNamed">Gives the start of the alarm that people have named with the present class; otherwise null.</param>
/// <param name="isAtOnce">True if one picture or clip raises the alarm. Its text then names no duration.</param>
internal sealed class ClassCause(
    ShownName shown,
    ClassWatch classes,
    DetectorEnsemble detectors,
    AlarmMode mode,
    Func<DateTimeOffset?> startOfNamed,
    bool isAtOnce = false
) : ICauseSource
{
    private IReadOnlyList<string> _named = classes.OfCause;

    private bool IsFollowed => _named.Count > 0 && _named.All(name => classes.FollowedAs(name) is not null);

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time)
    {
        if (classes.Alarmed.Count > 0 && (cause is null || !mode.IsStanding))
        {
            mode.Wake(time.Utc);
            return cause is null || classes.CanTell || !classes.OfCause.SequenceEqual(_named) ? Verdict.Present : Verdict.CannotTell;
        }

        var isSound = mode.IsOver && (!mode.IsResting || classes.ShowsCause == false);
        if (cause is null || classes.Kept.Count == 0 || isSound || mode.Overdue is not null)
        {
            classes.Keep([]);
            return Verdict.Absent;
        }

        mode.Rest(time.Utc);
        return Verdict.Present;
    }

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        var names = classes.OfCause;
        var start = cause is null ? startOfNamed() : null;
        classes.Keep(names);
        var isConfirmed = cause?.Severity == AlarmWords.Warning && classes is { Named: not null, ShowsFault: true, Resemblance: null };
        if (cause is not null && !isConfirmed && names.SequenceEqual(_named))
        {
            return cause;
        }

        // A further class is a new alarm, because an answer to it must not label the windows of the earlier class.
        var isNew = names.Except(_named.Select(classes.FollowedAs)).Any();
        var since = isNew ? start : cause?.Time ?? start;
        var lasted = new TimeSpan(Math.Max(classes.Lasted(time.Seen).Ticks, (time.Utc - since)?.Ticks ?? 0));
        var (text, severity) = AlarmWords.Class(AlarmWords.Either(names), isAtOnce ? null : lasted, classes.Resemblance);
        _named = names;
        return cause is null || isNew
            ? LiveAlarm.Of(CauseKind.Class, shown.Text, text, severity, start ?? time.Utc) with
            {
                Because = detectors.Explainer.Reasons(),
            }
            : cause.With(shown.Text, text) with
            {
                Severity = severity,
            };
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        IsFollowed ? mode.Overdue : LiveAlarmEnd.Removed("its class is not checked any more");
}
