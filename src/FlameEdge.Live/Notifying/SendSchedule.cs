namespace FlameEdge.Live.Notifying;

/// <summary>Decides which message a webhook gets next, and when. It never waits itself. Not thread-safe.</summary>
/// <remarks>
/// A refusal does not show whether the address or the message is at fault. So each round tries all refused messages, the oldest first,
/// and ends with a summary that has only their number. If that arrives, they get one last attempt.
/// </remarks>
internal sealed class SendSchedule(WebhookQueue queue, AlarmBook book, NotifyLog log)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_longestAskedPause = TimeSpan.FromMinutes(30);

    // Chat services limit the rate. The pause also lets the alarm of all devices replace messages that still wait.
    private static readonly TimeSpan s_betweenMessages = TimeSpan.FromSeconds(1);
    private readonly HashSet<string> _triedInRound = new(StringComparer.Ordinal);
    private List<Notification> _counting = [];
    private RateLimit[] _limits = [];
    private string? _addressMark;
    private bool _isRoundOver;
    private int _failures;
    private string? _logged;

    /// <summary>The rest of the pause that the server has asked an earlier run for.</summary>
    public TimeSpan PauseAtStart(DateTimeOffset now) =>
        AskedPause(queue.Last) - (now - queue.Last?.Time)?.Duration() is { } left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    /// <summary>The message to send now; null for none.</summary>
    /// <param name="address">The present address; null if it cannot be read.</param>
    /// <param name="idle">Without a message, when to ask again unless one is added; null if the queue is empty.</param>
    public Notification? Next(Uri? address, DateTimeOffset now, out TimeSpan? idle)
    {
        _limits = RateLimit.For(queue.Settings, address);
        if (WebhookAddress.MarkOf(address) is var mark && mark != _addressMark)
        {
            _addressMark = mark;
            _failures = 0;
            BeginRound();
        }

        if (queue.Messages.Count == 0 || (_isRoundOver && queue.Messages.All(WebhookQueue.IsRefused)))
        {
            idle = queue.Messages.Count == 0 ? null : PauseAfter(queue.Messages.Min(static message => message.Refusals));
            BeginRound();
            return null;
        }

        // Reminders and questions leave half of each limit to alarms.
        var canWait = queue.Messages.All(static message =>
            message is { State: Notification.Reminder or Notification.Question } or { Contents: { Alarms: 0, Ends: 0 } }
        );
        idle = _limits.Max(limit => limit.Until(canWait ? limit.AtOnce / 2 : 1, StateOf(limit), now));
        if (idle > TimeSpan.Zero)
        {
            Report("the receiver's rate is limited, so they may arrive as one summary", log.LogPaced);
            return null;
        }

        var next = Choose(now);
        queue.SendingId = next.Id;
        return next.Contents is { } summary
            ? next with
            {
                Contents = summary with { AlarmsOn = book.Records.Count(static record => record.Present is not null) },
            }
            : next;
    }

    /// <summary>Takes the result of the attempt with the message of <see cref="Next"/>. Returns the pause before the next call.</summary>
    public TimeSpan Note(Notification message, WebhookOutcome outcome)
    {
        _failures = outcome.IsPassing ? _failures + 1 : 0;
        queue.SendingId = null;
        queue.Note(message, outcome);
        _isRoundOver = _counting.Count > 0 && outcome.IsRefusal;
        if (_counting.Count > 0 || outcome.IsPassing)
        {
            _triedInRound.Clear();
        }

        if (outcome.IsDelivered)
        {
            _logged = null;
            _counting.ForEach(counted => queue.Replace(counted with { IsCounted = true }));
            Array.ForEach(_limits, limit => queue.Limits[limit.Name] = limit.After(StateOf(limit), outcome.Time));
            return s_betweenMessages;
        }

        Report(outcome.Text, log.LogWaiting);
        return outcome.IsPassing ? AskedPause(outcome) ?? PauseAfter(_failures) : AfterRefusal(message.Id);
    }

    private static TimeSpan PauseAfter(int failures) =>
        TimeSpan.FromSeconds(Math.Min(s_firstPause.TotalSeconds * Math.Pow(2, failures - 1), s_longestPause.TotalSeconds));

    private static TimeSpan? AskedPause(WebhookOutcome? outcome) =>
        outcome?.RetryAfter is { } pause
            ? TimeSpan.FromTicks(Math.Clamp(pause.Ticks, s_firstPause.Ticks, s_longestAskedPause.Ticks))
            : null;

    private void BeginRound()
    {
        _isRoundOver = false;
        _triedInRound.Clear();
    }

    private Notification Choose(DateTimeOffset now)
    {
        // Refused messages get a summary of their own, because their text may be what the server refuses.
        queue.Summarise(WebhookQueue.IsRefused, above: _limits.Min(static limit => limit.AtOnce));
        queue.Summarise(static message => !WebhookQueue.IsRefused(message), above: _limits.Min(limit => limit.Left(StateOf(limit), now)));
        _triedInRound.IntersectWith(queue.Messages.Select(static message => message.Id));
        var untried = queue.Messages.FirstOrDefault(message => !_triedInRound.Contains(message.Id));
        _counting = untried is null ? [.. queue.Messages] : [];
        return untried ?? MessageSummary.Of(queue.Sender, _counting, hasLines: false);
    }

    private TimeSpan AfterRefusal(string id)
    {
        if (queue.Messages.FirstOrDefault(message => message.Id == id) is { } kept && !WebhookQueue.IsRefused(kept))
        {
            // The address may be mended during the pause, and the older messages must then come first.
            _triedInRound.Clear();
            return PauseAfter(kept.Refusals);
        }

        _triedInRound.Add(id);
        return s_betweenMessages;
    }

    private DateTimeOffset StateOf(RateLimit limit) => queue.Limits.GetValueOrDefault(limit.Name);

    private void Report(string why, Action<string> write)
    {
        if (why != _logged)
        {
            _logged = why;
            write(why);
        }
    }
}
