using System.Text;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>The messages that a real monitor causes. The webhook has no address, so they all stay stored.</summary>
public sealed class MonitorNotifyTests : IAsyncDisposable
{
    private const string Telemetry = """
        [{ "name": "cnc", "filter": "plant/+", "deviceLevel": 1, "fields": ["x"], "window": { "samples": 1 }, "features": ["mean"] }]
        """;

    private const string Monitors = """[{ "dataset": "cnc", "silentAfter": "1m" }]""";
    private static readonly string[] s_devices = ["a", "b", "c"];
    private readonly PlayedAgent _agent = new(
        TelemetryReading.Read(Encoding.UTF8.GetBytes(Telemetry)).Sources[0],
        MonitorReading.Read(Encoding.UTF8.GetBytes(Monitors)).Monitors[0]
    );

    private readonly NotifyBench _bench;

    public MonitorNotifyTests() => _bench = new(_agent.Time, _agent.State);

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task An_alarm_that_goes_on_after_a_restart_is_not_a_new_one()
    {
        await StartAsync();
        await PlayAsync(1, s_devices);
        await PlayAsync(15, "b", "c");

        await StartAsync();
        await PlayAsync(15, "b", "c");
        await PlayAsync(5, s_devices);

        Assert.Equal(["a began silent", "a ended silent"], await MessagesAsync());
    }

    [Fact]
    public async Task The_alarm_of_all_replaces_those_of_its_devices()
    {
        await StartAsync();
        await PlayAsync(1, s_devices);
        await PlayAsync(0.5, "b", "c");
        await PlayAsync(15);

        await StartAsync();
        await PlayAsync(1);
        await PlayAsync(5, s_devices);

        Assert.Equal(["cnc began silent", "cnc ended silent"], await MessagesAsync());
        Assert.Contains(_bench.Log.Lines, static line => line.Contains("the alarm of all devices replaces it", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_test_alarm_is_a_pair_of_messages()
    {
        await StartAsync();
        await PlayAsync(1, s_devices);

        Assert.Null(_agent.Monitor.Requests.Command("b", "test"));
        await PlayAsync(5, s_devices);

        Assert.Equal(["b began test", "b ended test"], await MessagesAsync());
    }

    [Theory]
    [InlineData("pause 1h", "a: it is paused. It was: silent for 2 min")]
    [InlineData("forget", "a: it is not watched any more. It was: silent")]
    [InlineData(null, "a: it is not watched any more. It was: silent")]
    public async Task An_alarm_that_people_end_is_not_reported_as_a_recovery(string? command, string expected)
    {
        await StartAsync();
        await PlayAsync(1, s_devices);
        await PlayAsync(2, "b", "c");

        if (command is null)
        {
            _bench.Notifier.KeepOnly(["other"]);
        }
        else
        {
            Assert.Null(_agent.Monitor.Requests.Command("a", command));
            await _agent.TurnAsync();
        }

        Assert.Equal(["a: silent for 65 s", expected], (await _bench.StoredAsync()).Select(NotificationText.HeadOf));
    }

    [Fact]
    public async Task An_alarm_is_reported_while_its_post_waits_for_the_broker()
    {
        await StartAsync();
        await PlayAsync(1, s_devices);
        var broker = new TaskCompletionSource();
        _agent.Board.Posting = _ => broker.Task;

        _agent.Monitor.Requests.Command("b", "test");
        var turn = _agent.TurnAsync();

        await Eventually.HoldsAsync(() => _bench.Notifier.Statuses() is [{ Waiting: 1 }]);
        Assert.False(turn.IsCompleted);
        broker.SetResult();
        await turn;
    }

    [Fact]
    public async Task A_question_goes_once_to_the_webhook_that_wants_it_also_over_a_restart()
    {
        await StartAsync();
        var now = _agent.Time.GetUtcNow();
        var source = new AlarmSource("gw-1", "cnc", "a") { Device = "Press A" };
        var output = new LiveOutput([], [], [])
        {
            Asked = [(source, new("q1", now, "unusual", 0, [], []) { Text = "x went from 1 to 4" })],
        };
        for (var run = 0; run < 2; run++)
        {
            await _bench.StartAsync("missing", "asking");
            _bench.Notifier.Take(output, "gw-1");
        }

        Assert.Equal([0, 1], _bench.Notifier.Statuses().Select(static status => status.Waiting));
        Assert.Equal(["Press A: x went from 1 to 4. What was it?"], (await _bench.StoredAsync()).Select(NotificationText.HeadOf));
    }

    private async Task StartAsync()
    {
        await _bench.StartAsync("missing");
        _agent.Notifier = _bench.Notifier;
        await _agent.StartAsync();
    }

    private Task PlayAsync(double minutes, params string[] sending) =>
        _agent.PlayAsync(TimeSpan.FromMinutes(minutes), TimeSpan.FromSeconds(5), () =>
            Array.ForEach(sending, device => _agent.Send($"plant/{device}", """{"x":1}"""))
        );

    private async Task<IEnumerable<string>> MessagesAsync() =>
        (await _bench.StoredAsync()).Select(static message => $"{message.Source.Name} {message.State} {message.Alarm.Kind}");
}
