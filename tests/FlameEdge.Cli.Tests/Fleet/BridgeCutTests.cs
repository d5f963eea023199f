using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using static FlameEdge.Cli.Tests.Fleet.BridgedSite;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What people and an agent send while the line of <c>brokers/mosquitto/bridge.conf</c> is cut arrives afterwards.</summary>
[Trait("group", "broker")]
public sealed class BridgeCutTests : IDisposable
{
    private const string Ovens = "flameedge/live/gw-1/ovens";

    // By default, mosquitto keeps 1000 messages for a client.
    private const int ManyMessages = 1500;

    private const string Configuration = """
        { "telemetry": [{ "name": "ovens", "filter": "hall/+", "deviceLevel": 1, "fields": ["heat"], "window": { "samples": 1 },
                          "features": ["mean"], "classes": ["good", "burnt"] }],
          "monitors": [{ "dataset": "ovens", "silentAfter": "1h", "limits": [{ "field": "heat", "above": 300 }] }] }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task A_command_and_an_answer_that_are_sent_during_a_cut_take_effect()
    {
        await using var fleet = await StartFleetAsync();
        await using var site = await StartAsync(fleet);
        await using var sensors = await VisitAsync(site.Broker);
        await using var person = await VisitAsync(fleet);
        await using var agent = Join(site);
        await UntilAsync(person, $"{Ovens}/oven-1/state", "oven-1", () => SendAsync(sensors, "hall/oven-1", """{"heat":220}"""));
        await UntilAsync(person, $"{Ovens}/oven-2/state", "oven-2", () => SendAsync(sensors, "hall/oven-2", """{"heat":220}"""));

        site.Line.Cut(staysDown: true);
        await SendAsync(person, $"{Ovens}/oven-1/command", "pause 8h");
        await SendAsync(person, $"{Ovens}/oven-2/answer", "burnt");
        site.Line.Restore();

        await UntilAsync(person, $"{Ovens}/oven-1/state", "\"paused\":\"");
        await UntilAsync(person, $"{Ovens}/oven-2/state", "\"class\":\"burnt\"");
    }

    [Fact]
    public async Task A_command_that_has_waited_arrives_with_the_length_of_the_cut()
    {
        await using var fleet = await StartFleetAsync();
        await using var site = await StartAsync(fleet);
        await using var local = await VisitAsync(site.Broker);
        await using var person = await VisitAsync(fleet);
        var time = new SkippingClock();
        var options = new MqttOptions { Broker = new(UrlOf(site.Broker)), PostsState = true };
        await using var agent = await MqttSession.ConnectAsync(options, new("gw-1"), time: time, cancellationToken: Stop);
        await using var commands = agent.Live.WatchAsync(agent.Agent, [LiveKind.Command], Stop).GetAsyncEnumerator(Stop);
        await Eventually.RepeatAsync(() => SendAsync(person, $"{Ovens}/oven-1/command", "test"), until: WaitOfAsync(commands, "test"));

        site.Line.Cut(staysDown: true);
        await UntilAsync(local, "flameedge/fleet/_bridge/alive", "0");
        await Eventually.RepeatAsync(() => SendAsync(local, $"{Ovens}/oven-1/command", "resume"), until: WaitOfAsync(commands, "resume"));
        await SendAsync(person, $"{Ovens}/oven-1/command", "pause 8h");
        time.Skip(TimeSpan.FromHours(5));
        site.Line.Restore();

        Assert.InRange((await WaitOfAsync(commands, "pause 8h").WaitAsync(Eventually.Limit, Stop)).TotalHours, 5, 6);
    }

    [Fact]
    public async Task That_holds_for_a_cut_of_the_agents_own_connection()
    {
        await using var fleet = await StartFleetAsync();
        await using var line = new TcpProxy(() => fleet.Port);
        await using var person = await VisitAsync(fleet);
        var time = new SkippingClock();
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{line.Port}"), PostsState = true };
        await using var agent = await MqttSession.ConnectAsync(options, new("gw-1"), time: time, cancellationToken: Stop);
        await using var commands = agent.Live.WatchAsync(agent.Agent, [LiveKind.Command], Stop).GetAsyncEnumerator(Stop);
        await Eventually.RepeatAsync(() => SendAsync(person, $"{Ovens}/oven-1/command", "test"), until: WaitOfAsync(commands, "test"));

        line.Cut(staysDown: true);
        await Eventually.HoldsAsync(() => !agent.Control.IsConnected);
        await SendAsync(person, $"{Ovens}/oven-1/command", "pause 1h");
        time.Skip(TimeSpan.FromMinutes(40));
        line.Restore();

        Assert.InRange((await WaitOfAsync(commands, "pause 1h").WaitAsync(Eventually.Limit, Stop)).TotalMinutes, 40, 50);
    }

    [Fact]
    public async Task A_command_arrives_with_the_length_of_a_cut_during_which_the_agent_has_restarted()
    {
        await using var fleet = await StartFleetAsync();
        await using var line = new TcpProxy(() => fleet.Port);
        await using var person = await VisitAsync(fleet);
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{line.Port}"),
            PostsState = true,
            RequestFolder = _folder["requests"],
        };
        await using (var first = await MqttSession.ConnectAsync(options, new("gw-1"), cancellationToken: Stop))
        {
            await using var heard = first.Live.WatchAsync(first.Agent, [LiveKind.Command], Stop).GetAsyncEnumerator(Stop);
            await Eventually.RepeatAsync(() => SendAsync(person, $"{Ovens}/oven-1/command", "test"), until: WaitOfAsync(heard, "test"));
            line.Cut(staysDown: true);
            await Eventually.HoldsAsync(() => first.Control.LastLoss is not null);
        }

        await SendAsync(person, $"{Ovens}/oven-1/command", "pause 1h");
        line.Restore();
        var later = new ShiftedClock { Ahead = TimeSpan.FromMinutes(40) };
        await using var agent = await MqttSession.ConnectAsync(options, new("gw-1"), time: later, cancellationToken: Stop);
        await using var commands = agent.Live.WatchAsync(agent.Agent, [LiveKind.Command], Stop).GetAsyncEnumerator(Stop);

        Assert.InRange((await WaitOfAsync(commands, "pause 1h").WaitAsync(Eventually.Limit, Stop)).TotalMinutes, 40, 50);
    }

    [Fact]
    public async Task An_alarm_that_begins_late_in_a_cut_reaches_the_fleet()
    {
        await using var fleet = await StartFleetAsync();
        await using var site = await StartAsync(fleet);
        await using var sensors = await VisitAsync(site.Broker);
        await using var person = await VisitAsync(fleet);
        await using var agent = Join(site);
        await UntilAsync(person, $"{Ovens}/oven-1/state", "oven-1", () => SendAsync(sensors, "hall/oven-1", """{"heat":220}"""));

        site.Line.Cut(staysDown: true);
        var others = Enumerable.Range(0, ManyMessages).Select(static number => $"{Ovens}/other-{number}/state");
        await Task.WhenAll(others.Select(topic => sensors.PublishAsync(topic, "{}"u8.ToArray(), retain: true, Stop)));
        await UntilAsync(sensors, $"{Ovens}/oven-1/alarm", "heat", () => SendAsync(sensors, "hall/oven-1", """{"heat":400}"""));
        site.Line.Restore();

        await UntilAsync(person, $"{Ovens}/oven-1/alarm", "heat");
    }

    private static async Task<TimeSpan> WaitOfAsync(IAsyncEnumerator<LiveMessage> commands, string command)
    {
        do
        {
            Assert.True(await commands.MoveNextAsync());
        } while (Encoding.UTF8.GetString(commands.Current.Payload.Span) != command);

        return commands.Current.LongestWait;
    }

    private static Task SendAsync(MqttSession client, string topic, string text) =>
        client.PublishAsync(topic, Encoding.UTF8.GetBytes(text), retain: false, Stop);

    private static Task UntilAsync(MqttSession client, string topic, string text, Func<Task>? send = null) =>
        Eventually.RepeatAsync(
            send ?? (static () => Task.CompletedTask),
            client
                .Own.WatchAsync([topic], Stop)
                .FirstAsync(message => Encoding.UTF8.GetString(message.Payload.Span).Contains(text, StringComparison.Ordinal), Stop)
                .AsTask(),
            $"{text} on {topic}"
        );

    private JoinedAgent Join(BridgedSite site)
    {
        File.WriteAllText(_folder["agent.json"], Configuration);
        return new("gw-1", UrlOf(site.Broker), _folder["state"], _folder["data"], _log, "--config", _folder["agent.json"]);
    }
}
