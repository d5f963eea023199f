using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>Ten devices, their dataset and its monitor, on the test's clock.</summary>
internal sealed class WatchedPlant : IAsyncDisposable
{
    public const int MessagesOfStep = 40;
    public static readonly TelemetrySettings Settings = new()
    {
        Name = "presses",
        Filter = "plant/+/data",
        DeviceLevel = 1,
        Fields = ["x"],
        Features = ["mean"],
        Window = new() { Samples = 2 },
        Classes = ["ok", "worn"],
        Label = new() { Field = "state" },
    };

    private readonly CancellationTokenSource _stopping = new();
    private readonly LiveMonitors _monitors;
    private Task _running = Task.CompletedTask;
    private int _turns;
    private int _pings;
    private long _sent;

    public WatchedPlant()
    {
        Collector = new(Feed, Disk, Time, Log.Enqueue);
        _monitors = new(
            Collector,
            new()
            {
                Agent = new("line-1"),
                Board = new TestBoard { Posted = NoteAlarm, Posting = _ => Posting() },
                State = Disk,
                DataFolder = ".",
                Open = static (_, _, _, _) => throw new NotSupportedException(),
                IsListening = () => Interlocked.Increment(ref _turns) > 0 && IsListening,
                BrokerQuiet = () => BrokerHeardAt is { } heardAt ? Time.GetElapsedTime(heardAt) : TimeSpan.Zero,
                Ping = () => Interlocked.Increment(ref _pings),
                Refuse = static (_, _, _) => Task.CompletedTask,
                Tell = Log.Enqueue,
                Time = Time,
            }
        );
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));

    public TestFeed Feed { get; } = new();

    public FullDiskStore Disk { get; } = new();

    public TelemetryCollector Collector { get; }

    public ConcurrentQueue<string> Log { get; } = [];

    public ConcurrentQueue<LiveTopic> Alarms { get; } = [];

    /// <summary>Runs before each message of the monitor.</summary>
    public Func<Task> Posting { get; set; } = static () => Task.CompletedTask;

    public bool IsListening { get; set; } = true;

    /// <summary>The timestamp of the broker's last byte; null while it sends all the time.</summary>
    public long? BrokerHeardAt { get; set; }

    public int Pings => Volatile.Read(ref _pings);

    public async Task StartAsync()
    {
        await Collector.ApplyAsync([Settings], _stopping.Token);
        await _monitors.ApplyAsync([new() { Dataset = Settings.Name, SilentAfter = "1m" }], [Settings], isMetered: false, _stopping.Token);
        _running = _monitors.RunAsync(_stopping.Token);
    }

    /// <summary>Each step has four messages of each device, and takes two seconds.</summary>
    public async Task PlayAsync(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            Publish();
            await Collector.UntilAsync(status => status.Messages == _sent);
            await PassAsync(steps: 1);
        }
    }

    public void Publish()
    {
        for (var message = 0; message < MessagesOfStep; message++)
        {
            Feed.Publish($"plant/press-{message % 10}/data", $$"""{"x":{{_sent++ % 7}},"state":"ok"}""");
        }
    }

    /// <summary>Lets steps pass without a message, each with a turn of the monitor.</summary>
    public async Task PassAsync(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            var turns = Volatile.Read(ref _turns);
            Time.Advance(TimeSpan.FromSeconds(2));
            await Eventually.HoldsAsync(() => HasTurned(turns));
        }
    }

    public async ValueTask DisposeAsync()
    {
        Disk.RefusesCommits = false;
        await _stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        await _monitors.DisposeAsync();
        await Collector.DisposeAsync();
        _stopping.Dispose();
    }

    private void NoteAlarm(LiveTopic topic, string? text)
    {
        if (topic.Kind == LiveKind.Alarm && text is not null)
        {
            Alarms.Enqueue(topic);
        }
    }

    // The monitor may set its timer only after the step has passed.
    private bool HasTurned(int turnsBefore)
    {
        if (Volatile.Read(ref _turns) > turnsBefore)
        {
            return true;
        }

        Time.Advance(TimeSpan.FromSeconds(0.25));
        return false;
    }
}
