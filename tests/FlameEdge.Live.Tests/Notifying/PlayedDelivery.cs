using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>The decisions and the store of a notifier, played step by step. It opens no connection: a function is the receiver.</summary>
internal sealed class PlayedDelivery(IStateStore state, string host = "chat.example", string format = "ntfy")
{
    public static readonly WebhookOutcome Accepted = new(true, "accepted");
    public static readonly WebhookOutcome Refused = new(false, "refused");
    public static readonly WebhookOutcome Busy = new(false, "busy") { IsPassing = true };

    private Run? _run;
    private Notification? _sending;
    private TimeSpan? _next;
    private bool _isIdle;

    public Uri Address { get; set; } = new($"https://{host}/plant");

    public TestClock Time { get; } = new();

    public WebhookSettings Settings { get; set; } = new("url", format);

    public Func<Notification, WebhookOutcome> Respond { get; set; } = static _ => Accepted;

    public List<(TimeSpan At, Notification Message, string Text)> Delivered { get; } = [];

    public IEnumerable<string> Heads => Delivered.Select(static one => one.Text.Split('\n')[0]);

    /// <summary>The alarms that a receiver of the format <c>json</c> would count.</summary>
    public int Alarms => Delivered.Sum(static one => one.Message.Skipped + (one.Message.State is "began" or "changed" or "missed" ? 1 : 0));

    public WebhookQueue Queue => Present.Queue;

    public WebhookStatus Status => WebhookStatus.Of(Queue.Save(), host, null, Now);

    private DateTimeOffset Now => Time.GetUtcNow();

    private Run Present => _run ?? throw new InvalidOperationException("it is not started");

    /// <summary>Starts, or starts again from the stored state.</summary>
    public async Task StartAsync()
    {
        await (_run?.Store.SaveAsync() ?? Task.CompletedTask);
        var log = new NotifyLog(NullLogger.Instance);
        var book = new AlarmBook(log);
        var queue = new WebhookQueue("gw-1", Settings, log, Time);
        _run = new(queue, new(book, [queue]), new(queue, book, log), new(state, new(), book, [queue], log));
        await _run.Store.LoadAsync(CancellationToken.None);
        _sending = null;
        _isIdle = false;
        _next = Time.Elapsed + _run.Schedule.PauseAtStart(Now);
    }

    public LiveAlarm Alarm(string device, string kind = "silent") => new($"{device}: {kind}", "major", Now, kind, []);

    public void Set(string device, LiveAlarm? alarm) => Present.Outbox.Take([new(NotifyBench.Source(device), alarm)], Now);

    public void Raise(string device, string kind = "silent") => Set(device, Alarm(device, kind));

    public void Pass(double seconds)
    {
        var end = Time.Elapsed + TimeSpan.FromSeconds(seconds);
        var due = Time.Elapsed;
        while (Time.Elapsed < end)
        {
            if (due <= Time.Elapsed)
            {
                Present.Outbox.TakeDue(Now);
                due = Time.Elapsed + Present.Outbox.DueIn(Now) ?? end;
                _next = _isIdle ? Time.Elapsed : _next;
            }

            if (_next <= Time.Elapsed)
            {
                _next = Time.Elapsed + Step();
            }

            Time.Advance(new[] { end, due, _next ?? end }.Min() - Time.Elapsed);
        }
    }

    // An attempt takes time, so alarms and restarts can come in between.
    private TimeSpan? Step()
    {
        if (_sending is not { } message)
        {
            _sending = Present.Schedule.Next(Address, Now, out var idle);
            _isIdle = _sending is null;
            return _isIdle ? idle : TimeSpan.FromMilliseconds(250);
        }

        _sending = null;
        var outcome = Respond(message) with { Time = Now };
        if (outcome.IsDelivered)
        {
            Delivered.Add((Time.Elapsed, message, NotificationText.Of(message, Now)));
        }

        return Present.Schedule.Note(message, outcome);
    }

    private sealed record Run(WebhookQueue Queue, Outbox Outbox, SendSchedule Schedule, NotifyStore Store);
}
