using System.Collections.Concurrent;
using FlameEdge.Testing;
using MQTTnet;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Tests.Embedded;

/// <summary>The embedded broker loses no message that is retained while a client subscribes.</summary>
public sealed class RetainedOrderTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("group", "broker")]
    public async Task A_subscriber_ends_with_the_message_that_was_retained_during_its_subscription()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var publisher = await ConnectAsync(broker);
        using var subscriber = await ConnectAsync(broker);
        var last = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        subscriber.ApplicationMessageReceivedAsync += received =>
            Task.FromResult(last[received.ApplicationMessage.Topic] = received.ApplicationMessage.ConvertPayloadToString());

        // Many filters and many retained messages make a subscription last.
        await Task.WhenAll(Enumerable.Range(0, 500).Select(at => RetainAsync(publisher, $"other/{at}", "any")));
        for (var round = 0; round < 30; round++)
        {
            var (topic, end) = ($"{round}/state", $"{round}/end");
            var filters = new MqttClientSubscribeOptionsBuilder().WithTopicFilter($"{round}/+", MqttQualityOfServiceLevel.AtLeastOnce);
            Enumerable.Range(0, 100).ToList().ForEach(at => filters.WithTopicFilter($"unused/{at}/+"));
            await RetainAsync(publisher, topic, "old");

            await Task.WhenAll(subscriber.SubscribeAsync(filters.Build(), Token), RetainAsync(publisher, topic, "new"));
            await subscriber.PingAsync(Token);
            await RetainAsync(publisher, end, "end");
            await Eventually.HoldsAsync(() => last.ContainsKey(end));

            Assert.Equal("new", last[topic]);
        }
    }

    private static async Task<IMqttClient> ConnectAsync(EmbeddedBroker broker)
    {
        var client = new MqttClientFactory().CreateMqttClient();
        await client.ConnectAsync(new MqttClientOptionsBuilder().WithTcpServer("127.0.0.1", broker.Port).Build(), Token);
        return client;
    }

    private static Task<MqttClientPublishResult> RetainAsync(IMqttClient client, string topic, string text) =>
        client.PublishStringAsync(topic, text, MqttQualityOfServiceLevel.AtLeastOnce, retain: true, Token);
}
