using System.Collections.Concurrent;
using FlameEdge.Testing;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Tests.Embedded;

/// <summary>The embedded broker finds the receivers of each message.</summary>
[Trait("group", "broker")]
public sealed class RoutingTests
{
    private const string Last = "last";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_client_gets_each_matching_message_once_and_in_order()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var worker = await Reader.ConnectAsync(broker, "worker", isClean: true, "data/+/t_1", "data/+/t", "data/a/t_1");
        using var watcher = await Reader.ConnectAsync(broker, "watcher", isClean: true, "data/b/#", "data/c/+", "other");
        await worker.Client.UnsubscribeAsync("data/a/t_1", Token);
        await watcher.Client.UnsubscribeAsync("data/c/+", Token);

        await PublishAsync(broker, "data/a/t_1", "data/a/t_10", "data/b/t", "other", "data/c/t_1", "data/b/x/t_1");

        Assert.Equal(["data/a/t_1", "data/b/t", "data/c/t_1"], await worker.AllAsync());
        Assert.Equal(["data/b/t", "other", "data/b/x/t_1"], await watcher.AllAsync());
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task Subscriptions_outlast_a_connection_unless_the_next_one_is_clean(bool isClean, int messages)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var former = await Reader.ConnectAsync(broker, "worker", isClean: false, "data/+/t");
        using var next = await Reader.ConnectAsync(broker, "worker", isClean);

        await PublishAsync(broker, "data/a/t");

        Assert.Equal(messages, (await next.AllAsync()).Length);
        Assert.Equal(messages + 1, broker.Traffic.Delivered);
    }

    private static async Task PublishAsync(EmbeddedBroker broker, params string[] topics)
    {
        using var sender = await Reader.ConnectAsync(broker, "sender", isClean: true);
        await sender.Client.UnsubscribeAsync(Last, Token);
        foreach (var topic in topics.Append(Last))
        {
            var sent = await sender.Client.PublishStringAsync(topic, "1", MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: Token);
            Assert.True(sent.IsSuccess, $"{sent.ReasonCode}");
        }
    }

    private sealed class Reader : IDisposable
    {
        private readonly ConcurrentQueue<string> _topics = new();

        public IMqttClient Client { get; } = new MqttClientFactory().CreateMqttClient();

        public static async Task<Reader> ConnectAsync(EmbeddedBroker broker, string name, bool isClean, params string[] filters)
        {
            var reader = new Reader();
            reader.Client.ApplicationMessageReceivedAsync += received =>
            {
                reader._topics.Enqueue(received.ApplicationMessage.Topic);
                return Task.CompletedTask;
            };
            var options = new MqttClientOptionsBuilder()
                .WithTcpServer("127.0.0.1", broker.Port)
                .WithClientId(name)
                .WithProtocolVersion(MqttProtocolVersion.V500)
                .WithCleanStart(isClean)
                .WithSessionExpiryInterval(3600);
            await reader.Client.ConnectAsync(options.Build(), Token);
            foreach (var filter in filters.Append(Last))
            {
                await reader.Client.SubscribeAsync(filter, MqttQualityOfServiceLevel.AtLeastOnce, Token);
            }

            return reader;
        }

        public async Task<string[]> AllAsync()
        {
            await Eventually.HoldsAsync(() => _topics.Contains(Last));
            return [.. _topics.SkipLast(1)];
        }

        public void Dispose() => Client.Dispose();
    }
}
