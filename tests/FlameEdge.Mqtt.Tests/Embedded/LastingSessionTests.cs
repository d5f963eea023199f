using System.Threading.Channels;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Tests.Embedded;

/// <summary>The embedded broker keeps a session for as long as its client has asked, and within its limits.</summary>
[Trait("group", "broker")]
public sealed class LastingSessionTests
{
    private const uint ExpirySeconds = 60;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(MqttProtocolVersion.V500, ExpirySeconds)]
    [InlineData(MqttProtocolVersion.V311, 24 * 3600)]
    public async Task An_expired_session_is_freed_although_its_client_never_returns(MqttProtocolVersion version, uint seconds)
    {
        var clock = new FakeTimeProvider();
        await using var broker = await EmbeddedBroker.StartAsync(new() { Time = clock });
        await LeaveSessionAsync(broker, version);
        using var sensor = await Client.ConnectAsync(broker, "sensor");
        await sensor.PublishAsync("plant/leak");

        clock.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.NotEqual(0, broker.QueuedBytes);

        clock.Advance(TimeSpan.FromSeconds(2));
        await sensor.PublishAsync("plant/leak");
        Assert.Equal(0, broker.QueuedBytes);
    }

    [Fact]
    public async Task The_queue_of_an_absent_client_is_bounded_in_bytes_and_each_drop_is_reported()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new() { QueueBytes = 350_000 });
        List<string> drops = [];
        broker.PacketDropped += (_, drop) => drops.Add(drop.Client);
        await LeaveSessionAsync(broker, MqttProtocolVersion.V500);
        using var camera = await Client.ConnectAsync(broker, "camera");
        for (var number = 0; number < 10; number++)
        {
            await camera.PublishAsync($"plant/{number}", bytes: 100_000);
        }

        using var reader = await Client.ConnectAsync(broker, "reader");

        Assert.Equal(Enumerable.Repeat("reader", 7), drops);
        Assert.Equal("plant/7", (await reader.NextAsync()).ApplicationMessage.Topic);
    }

    [Theory]
    [InlineData(MqttProtocolVersion.V500)]
    [InlineData(MqttProtocolVersion.V311)]
    public async Task A_connection_that_replaces_a_dead_one_gets_what_was_not_acknowledged_with_the_same_ids(MqttProtocolVersion version)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var sensor = await Client.ConnectAsync(broker, "sensor");
        using var former = await Client.ConnectAsync(broker, "reader", version);
        await former.Mqtt.SubscribeAsync("plant/#", MqttQualityOfServiceLevel.AtLeastOnce, Token);
        await Task.WhenAll(sensor.PublishAsync("plant/1"), sensor.PublishAsync("plant/2"), sensor.PublishAsync("plant/3"));
        MqttApplicationMessageReceivedEventArgs[] sent = [await former.NextAsync(), await former.NextAsync(), await former.NextAsync()];
        await sent[1].AcknowledgeAsync(Token);
        await former.Mqtt.PingAsync(Token);

        using var next = await Client.ConnectAsync(broker, "reader", version);
        MqttApplicationMessageReceivedEventArgs[] again = [await next.NextAsync(), await next.NextAsync()];

        Assert.True(next.Answer.IsSessionPresent);
        Assert.Equal(
            sent.Where(one => one != sent[1]).Select(static one => (one.ApplicationMessage.Topic, one.PacketIdentifier, true)),
            again.Select(static one => (one.ApplicationMessage.Topic, one.PacketIdentifier, one.ApplicationMessage.Dup))
        );
    }

    [Fact]
    public async Task Retained_and_new_messages_carry_the_identifiers_of_their_subscriptions()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var client = await Client.ConnectAsync(broker, "reader");
        await client.Mqtt.PublishStringAsync("plant/leak", "old", MqttQualityOfServiceLevel.AtLeastOnce, retain: true, Token);
        foreach (var (filter, id) in new[] { ("plant/#", 1u), ("+/leak", 2u) })
        {
            await client.Mqtt.SubscribeAsync(new() { TopicFilters = [new() { Topic = filter }], SubscriptionIdentifier = id }, Token);
            Assert.Equal([id], (await client.NextAsync()).ApplicationMessage.SubscriptionIdentifiers);
        }

        await client.PublishAsync("plant/leak");

        Assert.Equal([1u, 2u], (await client.NextAsync()).ApplicationMessage.SubscriptionIdentifiers.Order());
    }

    [Fact]
    public async Task The_packet_limit_is_announced_and_named_to_a_client_that_breaks_it()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new() { MaximumPacketBytes = 2_000 });
        using var client = await Client.ConnectAsync(broker, "camera");
        var ended = new TaskCompletionSource<MqttClientDisconnectReason>();
        client.Mqtt.DisconnectedAsync += end => Task.FromResult(ended.TrySetResult(end.Reason));

        await client.Mqtt.PublishBinaryAsync("plant/picture", new byte[2_001], cancellationToken: Token);

        Assert.Equal(2_000u, client.Answer.MaximumPacketSize);
        Assert.Equal(MqttClientDisconnectReason.PacketTooLarge, await ended.Task.WaitAsync(Token));
    }

    private static async Task LeaveSessionAsync(EmbeddedBroker broker, MqttProtocolVersion version)
    {
        using var reader = await Client.ConnectAsync(broker, "reader", version);
        await reader.Mqtt.SubscribeAsync("plant/#", MqttQualityOfServiceLevel.AtLeastOnce, Token);
        await reader.Mqtt.DisconnectAsync(cancellationToken: Token);
        await broker.WaitUntilUnusedAsync(TimeSpan.FromMinutes(1));
    }

    // It has a lasting session, and acknowledges nothing by itself.
    private sealed class Client : IDisposable
    {
        private readonly Channel<MqttApplicationMessageReceivedEventArgs> _received =
            Channel.CreateUnbounded<MqttApplicationMessageReceivedEventArgs>();

        public IMqttClient Mqtt { get; } = new MqttClientFactory().CreateMqttClient();

        public MqttClientConnectResult Answer { get; private set; } = new();

        public static async Task<Client> ConnectAsync(
            EmbeddedBroker broker,
            string name,
            MqttProtocolVersion version = MqttProtocolVersion.V500
        )
        {
            var client = new Client();
            client.Mqtt.ApplicationMessageReceivedAsync += received =>
            {
                received.AutoAcknowledge = false;
                return client._received.Writer.WriteAsync(received).AsTask();
            };
            var options = new MqttClientOptionsBuilder()
                .WithTcpServer("127.0.0.1", broker.Port)
                .WithClientId(name)
                .WithProtocolVersion(version)
                .WithNoKeepAlive()
                .WithCleanStart(false)
                .WithSessionExpiryInterval(version == MqttProtocolVersion.V500 ? ExpirySeconds : 0);
            client.Answer = await client.Mqtt.ConnectAsync(options.Build(), Token);
            return client;
        }

        public Task<MqttClientPublishResult> PublishAsync(string topic, int bytes = 1) =>
            Mqtt.PublishBinaryAsync(topic, new byte[bytes], MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: Token);

        public async Task<MqttApplicationMessageReceivedEventArgs> NextAsync()
        {
            await Eventually.HoldsAsync(() => _received.Reader.Count > 0);
            return await _received.Reader.ReadAsync(Token);
        }

        public void Dispose() => Mqtt.Dispose();
    }
}
