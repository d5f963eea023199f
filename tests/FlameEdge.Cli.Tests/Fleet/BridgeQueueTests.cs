using System.Collections.Concurrent;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using MQTTnet;
using MQTTnet.Protocol;
using static FlameEdge.Cli.Tests.Fleet.BridgedSite;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What waits at both ends of <c>brokers/mosquitto/bridge.conf</c> during a cut, as plain MQTT clients see it.</summary>
[Trait("group", "broker")]
public sealed class BridgeQueueTests
{
    private const string Alarm = "flameedge/live/gw-1/ovens/oven-1/alarm";
    private const string Command = "flameedge/live/gw-1/ovens/oven-1/command";
    private const string Configuration = "flameedge/fleet/gw-1/config";
    private const string Event = "flameedge/fleet/gw-1/event";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Messages_wait_through_a_restart_of_both_brokers_and_neither_models_nor_a_huge_message_delay_them()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "it stops mosquitto with a signal");
        await using var fleet = await StartFleetAsync();
        await using var site = await StartAsync(fleet);
        await SendAsync(fleet, Configuration, isRetained: true);
        await UntilRetainedAsync(site.Broker, Configuration);
        await SendAsync(site.Broker, Alarm, isRetained: true);
        await UntilRetainedAsync(fleet, Alarm);

        site.Line.Cut(staysDown: true);
        await SendAsync(fleet, "flameedge/data/presses/param/default/gw-2/gw-1/trainer");
        await SendAsync(fleet, Command);
        await SendAsync(site.Broker, "flameedge/data/presses/param/default/gw-1/gw-2/aggregator_0");
        await SendAsync(site.Broker, "flameedge/live/gw-1/ovens/oven-1/history", bytes: 1_100_000);
        await SendAsync(site.Broker, Event);
        await RestartAsync(fleet);
        await RestartAsync(site.Broker);
        ConcurrentQueue<MqttApplicationMessage> atFleet = [];
        ConcurrentQueue<MqttApplicationMessage> atSite = [];
        using var person = await ListenAsync(fleet, "flameedge/#", atFleet);
        using var agent = await ListenAsync(site.Broker, "flameedge/#", atSite);
        site.Line.Restore();

        await Eventually.HoldsAsync(() => TopicsOf(atFleet).Contains(Event) && TopicsOf(atSite).Contains(Command));
        Assert.Equal([Configuration, Event, Alarm], TopicsOf(atFleet));
        Assert.Equal(["flameedge/fleet/_bridge/alive", Configuration, Alarm, Command], TopicsOf(atSite));
    }

    [Fact]
    public async Task A_reading_with_qos_0_waits_for_an_absent_agent_at_both_brokers()
    {
        await using var fleet = await StartFleetAsync();
        await using var site = await StartAsync(fleet);
        foreach (var broker in new[] { fleet, site.Broker })
        {
            var lasting = OptionsOf(broker).WithClientId("gw-1_sensors").WithCleanStart(false).WithSessionExpiryInterval(3600).Build();
            using var agent = new MqttClientFactory().CreateMqttClient();
            ConcurrentQueue<MqttApplicationMessage> heard = [];
            Collect(agent, heard);
            await agent.ConnectAsync(lasting, Stop);
            await agent.SubscribeAsync("hall/#", MqttQualityOfServiceLevel.AtLeastOnce, Stop);
            await agent.DisconnectAsync(cancellationToken: Stop);

            using var sensor = await ConnectAsync(broker);
            await sensor.PublishStringAsync("hall/leak", "true", MqttQualityOfServiceLevel.AtMostOnce, cancellationToken: Stop);
            await sensor.PublishStringAsync("hall/last", "true", MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: Stop);
            await agent.ConnectAsync(lasting, Stop);

            await Eventually.HoldsAsync(() => TopicsOf(heard).Contains("hall/last"));
            Assert.Equal(["hall/last", "hall/leak"], TopicsOf(heard));
        }
    }

    private static List<string> TopicsOf(IEnumerable<MqttApplicationMessage> messages) =>
        [.. messages.Select(static message => message.Topic).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private static async Task RestartAsync(Mosquitto broker)
    {
        await StopAsync(broker);
        await broker.StartAgainAsync();
    }

    private static async Task UntilRetainedAsync(Mosquitto broker, string topic)
    {
        ConcurrentQueue<MqttApplicationMessage> heard = [];
        using var client = await ListenAsync(broker, topic, heard);
        await Eventually.HoldsAsync(async () =>
        {
            await client.SubscribeAsync(topic, cancellationToken: Stop);
            return heard.Any(static message => message.Retain);
        });
    }

    private static async Task SendAsync(Mosquitto broker, string topic, int bytes = 1, bool isRetained = false)
    {
        using var client = await ConnectAsync(broker);
        await client.PublishBinaryAsync(topic, new byte[bytes], MqttQualityOfServiceLevel.AtLeastOnce, isRetained, Stop);
    }

    internal static async Task<IMqttClient> ListenAsync(Mosquitto broker, string filter, ConcurrentQueue<MqttApplicationMessage> heard)
    {
        var client = await ConnectAsync(broker);
        Collect(client, heard);
        await client.SubscribeAsync(filter, cancellationToken: Stop);
        return client;
    }

    private static void Collect(IMqttClient client, ConcurrentQueue<MqttApplicationMessage> heard) =>
        client.ApplicationMessageReceivedAsync += arrived =>
        {
            heard.Enqueue(arrived.ApplicationMessage);
            return Task.CompletedTask;
        };

    private static MqttClientOptionsBuilder OptionsOf(Mosquitto broker) =>
        new MqttClientOptionsBuilder().WithTcpServer("127.0.0.1", broker.Port);

    private static async Task<IMqttClient> ConnectAsync(Mosquitto broker)
    {
        var client = new MqttClientFactory().CreateMqttClient();
        await client.ConnectAsync(OptionsOf(broker).Build(), Stop);
        return client;
    }
}
