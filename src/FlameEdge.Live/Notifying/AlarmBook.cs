using FlameEdge.Channels;

namespace FlameEdge.Live.Notifying;

/// <summary>Tracks the alarms of all sources and decides which notifications to send. Not thread-safe.</summary>
/// <param name="log">Gets a line for each alarm that waits or is left out.</param>
internal sealed class AlarmBook(NotifyLog log)
{
    // After the alarm of all devices, the devices return one by one. After a start, the agent also needs time to detect missing data.
    private static readonly TimeSpan s_settling = TimeSpan.FromMinutes(1);
    private readonly Dictionary<string, AlarmRecord> _records = new(StringComparer.Ordinal);
    private readonly HashSet<string> _restored = new(StringComparer.Ordinal);

    /// <summary>The keys of records that have changed. The caller clears them when it stores these.</summary>
    public HashSet<string> Unsaved { get; } = new(StringComparer.Ordinal);

    /// <summary>The sources that have a record.</summary>
    public IEnumerable<AlarmSource> Sources => _records.Values.Select(static record => record.Source);

    public IEnumerable<AlarmRecord> Records => _records.Values;

    public AlarmRecord? Find(string key) => _records.GetValueOrDefault(key);

    /// <summary>Restores a record of an earlier run.</summary>
    public void Restore(AlarmRecord record)
    {
        _records[record.Source.Key] = record;
        _restored.Add(record.Source.Key);
    }

    /// <inheritdoc cref="Notifier.Adopt"/>
    public void Adopt(IReadOnlyList<AlarmChange> reported, Func<AlarmSource, LiveAlarm, bool> isReplaced)
    {
        foreach (var (key, record) in _records.ToList())
        {
            if ((record.Present ?? record.Reported) is { } alarm && isReplaced(record.Source, alarm))
            {
                _records.Remove(key);
                Unsaved.Add(key);
            }
        }

        foreach (var (source, alarm) in reported)
        {
            _records[source.Key] = new()
            {
                Source = source,
                Present = alarm,
                Reported = alarm,
            };
            Unsaved.Add(source.Key);
        }
    }

    /// <summary>Applies changes that have happened together, and returns the messages to send at once.</summary>
    public List<Notification> Take(IReadOnlyList<AlarmChange> changes, DateTimeOffset now)
    {
        var isUncovering = changes.Any(change =>
            change.Source.IsShared && Find(change.Source.Key) is { Present: { } before } && before.Kind != change.Alarm?.Kind
        );
        List<Notification> messages = [];
        foreach (var change in changes)
        {
            messages.AddRange(WithAcceptance(change, Take(change, isUncovering && !change.Source.IsShared, now), now));
            if (change.IsGone && _records.Remove(change.Source.Key, out var gone) && gone.TakeMissed(now) is { } missed)
            {
                messages.Add(missed);
            }
        }

        return messages;
    }

    /// <summary>Notes a question. False if it was noted before: a monitor publishes it again after a pause or a restart.</summary>
    public bool TryAsk(AlarmSource source, string? id)
    {
        var record = Find(source.Key) ?? new() { Source = source };
        if (record.QuestionId == id)
        {
            return false;
        }

        record.QuestionId = id;
        _records[source.Key] = record;
        Unsaved.Add(source.Key);
        return true;
    }

    /// <summary>The messages whose wait is over.</summary>
    public List<Notification> TakeDue(DateTimeOffset now)
    {
        List<Notification> due = [.. _records.Values.Select(record => record.TakeDue(now)).OfType<Notification>()];
        Unsaved.UnionWith(due.Select(static message => message.Source.Key));
        foreach (var (key, _) in _records.Where(entry => entry.Value.IsSpent(now)).ToList())
        {
            _records.Remove(key);
            Unsaved.Add(key);
        }

        return due;
    }

    /// <summary>The time until the next wait is over; null if nothing waits.</summary>
    public TimeSpan? DueIn(DateTimeOffset now) => _records.Values.Min(record => record.DueIn(now));

    private Notification? Take(AlarmChange change, bool isUncovered, DateTimeOffset now)
    {
        var key = change.Source.Key;
        var record = Find(key);
        var isFirstOfRun = _restored.Remove(key);
        if (record is null ? change.Alarm is null : IsRepetition(record, change))
        {
            return null;
        }

        record ??= _records[key] = new() { Source = change.Source };
        Unsaved.Add(key);
        var isOther = !record.IsSame(record.Present, change.Alarm);
        var mayReturn =
            isFirstOfRun && change is { Alarm: null, IsGone: false, Source.Level: LiveTopic.All } && record.Present?.Kind == "silent";
        Leave(record, change, now);
        if (isOther)
        {
            record.SettlesAt = mayReturn || (isUncovered && change.Alarm is not null) ? now + s_settling : null;
        }

        record.Source = change.Source with { Device = change.Source.Device ?? record.Source.Device };
        record.Present = change.Alarm;
        record.Incident = change.Incident ?? record.Incident;
        record.IsResting = change.IsResting;
        record.Refresh(change.Ends);
        if (change.Ending is not null && record.Reported is not null)
        {
            record.Ending = change.Ending;
            record.Reason = change.End?.Reason;
        }

        var message = record.TakeDue(now);
        if (isOther && record is { HasNews: true, Present: { } waiting })
        {
            log.LogHeld(NotificationText.Plain(waiting.Text), Math.Ceiling(record.DueIn(now).GetValueOrDefault().TotalSeconds));
        }

        return message;
    }

    private static bool IsRepetition(AlarmRecord record, AlarmChange change) =>
        !change.IsGone
        && (record.Incident, record.IsResting) == (change.Incident ?? record.Incident, change.IsResting)
        && record.IsSame(record.Present, change.Alarm)
        && MarksOf(record.Present).SequenceEqual(MarksOf(change.Alarm));

    private static IEnumerable<(string, DateTimeOffset?, DateTimeOffset?)> MarksOf(LiveAlarm? alarm) =>
        alarm?.Causes.Select(static cause => (cause.Text, cause.Renewed, cause.Acknowledged)) ?? [];

    // Each acceptance gets a message, also if its alarm had none of its own.
    private static IEnumerable<Notification> WithAcceptance(AlarmChange change, Notification? message, DateTimeOffset now)
    {
        if (change.Acceptance is { Cause: var cause } && message?.Ending is null)
        {
            var state = change.Alarm is null ? Notification.Ended : Notification.Resumed;
            yield return Notification.Of(change.Source, state, change.Alarm ?? cause, now) with
            {
                Incident = change.Incident,
                Ending = change.Ending,
                Reason = change.End?.Reason,
            };
        }

        if (message is not null)
        {
            yield return message;
        }
    }

    // Counts the causes that end before they were reported.
    private void Leave(AlarmRecord record, AlarmChange change, DateTimeOffset now)
    {
        foreach (var cause in record.News.Where(cause => change.Alarm?.Causes.Any(one => record.IsSame(one, cause)) != true))
        {
            var isPartOfAll = change.IsCovered || (record.SettlesAt is not null && record.IsSame(record.Present, cause));
            var why = isPartOfAll ? "the alarm of all devices includes it" : "it ended before it was sent; a later message counts it";
            log.LogSkipped(NotificationText.Plain(cause.Text), why);
            if (!isPartOfAll)
            {
                record.Skip(cause, now);
            }
        }

        if (change.IsCovered)
        {
            record.Reported = null;
            record.InterruptedId = null;
        }
    }
}
