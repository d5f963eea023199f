using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>The messages that a webhook has not confirmed, the oldest first. Not thread-safe.</summary>
/// <param name="log">Gets a line for each message that is dropped.</param>
internal sealed class WebhookQueue(WebhookSettings settings, NotifyLog log, TimeProvider time)
{
    /// <summary>The capacity of the queue. When it is full, the oldest message is dropped.</summary>
    public const int MaxCount = 100;

    /// <summary>Older messages are dropped.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromDays(1);

    // The expiry uses a monotonic clock, because a gateway may get its date only after its first alarm.
    private readonly List<(Notification Message, TimeSpan End)> _waiting = [];
    private readonly long _start = time.GetTimestamp();
    private string? _logged;

    public WebhookSettings Settings => settings;

    /// <summary>Wakes the sender.</summary>
    public Wakeup Added { get; } = new();

    /// <summary>True if the queue has changed. The caller resets this when it stores the queue.</summary>
    public bool IsUnsaved { get; set; }

    /// <summary>The last attempt, which may be from an earlier run.</summary>
    public WebhookOutcome? Last { get; private set; }

    public int Count => _waiting.Count;

    private TimeSpan Now => time.GetElapsedTime(_start);

    /// <summary>Replaces the queue by that of an earlier run.</summary>
    public void Restore(StoredQueue stored)
    {
        Last = stored.Last;
        IsUnsaved = true;
        _waiting.Clear();
        foreach (var message in stored.Messages)
        {
            var age = time.GetUtcNow() - message.Time;
            _waiting.Add((message, Now + KeptFor - (age > TimeSpan.Zero ? age : TimeSpan.Zero)));
        }
    }

    public StoredQueue Save() => new([.. _waiting.Select(static entry => entry.Message)], Last);

    public void Add(Notification message)
    {
        if (_waiting.Count >= MaxCount)
        {
            var oldest = _waiting[0].Message;
            Drop(waiting => ReferenceEquals(waiting, oldest), $"more than {MaxCount} messages wait");
        }

        _waiting.Add((message, Now + KeptFor));
        IsUnsaved = true;
        Added.Send();
    }

    /// <summary>The message to send next; null for none.</summary>
    public Notification? Next()
    {
        while (_waiting is [var (oldest, end), ..] && end <= Now)
        {
            Drop(waiting => ReferenceEquals(waiting, oldest), "it could not be delivered for a day");
        }

        return _waiting.Count > 0 ? _waiting[0].Message : null;
    }

    /// <summary>Takes the result of an attempt. The message stays only if a later attempt may succeed.</summary>
    public void Note(Notification message, WebhookOutcome outcome)
    {
        if (outcome.IsDelivered)
        {
            _waiting.RemoveAll(entry => ReferenceEquals(entry.Message, message));
        }
        else if (!outcome.IsPassing)
        {
            Drop(waiting => ReferenceEquals(waiting, message), outcome.Text);
        }
        else if (outcome.Text != _logged)
        {
            log.LogWaiting(outcome.Text);
        }

        _logged = outcome.Text;
        Last = outcome;
        IsUnsaved = true;
    }

    /// <summary>Drops messages, with a line in the log for each.</summary>
    public void Drop(Func<Notification, bool> isMeant, string why)
    {
        foreach (var (message, _) in _waiting.Where(entry => isMeant(entry.Message)))
        {
            log.LogDropped(NotificationText.HeadOf(message), settings.UrlFile, why);
        }

        IsUnsaved |= _waiting.RemoveAll(entry => isMeant(entry.Message)) > 0;
    }
}
