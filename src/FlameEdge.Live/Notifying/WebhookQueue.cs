using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>The messages that a webhook has not confirmed, the oldest first. Too many become a summary. Not thread-safe.</summary>
/// <param name="sender">The name of the agent or controller, for summaries.</param>
internal sealed class WebhookQueue(string sender, WebhookSettings settings, NotifyLog log, TimeProvider time)
{
    /// <summary>The capacity of the queue.</summary>
    public const int MaxCount = 100;

    // One or two refusals may be a short fault of the server, which must not change the order of messages.
    private const int RefusalsInOrder = 3;
    private readonly List<Notification> _waiting = [];
    private StoredQueue _notes = new([]);

    public string Sender => sender;

    public WebhookSettings Settings => settings;

    public IReadOnlyList<Notification> Messages => _waiting;

    /// <summary>Wakes the sender.</summary>
    public Wakeup Added { get; } = new();

    /// <summary>True if the queue has changed. The caller resets this when it stores the queue.</summary>
    public bool IsUnsaved { get; set; }

    /// <summary>The id of the message that is on its way. A summary must not count it too.</summary>
    public string? SendingId { get; set; }

    /// <summary>The last attempt, which may be from an earlier run.</summary>
    public WebhookOutcome? Last => _notes.Last;

    /// <inheritdoc cref="StoredQueue.Limits"/>
    public Dictionary<string, DateTimeOffset> Limits { get; private set; } = [];

    /// <summary>True if the server has refused a message so often that later ones may pass it.</summary>
    public static bool IsRefused(Notification message) => message.Refusals >= RefusalsInOrder;

    /// <summary>Replaces the queue by that of an earlier run.</summary>
    public void Restore(StoredQueue stored)
    {
        _notes = stored with { Messages = [] };
        Limits = stored.Limits ?? [];
        IsUnsaved = true;
        _waiting.Clear();
        _waiting.AddRange(stored.Messages);
    }

    public StoredQueue Save() => _notes with { Messages = [.. _waiting], Limits = Limits };

    public void Add(Notification message)
    {
        if (_waiting.Count >= MaxCount)
        {
            Summarise(waiting => !IsRefused(waiting) && waiting.Id != SendingId, above: 1);
        }

        _waiting.Add(message);
        IsUnsaved = true;
        Added.Send();
    }

    /// <summary>Replaces messages by one summary, if their number is above a limit. A summary counts with all its messages.</summary>
    public void Summarise(Predicate<Notification> isMeant, int above)
    {
        if (_waiting.FindAll(isMeant) is { Count: > 1 } parts && parts.Sum(static part => part.Count) > above)
        {
            var first = _waiting.FindIndex(isMeant);
            var summary = MessageSummary.Of(sender, parts) with { Refusals = parts.Max(static part => part.Refusals) };
            _waiting.RemoveAll(isMeant);
            _waiting.Insert(first, summary);
            log.LogSummarised(summary.Count, settings.UrlFile);
            IsUnsaved = true;
        }
    }

    /// <summary>Takes the result of an attempt. A message stays until it has arrived, or a summary that counts it.</summary>
    public void Note(Notification message, WebhookOutcome outcome)
    {
        _notes = _notes with { Last = outcome };
        IsUnsaved = true;
        if (outcome.IsDelivered)
        {
            if (_waiting.RemoveAll(waiting => waiting.Id == message.Id) > 0 && message.Contents is not null)
            {
                _notes = _notes with { Summarised = RecentCount.Add(_notes.Summarised, message.Count, time.GetUtcNow()) };
            }
        }
        else if (outcome.IsRefusal && message.IsCounted)
        {
            _waiting.RemoveAll(waiting => waiting.Id == message.Id);
            log.LogLost(NotificationText.HeadOf(message), settings.UrlFile, outcome.Text);
            NoteLoss(message.Count);
        }
        else if (outcome.IsRefusal)
        {
            Replace(message with { Refusals = message.Refusals + 1 });
        }
    }

    /// <summary>Counts messages whose text will never arrive.</summary>
    public void NoteLoss(int count)
    {
        _notes = _notes with { Lost = RecentCount.Add(_notes.Lost, count, time.GetUtcNow()) };
        IsUnsaved = true;
    }

    /// <summary>Replaces the message with the same id, if that still waits.</summary>
    public void Replace(Notification message)
    {
        if (_waiting.FindIndex(waiting => waiting.Id == message.Id) is >= 0 and var at)
        {
            _waiting[at] = message;
            IsUnsaved = true;
        }
    }

    /// <summary>Drops messages that are not needed any more, with a line in the log for each.</summary>
    public void Drop(Predicate<Notification> isMeant, string why)
    {
        _waiting.FindAll(isMeant).ForEach(message => log.LogDropped(NotificationText.HeadOf(message), settings.UrlFile, why));
        IsUnsaved |= _waiting.RemoveAll(isMeant) > 0;
    }
}
