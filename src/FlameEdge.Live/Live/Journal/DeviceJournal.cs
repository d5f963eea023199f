namespace FlameEdge.Live.Journal;

/// <summary>Writes the journal entries of one device, or of a dataset as a whole.</summary>
/// <param name="name">The device's name in messages.</param>
internal sealed class DeviceJournal(string name, Action<JournalEntry> add)
{
    /// <summary>The last note, which the device's state shows; null for none.</summary>
    public LiveNote? LastNote { get; set; }

    /// <summary>Records a cause that has begun or has grown. Other changes of its text are no event.</summary>
    public void Alarm(LiveAlarm? before, LiveAlarm cause)
    {
        if (before is null)
        {
            add(EntryOf(cause.Is(CauseKind.Test) ? "test" : "alarm", cause) with { Since = null });
        }
        else if (cause.IsWorseThan(before))
        {
            add(EntryOf("changed", cause));
        }
    }

    /// <summary>Records the end of a cause other than a test.</summary>
    /// <param name="why">Null if the device was found normal.</param>
    public void End(LiveAlarm cause, LiveAlarmEnd? why)
    {
        if (!cause.Is(CauseKind.Test))
        {
            add(
                EntryOf("ended", cause) with
                {
                    Text = $"{why?.Text ?? "back to normal"}. It was: {cause.TextWithout(name)}",
                    Reason = why?.Reason,
                }
            );
        }
    }

    /// <summary>Records a fault that raises no alarm, because the device is paused.</summary>
    public void Mute(CauseKind kind, string text) => add(new("muted", text) { Kind = LiveAlarm.Kinds[(int)kind] });

    public void Acknowledge(LiveAlarm alarm, LiveNote? note)
    {
        add(EntryOf("acknowledged", alarm) with { Text = note?.Text ?? string.Empty });
        LastNote = note ?? LastNote;
    }

    public void Note(LiveNote note)
    {
        add(new("note", note.Text));
        LastNote = note;
    }

    public void Answer(string answer, DateTimeOffset from, DateTimeOffset to) => add(new("answered", answer) { Since = from, Until = to });

    public void Undo(string answer, DateTimeOffset from, DateTimeOffset to) => add(new("undone", answer) { Since = from, Until = to });

    public void ChangeClass(string from, string? to) => add(new("class", to is null ? $"{from} is removed" : $"{from} is now {to}"));

    public void Pause(string length, DateTimeOffset until) => add(new("paused", $"for {length}") { Until = until });

    public void Resume() => add(new("resumed", "a person has ended the pause"));

    public void EndPause(DateTimeOffset time) => add(new("resumed", "the pause is over") { Time = time });

    public void Limit(string text) => add(new("limit", text));

    /// <summary>Records that the device is not watched any more, and that its causes end for this reason.</summary>
    public void Remove(IEnumerable<LiveAlarm> causes, string why)
    {
        foreach (var cause in causes)
        {
            End(cause, LiveAlarmEnd.Unwatched);
        }

        add(new("removed", why));
    }

    private JournalEntry EntryOf(string what, LiveAlarm cause) =>
        new(what, cause.TextWithout(name))
        {
            Kind = cause.Kind,
            Severity = cause.Severity,
            Since = cause.Time,
        };
}
