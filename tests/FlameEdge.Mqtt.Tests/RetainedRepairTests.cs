using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt.Tests.Security;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Waiting;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests;

[Trait("group", "broker")]
public sealed class RetainedRepairTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task After_a_reconnect_a_session_repeats_only_the_deletions_of_its_own_messages()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var line = new LineProxy(() => broker.Port);
        await using var agent = await ConnectAsync(line.Port, "gw-1");
        await agent.Live.ClearAsync(new(agent.Agent, "pumps", "pump-1", LiveKind.Alarm), Token);
        await agent.Bulletin.ClearAsync(BulletinTopic.OfFleet(new("gw-2"), BulletinKind.Birth), Token);
        await using var reader = await AccessBench.ConnectAsync(OptionsOf(broker.Port), "reader", MqttProtocolVersion.V500);
        await reader.SubscribeAsync("flameedge/#");

        line.End();

        await Eventually.HoldsAsync(() => reader.Received.Contains(("flameedge/live/gw-1/pumps/pump-1/alarm", string.Empty)));
        Assert.DoesNotContain(("flameedge/fleet/gw-2/birth", string.Empty), reader.Received);
    }

    [Fact]
    public async Task A_request_uses_only_its_own_topic_and_an_unchanged_answer_is_news()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var agent = await ConnectAsync(broker.Port, "gw-1");
        await using var controller = await ConnectAsync(broker.Port, "controller");
        await using var reader = await AccessBench.ConnectAsync(OptionsOf(broker.Port), "reader", MqttProtocolVersion.V500);
        await reader.SubscribeAsync("flameedge/#");
        await using var tasks = new TaskGroup(static _ => { }, Token);
        tasks.Add(token => agent.Board.WatchRequestsAsync(agent.Board.RepeatAlive, token));
        var signs = 0;
        tasks.Add(async token =>
        {
            await foreach (var _ in controller.Bulletin.WatchAsync(BulletinTopic.OfFleet(agent.Agent, BulletinKind.Alive), token))
            {
                Interlocked.Increment(ref signs);
            }
        });

        // The repeated reads of a new subscription can bring three signs without the agent.
        await Eventually.HoldsAsync(async () => await controller.Board.AskAgentsAsync([agent.Agent], Token) is null && signs > 3);

        await Eventually.HoldsAsync(() => reader.Received.Contains(("flameedge/live/gw-1/repeat", """{"ask":"repeat"}""")));
        Assert.DoesNotContain(reader.Received, static message => message is (not "flameedge/live/gw-1/repeat", """{"ask":"repeat"}"""));
    }

    [Fact]
    public async Task A_refusal_on_the_topic_of_an_agent_meets_a_connection_of_its_own()
    {
        const byte notAuthorized = 0x87;
        await using var broker = await Mosquitto.StartAsync();
        await using var line = new LineProxy(() => broker.Port);
        await using var controller = await ConnectAsync(line.Port, "controller");
        var connects = line.Connects;
        line.Answer(PacketType.PubAck, notAuthorized);

        var fault = await controller.Board.AskAgentsAsync([new("gw-1")], Token);

        Assert.Contains("live/gw-1/repeat", fault, StringComparison.Ordinal);
        Assert.Equal(connects + 1, line.Connects);
        Assert.Null(controller.LastLoss);
    }

    private static MqttOptions OptionsOf(int port) => new() { Broker = new($"mqtt://127.0.0.1:{port}"), ConnectTimeout = Seat.Bound };

    private static Task<MqttSession> ConnectAsync(int port, string name) =>
        MqttSession.ConnectAsync(OptionsOf(port), new(name), cancellationToken: Token);
}
