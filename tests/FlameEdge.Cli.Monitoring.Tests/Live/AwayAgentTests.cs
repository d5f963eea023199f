using System.Text;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using static FlameEdge.Cli.Tests.Live.Devices;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>What people see of an agent that restarts, refuses a request, or loses its database, at real brokers.</summary>
[Trait("group", "broker")]
public sealed class AwayAgentTests : IDisposable
{
    private const string Configuration = """
        { "telemetry": [{ "name": "ovens", "filter": "hall/+", "deviceLevel": 1, "fields": ["heat"], "window": { "samples": 1 },
                          "features": ["mean"], "classes": ["good", "burnt"] }],
          "monitors": [{ "dataset": "ovens", "silentAfter": "1h", "discovery": "found", "alarm": { "raiseAfter": "1h" } }] }
        """;

    private static readonly LiveTopic s_commands = new(new("bakery"), "ovens", "oven-1", LiveKind.Command);
    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();
    private string _url = string.Empty;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task Requests_and_answers_outlive_a_restart_and_a_damaged_database()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var person = await VisitAsync(broker);
        await using (Join())
        {
            await UntilListedAsync("oven-1", () => SendAsync(person, "oven-1"));
            await UntilListedAsync("oven-2", () => SendAsync(person, "oven-2"));
            await person.Live.PostAsync(s_commands with { Kind = LiveKind.Answer }, "burnt"u8.ToArray(), Stop);
            await UntilListedAsync("\"class\":\"burnt\"");
        }

        await person.Live.PostAsync(s_commands with { Device = "oven-2" }, "test"u8.ToArray(), Stop);
        await using (Join())
        {
            await UntilListedAsync("oven-2: test alarm");
            await Eventually.HoldsAsync(() => Directory.GetFiles(_folder["state/agent/requests"]).Length == 0);
        }

        await File.WriteAllTextAsync(_folder["state/agent/state.db"], new string('x', 20_000), Stop);
        await using (Join())
        {
            await person.Live.PostAsync(s_commands, "test"u8.ToArray(), Stop);
            await UntilListedAsync("oven-1: test alarm");
            await Eventually.HoldsAsync(async () =>
                await DoctorAsync() is var said
                && said.Contains("BAD  state of bakery: its database was found damaged", StringComparison.Ordinal)
                && said.Contains("burnt 1", StringComparison.Ordinal)
            );
        }

        // Without the devices' own files, only their list is left.
        await File.WriteAllTextAsync(_folder["state/agent/state.db"], new string('x', 20_000), Stop);
        Directory.Delete(_folder["state/agent/manifests/live_devices"], recursive: true);
        await using (Join())
        {
            await Eventually.HoldsAsync(() =>
                _log.ToString().Contains("does not know: ovens/oven-1, ovens/oven-2", StringComparison.Ordinal)
            );
            Assert.Equal(string.Empty, await ListAsync());
        }
    }

    [Fact]
    public async Task A_retired_agent_loses_its_announcements_under_its_own_prefix_and_a_namesake_does_not()
    {
        const string Namesake = "found/device/bakery/mills_mill-1/config";
        await using var broker = await Mosquitto.StartAsync();
        await using var person = await VisitAsync(broker);
        await using (Join())
        {
            await UntilListedAsync("oven-1", () => SendAsync(person, "oven-1"));
            await Eventually.HoldsAsync(async () => (await RetainedAsync("flameedge/live/bakery/devices")).Count == 1);
        }

        await person.PublishAsync(Namesake, """{"avty_t":"other/fleet/bakery/alive"}"""u8.ToArray(), retain: true, Stop);
        await Eventually.HoldsAsync(async () => (await RetainedAsync("found/#")).Count == 2);

        // A busy broker may answer after the reading has ended.
        await Eventually.HoldsAsync(async () =>
        {
            await FormerNotices.TakeDownAsync(person, "flameedge", new("bakery"), Stop);
            return await RetainedAsync("found/#", "flameedge/live/#") is [Namesake];
        });
    }

    [Fact]
    public async Task A_client_sees_why_its_command_is_refused()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var person = await VisitAsync(broker);
        await using var agent = Join();
        await using var client = PatientClient.At(_url);
        await UntilListedAsync("oven-1", () => SendAsync(person, "oven-1"));

        var refused = client.WatchAsync(Stop).FirstAsync(static device => device.Refusal is not null, Stop).AsTask();
        await Eventually.RepeatAsync(() => person.Live.PostAsync(s_commands, "pause 999d"u8.ToArray(), Stop), until: refused);

        var refusal = (await refused).Refusal;
        Assert.Equal(("command", "pause 999d"), (refusal?.Kind, refusal?.Command));
        Assert.StartsWith("write pause 8h", refusal?.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void The_screen_shows_a_refusal_to_its_end_until_a_request_takes_effect()
    {
        var why = $"it could not be kept, {new string('.', 90)} answer again";
        var json = $$"""{"id":"1","kind":"answer","why":"{{why}}","time":"2026-03-01T12:00:00Z"}""";
        LiveMessage[] messages = [StateOf("press-1"), Message("press-1", "line-1", LiveKind.Refusal, json), StateOf("press-1")];
        var screen = new Cli.Live.LiveScreen(new(TimeProvider.System));

        screen.Devices.Update(Of(messages));

        Assert.Contains("answer again", Shown(screen.Render(100, 24)), StringComparison.Ordinal);
        Assert.Null(Assert.Single(Of([.. messages, StateOf("press-1", paused: DateTimeOffset.UnixEpoch)])).Refusal);
    }

    [Fact]
    public async Task An_agent_at_a_cluster_marks_its_states_and_replies_to_a_ping()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var person = await VisitAsync(broker);
        _url = $"{_url},{_url}";
        await using var agent = Join();
        var pong = person.Live.WatchAsync(s_commands.Agent, [LiveKind.Pong], Stop).FirstAsync(Stop).AsTask();

        await UntilListedAsync("\"cluster\":true", () => SendAsync(person, "oven-1"));
        await Eventually.RepeatAsync(() => person.Live.PostAsync(s_commands, "ping a1"u8.ToArray(), Stop), until: pong);

        var reply = await pong;
        Assert.Equal((s_commands with { Kind = LiveKind.Pong }, "a1"), (reply.Topic, Encoding.UTF8.GetString(reply.Payload.Span)));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task On_RabbitMQ_an_alarm_is_listed_and_a_command_waits_for_the_agent()
    {
        await using var broker = await RabbitMq.StartAsync();
        await using var person = await VisitAsync(broker);
        await using (Join())
        {
            await UntilListedAsync("oven-1", () => SendAsync(person, "oven-1"), "--agent", "bakery");
        }

        await person.Live.PostAsync(s_commands, "test"u8.ToArray(), Stop);
        await using (Join())
        {
            // Without a name and without a controller, the agent is found by its metrics.
            await UntilListedAsync("oven-1: test alarm");
        }

        await UntilListedAsync("\"condition\":\"unknown\"", null, "--agent", "bakery");
    }

    private static Task SendAsync(MqttSession sensor, string device) =>
        sensor.PublishAsync($"hall/{device}", Encoding.UTF8.GetBytes("""{"heat":220}"""), retain: false, Stop);

    private async Task<List<string>> RetainedAsync(params string[] filters)
    {
        var options = new MqttOptions { Broker = new(_url), Prefix = "outside" };
        await using var session = await MqttSession.ConnectAsync(options, new("looker"), cancellationToken: Stop);
        using var bound = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        var topics = new List<string>();
        try
        {
            await foreach (var message in session.Own.WatchAsync(filters, bound.Token))
            {
                topics.Add(message.Topic);
            }
        }
        catch (OperationCanceledException)
        {
            // That was all.
        }

        return topics;
    }

    private Task<MqttSession> VisitAsync(BrokerProcess broker)
    {
        _url = $"mqtt://127.0.0.1:{broker.Port}";
        return MqttSession.ConnectAsync(new MqttOptions { Broker = new(_url) }, new("person"), cancellationToken: Stop);
    }

    // The agent keeps there what the topic config has set.
    private JoinedAgent Join()
    {
        Directory.CreateDirectory(_folder["state"]);
        File.WriteAllText(_folder["state/config.json"], Configuration);
        return new("bakery", _url, _folder["state"], _folder["data"], _log);
    }

    private async Task<string> ListAsync(params string[] more) =>
        (await Outcome.OfAsync(["live", "--list", "--format", "json", "--broker", _url, .. more])).Output;

    private async Task<string> DoctorAsync() => (await Outcome.OfAsync("doctor", "--broker", _url, "--state", _folder["other"])).Output;

    private Task UntilListedAsync(string text, Func<Task>? send = null, params string[] more) =>
        Eventually.HoldsAsync(
            async () =>
            {
                await (send?.Invoke() ?? Task.CompletedTask);
                return (await ListAsync(more)).Contains(text, StringComparison.Ordinal);
            },
            _log.ToString,
            text
        );
}
