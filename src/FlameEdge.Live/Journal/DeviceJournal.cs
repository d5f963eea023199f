namespace FlameEdge.Live.Journal;

/// <summary>Writes the journal entries of one device, or of a dataset as a whole.</summary>
/// <param name="name">The device's name in messages.</param>
internal sealed class DeviceJournal(string name, Action<string, JournalEntry> write)
{
    private string _name = name;

    /// <summary>The last note, which the device's state shows; null for none.</summary>
    public LiveNote? LastNote { get; set; }

    /// <summary>Records a cause that has begun or has grown. Other changes of its text are no event.</summary>
    public void Alarm(LiveAlarm? before, LiveAlarm cause)
    {
        if (before is null)
        {
            Add(EntryOf(cause.Is(CauseKind.Test) ? "test" : "alarm", cause) with { Since = null });
        }
        else if (cause.IsWorseThan(before))
        {
            Add(EntryOf("changed", cause));
        }
    }

    /// <summary>Records the end of a cause other than a test.</summary>
    /// <param name="why">Null if the device was found normal.</param>
    public void End(LiveAlarm cause, LiveAlarmEnd? why)
    {
        if (!cause.Is(CauseKind.Test))
        {
            Add(
                EntryOf("ended", cause) with
                {
                    Text = $"{why?.Text ?? "back to normal"}. It was: {cause.TextWithout(_name)}",
                    Reason = why?.Reason,
                }
            );
        }
    }

    /// <summary>Records a fault that raises no alarm, because the device is paused.</summary>
    public void Mute(CauseKind kind, string text) => Add(new("muted", text) { Kind = LiveAlarm.Kinds[(int)kind] });

    public void Acknowledge(LiveAlarm alarm, LiveNote? note)
    {
        Add(EntryOf("acknowledged", alarm) with { Text = note?.Text ?? string.Empty });
        LastNote = note ?? LastNote;
    }

    public void Note(LiveNote note)
    {
        Add(new("note", note.Text));
        LastNote = note;
    }

    public void Answer(string answer, DateTimeOffset from, DateTimeOffset to) => Add(new("answered", answer) { Since = from, Until = to });

    public void Undo(string answer, DateTimeOffset from, DateTimeOffset to) => Add(new("undone", answer) { Since = from, Until = to });

    public void ChangeClass(string from, string? to) => Add(new("class", to is null ? $"{from} is removed" : $"{from} is now {to}"));

    public void Pause(string length, DateTimeOffset until) => Add(new("paused", $"for {length}") { Until = until });

    public void Resume() => Add(new("resumed", "a person has ended the pause"));

    public void EndPause(DateTimeOffset time) => Add(new("resumed", "the pause is over") { Time = time });

    public void Limit(string text) => Add(new("limit", text));

    /// <summary>Records that the device is not watched any more, and that its causes end for this reason.</summary>
    public void Remove(IEnumerable<LiveAlarm> causes, string why)
    {
        foreach (var cause in causes)
        {
            End(cause, LiveAlarmEnd.Unwatched);
        }

        Add(new("removed", why));
    }

    public void Rename(string shown)
    {
        if (shown != _name)
        {
            write(shown, new("note", $"{_name} is now called {shown}"));
            _name = shown;
        }
    }

    private void Add(JournalEntry entry) => write(_name, entry);

    private JournalEntry EntryOf(string what, LiveAlarm cause) =>
        new(what, cause.TextWithout(_name))
        {
            Kind = cause.Kind,
            Severity = cause.Severity,
            Since = cause.Time,
        };
}
