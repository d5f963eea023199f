using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Answers and commands for an agent that restarts, and what it finds of its own at the broker.</summary>
[Trait("group", "broker")]
public sealed class AwayRequestTests
{
    private static readonly AgentId s_agent = new("bakery");
    private static readonly LiveTopic s_commands = new(s_agent, "ovens", "oven-1", LiveKind.Command);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task They_arrive_in_order_when_the_monitors_listen_again(string protocol)
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var person = await MqttSession.ConnectAsync(OptionsOf(broker), new("person"), cancellationToken: Stop);
        await using (var first = await JoinAsync(broker, protocol))
        {
            var heard = first.Live.WatchAsync(s_agent, [LiveKind.Command, LiveKind.Answer], Stop).FirstAsync(Stop).AsTask();
            await Eventually.RepeatAsync(() => person.Live.PostAsync(s_commands, "test"u8.ToArray(), Stop), until: heard);
        }

        await person.Live.PostAsync(s_commands, "pause 1h"u8.ToArray(), Stop);
        await person.Live.PostAsync(s_commands with { Kind = LiveKind.Answer }, "usual"u8.ToArray(), Stop);
        await using var second = await JoinAsync(broker, protocol);

        using var limit = new CancellationTokenSource(Eventually.Limit);
        var late = await second
            .Live.WatchAsync(s_agent, [LiveKind.Command, LiveKind.Answer], limit.Token)
            .Select(static message => (Text: Encoding.UTF8.GetString(message.Payload.Span), message.IsLate))
            .Where(static message => message.Text != "test")
            .Take(2)
            .ToListAsync(limit.Token);
        Assert.Equal([("pause 1h", true), ("usual", true)], late);
    }

    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task A_request_comes_again_at_each_start_until_it_is_confirmed(string protocol)
    {
        await using var broker = await Mosquitto.StartAsync();
        using var folder = new TemporaryFolder();
        await using var person = await MqttSession.ConnectAsync(OptionsOf(broker), new("person"), cancellationToken: Stop);
        await using (var first = await JoinAsync(broker, protocol, folder.Path))
        {
            await first.Control.SubscribeAsync([first.Live.TextOf(s_commands)], Stop);
        }

        await person.Live.PostAsync(s_commands, "pause 1h"u8.ToArray(), Stop);
        await person.Live.PostAsync(s_commands, "resume"u8.ToArray(), Stop);
        await using (var second = await JoinAsync(broker, protocol, folder.Path))
        {
            // No monitor listens. A kill could come now.
            await Eventually.HoldsAsync(() => Directory.GetFiles(folder.Path).Length == 2);
        }

        // Another broker cannot send them again.
        await using var other = await Mosquitto.StartAsync();
        foreach (var expected in new[] { "pause 1h", "resume" })
        {
            await using var next = await JoinAsync(other, protocol, folder.Path);
            using var limit = new CancellationTokenSource(Eventually.Limit);
            var request = await next.Live.WatchAsync(s_agent, [LiveKind.Command], limit.Token).FirstAsync(limit.Token);
            Assert.Equal((s_commands, expected, true), (request.Topic, Encoding.UTF8.GetString(request.Payload.Span), request.IsLate));
            request.Confirm?.Invoke();
        }

        Assert.Empty(Directory.GetFiles(folder.Path));
    }

    [Fact]
    public void At_most_a_thousand_are_stored_in_their_order_and_a_cut_file_costs_only_its_own()
    {
        using var log = new TestLog();
        using var folder = new TemporaryFolder();
        var stored = new StoredRequests(folder.Path, TimeProvider.System, log.CreateLogger("stored"));
        for (var number = 1; number <= 1100; number++)
        {
            stored.Add(new(s_commands with { Kind = LiveKind.Answer }, BitConverter.GetBytes(number)));
        }

        File.WriteAllText(folder["1"], """{"dataset":"ov""");
        var loaded = new StoredRequests(folder.Path, TimeProvider.System, log.CreateLogger("stored")).Load(s_agent);

        Assert.Equal(Enumerable.Range(2, 999), loaded.Select(static request => BitConverter.ToInt32(request.Payload.Span)));
        Assert.Equal(LiveKind.Answer, loaded[0].Topic.Kind);
        Assert.Contains("cannot be read", Assert.Single(log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_that_cannot_be_stored_is_passed_on_and_the_log_reports_it_once()
    {
        using var log = new TestLog();
        using var folder = new TemporaryFolder();
        var stored = new StoredRequests(folder["missing"], TimeProvider.System, log.CreateLogger("stored"));

        Assert.Equal(s_commands, stored.Add(new(s_commands, "test"u8.ToArray())).Topic);
        stored.Add(new(s_commands, "test"u8.ToArray()));

        Assert.Contains("cannot be stored", Assert.Single(log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void At_most_a_thousand_wait_and_the_log_reports_the_others_once()
    {
        using var log = new TestLog();
        var held = new HeldRequests(log.CreateLogger("held"));

        for (var number = 0; number < 1200; number++)
        {
            held.Add(new(s_commands, new byte[5000]));
        }

        Assert.Equal(1000 * 2048, held.Take([LiveKind.Command]).Sum(static request => request.Payload.Length));
        Assert.Single(log.Warnings);
    }

    [Fact]
    public async Task An_agent_finds_its_own_retained_messages_and_not_those_of_a_namesake_in_another_fleet()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var agent = await JoinAsync(broker, "5");
        await RetainAsync("flameedge/live/bakery/ovens/oven-1/alarm", "{}");
        await RetainAsync("flameedge/live/mill/ovens/oven-2/alarm", "{}");
        await RetainAsync("home/found/device/bakery/ovens_oven-3/config", """{"avty_t":"flameedge/fleet/bakery/alive"}""");
        await RetainAsync("home/found/device/bakery/ovens_oven-4/config", """{"avty_t":"my-flameedge/fleet/bakery/alive"}""");

        // A busy broker may answer after the reading has ended.
        var found = new HashSet<string>(StringComparer.Ordinal);
        await Eventually.HoldsAsync(async () =>
        {
            var retained = await RetainedLive.FindAsync(agent, ["home/found"], Stop);
            found.UnionWith(retained.Select(message => agent.Live.TextOf(message.Topic)));
            return found.Count >= 2;
        });

        Assert.Equal(
            ["flameedge/live/bakery/ovens/oven-1/alarm", "home/found/device/bakery/ovens_oven-3/config"],
            found.Order(StringComparer.Ordinal)
        );

        Task RetainAsync(string topic, string json) => agent.PublishAsync(topic, Encoding.UTF8.GetBytes(json), retain: true, Stop);
    }

    [Theory]
    [InlineData("lost", "own last will")]
    [InlineData("online", "Another program")]
    public async Task The_log_tells_a_last_will_from_another_program(string state, string logged)
    {
        await using var broker = await Mosquitto.StartAsync();
        using var log = new TestLog();
        await using var agent = await MqttSession.ConnectAsync(OptionsOf(broker), s_agent, loggers: log, cancellationToken: Stop);
        var sign = $$"""{"session":"{{(state == "lost" ? agent.SessionId : "other")}}","connection":1,"state":"{{state}}"}""";

        await agent.PublishAsync("flameedge/fleet/bakery/alive", Encoding.UTF8.GetBytes(sign), retain: true, Stop);

        await log.UntilAsync(line => line.Contains(logged, StringComparison.Ordinal));
        Assert.Single(log.Lines, static line => line.Contains("flameedge/fleet/bakery/alive", StringComparison.Ordinal));
    }

    private static MqttOptions OptionsOf(Mosquitto broker) => new() { Broker = new($"mqtt://127.0.0.1:{broker.Port}") };

    private static Task<MqttSession> JoinAsync(Mosquitto broker, string protocol, string? folder = null)
    {
        var options = OptionsOf(broker);
        options.RequestFolder = folder;
        options.Protocol = protocol;
        options.PostsState = true;
        return MqttSession.ConnectAsync(options, s_agent, cancellationToken: Stop);
    }
}
