using FlameEdge.Live.Devices;
using FlameEdge.State;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Live.Notifying;

/// <summary>Reports alarms to webhooks. It needs no broker, and its callers never wait for a disk or a server. Thread-safe.</summary>
internal sealed class Notifier : IAsyncDisposable
{
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(30);
    private readonly Lock _gate = new();
    private readonly Wakeup _changed = new();
    private readonly NotifyLog _log;
    private readonly AlarmBook _book;
    private readonly WebhookQueue[] _queues;
    private readonly NotifyStore _store;
    private readonly TaskGroup _tasks;
    private readonly TimeProvider _time;
    private readonly Outbox _outbox;
    private long _turns;

    private Notifier(string sender, IReadOnlyList<WebhookSettings> webhooks, IStateStore state, ILogger logger, TimeProvider time)
    {
        _log = new(logger);
        _time = time;
        _book = new(_log);
        _queues = [.. webhooks.Select(webhook => new WebhookQueue(sender, webhook, _log, time))];
        _outbox = new(_book, _queues);
        _store = new(state, _gate, _book, _queues, _log);
        _tasks = new(FailureLog.Of(logger, "The sending of notifications"));
        foreach (var status in Statuses().Where(static status => !status.IsWell))
        {
            _log.LogNoAddress(status.Text);
        }
    }

    /// <summary>The number of turns that monitors have taken. It grows for as long as they work.</summary>
    public long Turns => Interlocked.Read(ref _turns);

    /// <summary>Restores the stored messages and sends until disposed. Without webhooks, the notifier does nothing.</summary>
    /// <param name="sender">The name of the agent or controller.</param>
    public static async Task<Notifier> StartAsync(
        string sender,
        IReadOnlyList<WebhookSettings> webhooks,
        IStateStore state,
        ILogger logger,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var notifier = new Notifier(sender, webhooks, state, logger, time);
        await notifier._store.LoadAsync(cancellationToken);
        await notifier._store.SaveAsync();
        notifier.Start();
        return notifier;
    }

    /// <summary>Applies the alarm changes and questions of a monitor's turn.</summary>
    public void Take(LiveOutput output, string agent)
    {
        Interlocked.Increment(ref _turns);
        if (_queues.Length > 0 && output.Alarms.Count > 0)
        {
            Take([.. output.Alarms.Select(change => change with { Source = change.Source with { Agent = agent } })]);
        }

        if (Array.Exists(_queues, static queue => queue.Settings.SendsQuestions))
        {
            foreach (var (source, question) in output.Asked)
            {
                Ask(Notification.Of(source with { Agent = agent }, question, _time.GetUtcNow()));
            }
        }
    }

    /// <summary>Applies alarm changes that have happened together.</summary>
    public void Take(IReadOnlyList<AlarmChange> changes)
    {
        lock (_gate)
        {
            _outbox.Take(changes, _time.GetUtcNow());
        }

        _changed.Send();
    }

    /// <summary>Stores the changes so far. A failure of the disk is only logged.</summary>
    public Task StoreAsync() => _store.SaveAsync();

    /// <summary>The alarms that are on.</summary>
    /// <param name="isReported">True for those whose beginning is in the queue or sent, and whose end is not.</param>
    public List<AlarmChange> Alarms(bool isReported)
    {
        lock (_gate)
        {
            return
            [
                .. from record in _book.Records
                let alarm = isReported ? record.Reported : record.Present
                where alarm is not null
                select new AlarmChange(record.Source, alarm),
            ];
        }
    }

    /// <summary>Takes over the alarms that another program has reported. This sends nothing.</summary>
    /// <param name="isReplaced">Chooses the own alarms that the other program has followed since.</param>
    public void Adopt(IReadOnlyList<AlarmChange> reported, Func<AlarmSource, LiveAlarm, bool> isReplaced)
    {
        lock (_gate)
        {
            _book.Adopt(reported, isReplaced);
        }

        _changed.Send();
    }

    /// <summary>Queues and stores a message that belongs to no alarm, and has no end.</summary>
    public Task AnnounceAsync(AlarmSource source, string text)
    {
        var now = _time.GetUtcNow();
        var notice = new LiveAlarm($"{source.Name}: {text}", AlarmWords.Major, now, source.Subject ?? Notification.Notice, []);
        var message = Notification.Of(source, Notification.Notice, notice, now);
        lock (_gate)
        {
            Array.ForEach(_queues, queue => queue.Add(message));
        }

        return _store.SaveAsync();
    }

    /// <summary>Lets the clock follow a jump, and corrects the times of alarms and waiting messages. Null without a jump.</summary>
    public ClockJump? Follow(RunClock clock)
    {
        lock (_gate)
        {
            if (clock.TakeJump() is not { } jump)
            {
                return null;
            }

            foreach (var record in _book.Records.ToList())
            {
                _book.Restore(jump.Correct(record, NotifyJson.Default.AlarmRecord));
                _book.Unsaved.Add(record.Source.Key);
            }

            Array.ForEach(_queues, queue => queue.Restore(jump.Correct(queue.Save(), NotifyJson.Default.StoredQueue)));
            _changed.Send();
            return jump;
        }
    }

    /// <summary>Ends the alarms of datasets that have no monitor.</summary>
    public void KeepOnly(IReadOnlyCollection<string> datasets)
    {
        List<AlarmSource> gone;
        lock (_gate)
        {
            gone = [.. _book.Sources.Where(source => source.Dataset is { } dataset && !datasets.Contains(dataset))];
        }

        Take([.. gone.Select(static source => new AlarmChange(source, null) { IsGone = true })]);
    }

    /// <summary>Returns the status of each webhook. This reads the files with the addresses.</summary>
    public IReadOnlyList<WebhookStatus> Statuses() => [.. _queues.Select(StatusOf)];

    /// <summary>Stops. Messages that are not confirmed stay stored.</summary>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await _store.SaveAsync();
    }

    private void Start()
    {
        foreach (var queue in _queues)
        {
            _tasks.StartAndRestart(
                s_afterFailure,
                _time,
                new WebhookSender(queue, new(queue, _book, _log), _gate, _store, _log, _time).RunAsync
            );
        }

        if (_queues.Length > 0)
        {
            _tasks.StartAndRestart(s_afterFailure, _time, FollowAsync);
        }
    }

    private WebhookStatus StatusOf(WebhookQueue queue)
    {
        WebhookAddress.TryRead(queue.Settings.UrlFile, queue.Settings.Given, out var address, out var fault);
        lock (_gate)
        {
            return WebhookStatus.Of(queue.Save(), address?.Host, fault, _time.GetUtcNow());
        }
    }

    private void Ask(Notification question)
    {
        lock (_gate)
        {
            _outbox.Ask(question);
        }

        _changed.Send();
    }

    // Stores changes, and reports the alarms whose wait is over.
    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            lock (_gate)
            {
                _outbox.TakeDue(_time.GetUtcNow());
            }

            await _store.SaveAsync();
            TimeSpan? wait;
            lock (_gate)
            {
                wait = _outbox.DueIn(_time.GetUtcNow());
            }

            if (_store.HasFailed && !(wait < s_afterFailure))
            {
                wait = s_afterFailure;
            }

            await _changed.WaitAsync(wait ?? Timeout.InfiniteTimeSpan, _time, cancellationToken);
        }
    }
}
