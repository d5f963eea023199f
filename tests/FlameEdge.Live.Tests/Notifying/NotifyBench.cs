using System.Text.Json;
using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>A notifier with its files, state and log, on a test clock.</summary>
internal sealed class NotifyBench(TestClock time, IStateStore state) : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private Notifier? _notifier;

    public NotifyBench()
        : this(new(), new FullDiskStore()) { }

    public TestClock Time => time;

    public IStateStore State => state;

    public TestLog Log { get; } = new();

    /// <summary>How the configuration names a file; by default with its full path.</summary>
    public Func<string, string> NameOf { get; set; } = static path => path;

    public string Format { get; init; } = "text";

    public Notifier Notifier => _notifier ?? throw new InvalidOperationException("it is not started");

    public static AlarmSource Source(string device) => new("gw-1", "cnc", DeviceLevel(device)) { Device = device };

    /// <summary>Writes an address into a file.</summary>
    public void Point(string file, Uri address) => File.WriteAllText(_folder[file], $"{address}\n");

    /// <summary>Stops the notifier if it runs, and starts one with a webhook for each file. The file "asking" gets questions too.</summary>
    public async Task StartAsync(params string[] files)
    {
        await StopAsync();
        WebhookSettings[] webhooks =
        [
            .. files.Select(file => new WebhookSettings(_folder[file], Format)
            {
                Name = NameOf(_folder[file]),
                SendsQuestions = file == "asking",
            }),
        ];
        _notifier = await Notifier.StartAsync(
            "gw-1",
            webhooks,
            state,
            Log.CreateLogger("notify"),
            time,
            TestContext.Current.CancellationToken
        );
    }

    public void Raise(string device) =>
        Notifier.Take([new(Source(device), new LiveAlarm($"{device}: is offline", "major", time.GetUtcNow(), "silent", []))]);

    public void End(string device) => Notifier.Take([new(Source(device), null)]);

    /// <summary>Waits for the result of an attempt at the present time, and then for the pause after it, and lets that pass.</summary>
    public async Task PassPauseAsync(TimeSpan pause)
    {
        await AttemptedAsync();
        await Eventually.HoldsAsync(() => time.HasTimerOf(pause), Log.ToString);
        time.Advance(pause);
    }

    /// <summary>Waits for the result of the first webhook's attempt at the present time.</summary>
    public Task AttemptedAsync() => Eventually.HoldsAsync(() => Notifier.Statuses()[0].Time == time.GetUtcNow(), Log.ToString);

    /// <summary>Waits until the first webhook has no messages left.</summary>
    public Task DrainAsync() => time.SkipPausesAsync(TimeSpan.FromSeconds(1), () => Notifier.Statuses()[0].Waiting == 0);

    /// <summary>Stops, and gives the stored messages. Without a file for the address, these are all that were made.</summary>
    public async Task<List<Notification>> StoredAsync()
    {
        await StopAsync();
        var queues = await state.ListAsync("notify_queues", TestContext.Current.CancellationToken);
        var stored = queues.Select(static queue => JsonSerializer.Deserialize(queue.Value, NotifyJson.Default.StoredQueue));
        return [.. stored.SelectMany(static queue => queue?.Messages ?? [])];
    }

    public async Task StopAsync()
    {
        if (_notifier is not null)
        {
            await _notifier.DisposeAsync();
            _notifier = null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Log.Dispose();
        _folder.Dispose();
    }

    private static string DeviceLevel(string device) =>
        string.Concat(device.Where(static letter => letter is '-' or (>= '0' and <= '9') or (>= 'a' and <= 'z')));
}
