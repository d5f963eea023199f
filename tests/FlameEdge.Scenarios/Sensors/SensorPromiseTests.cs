using FlameEdge.Mqtt;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Sensors;

/// <summary>
/// At every broker, a leak with QoS 1 raises its alarm in spite of a cut or a restart, each reading arrives once in each dataset, and a
/// removed filter is unsubscribed. One story checks all that, because each start of a broker or an agent takes seconds.
/// </summary>
[Trait("group", "all")]
public sealed class SensorPromiseTests
{
    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task The_embedded_broker_keeps_the_promises(string protocol)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await PlayAsync(broker.Port, protocol, profile: null);
    }

    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task Mosquitto_keeps_the_promises(string protocol)
    {
        await using var broker = await Mosquitto.StartAsync();
        await PlayAsync(broker.Port, protocol, profile: null);
    }

    [Fact]
    public async Task NATS_keeps_the_promises()
    {
        await using var broker = await NatsServer.StartAsync();
        await PlayAsync(broker.Port, "auto", profile: null);
    }

    [Fact]
    public async Task RabbitMQ_keeps_the_promises()
    {
        await using var broker = await RabbitMq.StartAsync();
        await PlayAsync(broker.Port, "auto", Command.Repository("brokers", "rabbitmq", "profile.json"));
    }

    private static async Task PlayAsync(int port, string protocol, string? profile)
    {
        await using var site = await SensorSite.StartAsync(port, protocol, profile);
        await site.RequireEachReadingOnceAsync();

        site.Cut();
        await LeakAsync(site);
        site.Mend();
        await site.RequireEachLeakOnceAsync();

        await site.StopAgentAsync("TERM");
        await LeakAsync(site);
        site.RemoveRetiredDataset();
        await site.StartAgentAsync();
        await site.RequireEachLeakOnceAsync();
        await site.UntilUnsubscribedAsync();
        await site.RequireEachReadingOnceAsync();
    }

    private static async Task LeakAsync(SensorSite site)
    {
        await site.LeakAsync();
        await site.LeakAsync(isOver: true);
        await site.LeakAsync(isOver: true, isInCellar: true);
    }
}
