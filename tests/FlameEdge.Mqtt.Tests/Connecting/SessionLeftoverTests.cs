using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>What stays of a client's session at a broker of MQTT 3.1.1, which may keep it for good.</summary>
[Trait("group", "broker")]
public sealed class SessionLeftoverTests
{
    private const string Id = "press-1";

    [Fact]
    public async Task An_agent_that_starts_drops_what_its_former_run_had_subscribed_to_and_keeps_its_session_over_a_reconnect()
    {
        await using var broker = await Mosquitto.StartAsync();
        Assert.False(await HasSessionAsync(broker));
        Assert.True(await HasSessionAsync(broker));

        await using (var session = await ConnectAsync(broker, static _ => { }))
        {
            await session.Control.RenewAsync(TestContext.Current.CancellationToken);
        }

        Assert.True(await HasSessionAsync(broker));
    }

    [Fact]
    public async Task A_tool_leaves_no_session_behind()
    {
        await using var broker = await Mosquitto.StartAsync();

        await using (
            var session = await ConnectAsync(broker, static options => (options.IsVisit, options.SessionExpiry) = (true, TimeSpan.Zero))
        )
        {
            await session.Control.RenewAsync(TestContext.Current.CancellationToken);
        }

        Assert.False(await HasSessionAsync(broker));
    }

    private static Task<MqttSession> ConnectAsync(Mosquitto broker, Action<MqttOptions> configure)
    {
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{broker.Port}"), Protocol = "3.1.1" };
        configure(options);
        return MqttSession.ConnectAsync(options, new AgentId(Id));
    }

    /// <summary>Whether the broker has a session of the agent; afterwards it has one.</summary>
    private static async Task<bool> HasSessionAsync(Mosquitto broker)
    {
        using var client = new MqttClientFactory().CreateMqttClient();
        var options = new MqttClientOptionsBuilder()
            .WithTcpServer("127.0.0.1", broker.Port)
            .WithProtocolVersion(MqttProtocolVersion.V311)
            .WithClientId(Id)
            .WithCleanSession(false)
            .Build();
        var answer = await client.ConnectAsync(options, TestContext.Current.CancellationToken);
        await client.DisconnectAsync(new MqttClientDisconnectOptions(), TestContext.Current.CancellationToken);
        return answer.IsSessionPresent;
    }
}
