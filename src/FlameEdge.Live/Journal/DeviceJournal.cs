namespace FlameEdge.Live.Journal;

/// <summary>Writes the journal entries of one device, or of a dataset as a whole.</summary>
/// <param name="name">The device's name in messages.</param>
internal sealed class DeviceJournal(string name, Action<string, JournalEntry> write)
{
    private string _name = name;
    private string? _testedBy;

    /// <summary>Gives the name of the person who acts at present; null for none.</summary>
    public Func<string?> Signer { get; init; } = static () => null;

    /// <summary>The name that came with the last acknowledgement; null for none.</summary>
    public string? AcknowledgedBy { get; set; }

    /// <summary>The last note, which the device's state shows; null for none.</summary>
    public LiveNote? LastNote { get; set; }

    /// <summary>Gives the incident to which answers, notes and commands belong; null for none.</summary>
    public Func<LiveIncident?> OpenIncident { get; set; } = static () => null;

    /// <summary>Records a step of a cause. Other words, and the end of a test, get no entry.</summary>
    public void Add(AlarmEvent step)
    {
        var isTest = step.Cause.Is(CauseKind.Test);
        var text = step.Cause.TextOf(_name);

        // The real duration of a removed device's cause is not known.
        var words = step.End == LiveAlarmEnd.Unwatched ? text.Timeless : text.Words;
        var ending = $"{step.End?.Text ?? "back to normal"}. It was: {words}";
        JournalEntry? entry = step.Step switch
        {
            AlarmStep.Began => isTest ? new("test", words) { By = _testedBy } : new("alarm", words),
            AlarmStep.Grew => new("changed", words),
            AlarmStep.Acknowledged => new("acknowledged", step.Note?.Text ?? string.Empty) { By = Signer() },
            AlarmStep.Ended when !isTest => new("ended", ending),
            AlarmStep.Rested => new("resting", "until it is checked in the mode in which it began"),
            AlarmStep.Released when step.Incident is { IsOpen: false } => new("closed", ending),
            _ => null,
        };
        LastNote = step.Note ?? LastNote;
        AcknowledgedBy = step.Step == AlarmStep.Acknowledged ? Signer() : AcknowledgedBy;
        if (entry is not null)
        {
            var since = step.Step == AlarmStep.Began ? (DateTimeOffset?)null : step.Cause.Time;
            Write(
                entry with
                {
                    Kind = step.Cause.Kind,
                    Severity = step.Cause.Severity,
                    Since = since,
                    Reason = step.End?.Reason,
                },
                step.Incident
            );
        }
    }

    /// <summary>Keeps the person's name for the test alarm, which begins at the next turn.</summary>
    public void SignTest() => _testedBy = Signer();

    /// <summary>Records a fault that raises no alarm, because the device is paused.</summary>
    public void Mute(CauseKind kind, string text) => Write(new("muted", text) { Kind = LiveAlarm.Kinds[(int)kind] });

    /// <summary>Records unusual behaviour that raises no alarm, because it is like a false alarm.</summary>
    public void Cover(string text) => Write(new("covered", text) { Kind = LiveAlarm.Kinds[(int)CauseKind.Behaviour] });

    public void Note(LiveNote note)
    {
        Write(new("note", note.Text));
        LastNote = note;
    }

    public void Repair(LiveNote? note)
    {
        Write(new("repaired", note?.Text ?? string.Empty));
        LastNote = note ?? LastNote;
    }

    public void Answer(string answer, DateTimeOffset from, DateTimeOffset to) =>
        Write(new("answered", answer) { Since = from, Until = to });

    public void Undo(string answer, DateTimeOffset from, DateTimeOffset to) => Write(new("undone", answer) { Since = from, Until = to });

    public void ChangeClass(string from, string? to) => Write(new("class", to is null ? $"{from} is removed" : $"{from} is now {to}"));

    public void Pause(string length, DateTimeOffset until) => Write(new("paused", $"for {length}") { Until = until });

    public void Resume() => Write(new("resumed", "a person has ended the pause"));

    public void EndPause(DateTimeOffset time) => Write(new("resumed", "the pause is over") { Time = time });

    public void Limit(string text) => Write(new("limit", text));

    /// <summary>Records that the device is not watched any more, and that its causes end for this reason.</summary>
    /// <param name="incident">The device's last incident; null for none.</param>
    public void Remove(IEnumerable<LiveAlarm> causes, string why, LiveIncident? incident = null)
    {
        var closed = incident is { IsOpen: true } ? incident with { State = LiveIncident.Closed } : null;
        foreach (var cause in causes)
        {
            Add(AlarmEvent.Ended(cause, LiveAlarmEnd.Unwatched) with { Incident = closed });
        }

        Write(new("removed", why), closed);
    }

    public void Rename(string shown)
    {
        if (shown != _name)
        {
            write(shown, new("note", $"{_name} is now called {shown}") { By = Signer() });
            _name = shown;
        }
    }

    private void Write(JournalEntry entry, LiveIncident? incident = null)
    {
        incident ??= OpenIncident();

        // The end of an alarm only follows from an action, which has its own entry.
        var by = entry.Kind is null ? Signer() : entry.By;
        write(_name, entry with { By = by, IncidentId = incident?.Id, IncidentState = incident?.State });
    }
}
