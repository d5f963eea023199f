namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The life cycle of one cause of an alarm. Only this class begins, changes and ends a cause. Not thread-safe.</summary>
/// <param name="shown">The name with which the cause's text begins.</param>
/// <param name="report">Receives each step.</param>
/// <param name="known">Gives the acknowledgement of a new or grown cause, if people know its fault already.</param>
internal sealed class CauseLife(ShownName shown, ICauseSource source, Action<AlarmEvent> report, Func<DateTimeOffset?>? known = null)
{
    private AlarmTime? _time;

    /// <summary>The cause; null while it is not on.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>What the source knew at the last <see cref="Update"/>.</summary>
    public Verdict Verdict { get; private set; }

    /// <summary>Restores the cause of an earlier run; null for none.</summary>
    public void Restore(LiveAlarm? stored) => Present = stored is null ? null : stored with { Parts = stored.TextOf(shown.Text) };

    /// <summary>Asks the source, and begins, changes or ends the cause.</summary>
    public void Update(AlarmTime time)
    {
        _time = time;
        var before = Present;
        Verdict = source.Look(before, time);
        if (Verdict == Verdict.Absent && before is not null)
        {
            End(source.End(before, time));
        }
        else if (Verdict == Verdict.Present)
        {
            var acknowledged = known?.Invoke();
            Follow(before, source.Describe(before, time), acknowledged);
        }
    }

    /// <summary>Ends the cause, if it is on.</summary>
    /// <param name="why">Null if the device was checked and found normal.</param>
    public void End(LiveAlarmEnd? why)
    {
        if (Present is { } cause)
        {
            Present = null;
            var text = cause.Parts?.After(_time is { } time ? source.Lasted(cause, time) : null);
            report(AlarmEvent.Ended(text is null ? cause : cause.With(shown.Text, text), why));
        }
    }

    /// <summary>Marks the cause as seen by a person, if it is on.</summary>
    public void Acknowledge(DateTimeOffset utc) => Present = Present is null ? null : Present with { Acknowledged = utc };

    /// <summary>Puts the present name in place of an earlier one.</summary>
    public void Rename(string before) => Present = Present?.With(shown.Text, Present.TextOf(before));

    // The checks of unusual behaviour come and go during one fault, so they need no new acknowledgement. A further fault has a new time.
    private void Follow(LiveAlarm? before, LiveAlarm cause, DateTimeOffset? acknowledged)
    {
        if (!ReferenceEquals(before, cause))
        {
            var step = StepOf(before, cause);
            var isNews =
                step == AlarmStep.Began || (step == AlarmStep.Grew && (!cause.Is(CauseKind.Behaviour) || cause.Time != before?.Time));
            Present = cause with { Acknowledged = isNews ? acknowledged : before?.Acknowledged };
            report(new(step, Present));
        }
    }

    private static AlarmStep StepOf(LiveAlarm? before, LiveAlarm cause) =>
        before switch
        {
            null => AlarmStep.Began,
            _ when cause.Time != before.Time || cause.Renewed != before.Renewed => AlarmStep.Grew,
            _ when cause.Severity != before.Severity && cause.Severity == AlarmWords.Major => AlarmStep.Grew,
            _ => AlarmStep.Reworded,
        };
}
