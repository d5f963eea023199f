namespace FlameEdge.Live.Notifying;

/// <summary>Puts alarms, reminders and questions into the queues of the webhooks that want them. Not thread-safe.</summary>
internal sealed class Outbox(AlarmBook book, IReadOnlyList<WebhookQueue> queues)
{
    /// <summary>Applies alarm changes that have happened together.</summary>
    public void Take(IReadOnlyList<AlarmChange> changes, DateTimeOffset now)
    {
        var covered = changes
            .Where(static change => change.IsCovered && change.Acceptance is null)
            .Select(change => book.Find(change.Source.Key) is { Present: { } alarm } ? (change.Source.Key, alarm.Time) : default)
            .ToHashSet();
        var messages = book.Take(changes, now);
        foreach (var queue in queues)
        {
            queue.Drop(IsCovered, "the alarm of all devices replaces it");
            queue.Drop(IsNeedless, "the alarm is acknowledged, rests, or has changed");
            messages.ForEach(queue.Add);
        }

        // The alarm of all does not include the earlier alarms that a message counts.
        bool IsCovered(Notification message) => message.Skipped == 0 && covered.Contains((message.Source.Key, message.Alarm.Time));

        bool IsNeedless(Notification message) =>
            message.State == Notification.Reminder && !Reminders.AreNeeded(book.Find(message.Source.Key));
    }

    /// <summary>Queues a question, unless it was queued before.</summary>
    public void Ask(Notification question)
    {
        if (book.TryAsk(question.Source, question.Alarm.Id))
        {
            foreach (var queue in queues.Where(static queue => queue.Settings.SendsQuestions))
            {
                queue.Add(question);
            }
        }
    }

    /// <summary>Queues the messages whose wait is over.</summary>
    public void TakeDue(DateTimeOffset now)
    {
        var messages = book.TakeDue(now);
        foreach (var queue in queues)
        {
            messages.ForEach(queue.Add);
        }

        foreach (var record in book.Records)
        {
            Remind(record, now);
        }
    }

    /// <summary>The time until the next wait is over; null if nothing waits.</summary>
    public TimeSpan? DueIn(DateTimeOffset now) =>
        queues
            .Select(queue => book.Records.Min(record => Reminders.DueIn(record, queue.Settings.RepeatAfter, now)))
            .Append(book.DueIn(now))
            .Min();

    private void Remind(AlarmRecord record, DateTimeOffset now)
    {
        var due = queues.Where(queue => Reminders.DueIn(record, queue.Settings.RepeatAfter, now) == TimeSpan.Zero).ToList();
        if (due.Count == 0 || record.Present is not { } alarm)
        {
            return;
        }

        record.RemindedAt = now;
        book.Unsaved.Add(record.Source.Key);
        var reminder = record.MessageOf(Notification.Reminder, alarm, now);
        foreach (var queue in due.Where(queue => !queue.Messages.Any(message => message.Source == record.Source)))
        {
            queue.Add(reminder);
        }
    }
}
