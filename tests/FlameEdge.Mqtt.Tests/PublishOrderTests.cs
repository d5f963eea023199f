using System.Globalization;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A monitor publishes many classes of one camera at once, and a sorter takes them one after the other.</summary>
[Trait("group", "broker")]
public sealed class PublishOrderTests
{
    private static readonly LiveTopic s_classes = new(new("line"), "cameras", "belt", LiveKind.Class);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task More_messages_than_the_broker_takes_at_once_keep_their_order()
    {
        await using var broker = await Mosquitto.StartAsync();
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{broker.Port}") };
        await using var agent = await MqttSession.ConnectAsync(options, s_classes.Agent, cancellationToken: Stop);
        await using var sorter = await MqttSession.ConnectAsync(options, new("sorter"), cancellationToken: Stop);
        using var limit = new CancellationTokenSource(Eventually.Limit);
        await using var heard = sorter.Live.WatchAsync(s_classes.Agent, [LiveKind.Class], limit.Token).GetAsyncEnumerator(limit.Token);
        await Eventually.RepeatAsync(() => PostAsync(agent, 0), until: heard.MoveNextAsync().AsTask());

        foreach (var sent in Enumerable.Range(1, 2000).Chunk(100))
        {
            await Task.WhenAll(sent.Select(number => PostAsync(agent, number)));

            List<int> received = [];
            while (received.Count < sent.Length && await heard.MoveNextAsync())
            {
                if (int.Parse(heard.Current.Payload.Span, CultureInfo.InvariantCulture) is > 0 and var number)
                {
                    received.Add(number);
                }
            }

            Assert.Equal(sent, received);
        }
    }

    private static Task PostAsync(MqttSession agent, int number) =>
        agent.Live.PostAsync(s_classes, Encoding.UTF8.GetBytes($"{number}"), Stop);
}
