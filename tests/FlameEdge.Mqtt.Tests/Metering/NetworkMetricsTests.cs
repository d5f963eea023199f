using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Metering;

/// <summary>What connections leave for monitoring.</summary>
[Trait("group", "broker")]
public sealed class NetworkMetricsTests
{
    [Fact]
    public async Task Connections_and_the_bytes_of_messages_are_measured()
    {
        var stop = TestContext.Current.CancellationToken;
        using var probe = new MetricsProbe();
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using (
            var session = await MqttSession.ConnectAsync(
                new MqttOptions { Broker = broker.Uri },
                new AgentId("metered"),
                cancellationToken: stop
            )
        )
        {
            await session.PublishAsync("a/topic", new byte[54_321], retain: false, stop);
        }

        var sent = probe.Read("flameedge.network.io", "network.io.direction", "transmit");
        Assert.Contains(sent, one => one is { Value: > 54_321 and < 54_400 } && one.Tags.Contains("flameedge.network.transport=broker"));
        Assert.NotEmpty(probe.Read("flameedge.connections", "flameedge.connection.outcome", "connected"));
    }
}
