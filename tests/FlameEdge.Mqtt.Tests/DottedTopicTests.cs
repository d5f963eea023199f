using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Topics with a dot at RabbitMQ, which delivers a slash for it.</summary>
[Trait("group", "all")]
[Collection(nameof(SharedRabbitMq))]
public sealed class DottedTopicTests(SharedRabbitMq rabbit)
{
    [Theory]
    [InlineData("spBv1.0/dairy/#", "spBv1.0/dairy/NDATA/plc")]
    [InlineData("#", "spBv1.0/dairy/NDATA/plc")]
    [InlineData("spBv1.0/hall.2/#", "spBv1.0/hall.2/NDATA/plc")]
    [InlineData("meters/+/10.0.0.7/#", "meters/east/10.0.0.7/a/b")]
    public async Task A_reader_gets_the_topic_that_was_sent(string filter, string topic)
    {
        var token = TestContext.Current.CancellationToken;
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{rabbit.Node?.Port}") };
        await using var listener = await TopicListener.ConnectAsync(options, "dots", TimeProvider.System, token);
        var first = listener.Others.WatchAsync([filter], token).FirstAsync(static one => one.Payload.Span is [7], token).AsTask();

        await Eventually.RepeatAsync(() => listener.Commands.SendAsync(topic, new byte[] { 7 }, token), first);

        Assert.Equal(topic, (await first).Topic);
    }
}
