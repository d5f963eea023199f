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
    [Fact]
    public Task Each_broker_keeps_the_promises() =>
        SideBySide.PlayAsync(
            ("embedded, MQTT 5", static () => AtEmbeddedAsync("5")),
            ("embedded, MQTT 3.1.1", static () => AtEmbeddedAsync("3.1.1")),
            ("mosquitto, MQTT 5", static () => AtAsync(Mosquitto.StartAsync(), "5")),
            ("mosquitto, MQTT 3.1.1", static () => AtAsync(Mosquitto.StartAsync(), "3.1.1")),
            ("NATS", static () => AtAsync(NatsServer.StartAsync(), "auto")),
            ("RabbitMQ", static () => AtAsync(RabbitMq.StartAsync(), "auto", Command.Repository("brokers", "rabbitmq", "profile.json")))
        );

    private static async Task AtEmbeddedAsync(string protocol)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await PlayAsync(broker.Port, protocol, profile: null);
    }

    private static async Task AtAsync<T>(Task<T> starting, string protocol, string? profile = null)
        where T : BrokerProcess
    {
        await using var broker = await starting;
        await PlayAsync(broker.Port, protocol, profile);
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
