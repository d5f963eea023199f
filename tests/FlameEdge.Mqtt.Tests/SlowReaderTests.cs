using System.Text;
using FlameEdge.Channels;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests;

[Trait("group", "broker")]
public sealed class SlowReaderTests
{
    private const int Sent = 1100;

    private static readonly FeedReader s_last = new("last", ["plant/last"], FeedKind.Readings);

    [Fact]
    public async Task Each_message_that_a_slow_reader_loses_is_counted_in_its_dataset()
    {
        var token = TestContext.Current.CancellationToken;
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using var session = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("edge-1"), cancellationToken: token);
        await using var sensors = SensorMessages.FeedOf(new() { Broker = broker.Uri }, "edge-1");
        var feed = new HeldFeed(sensors);
        await using var collector = new TelemetryCollector(feed, new MemoryStateStore(), TimeProvider.System, static _ => { });
        var settings = new TelemetrySettings
        {
            Name = "rows",
            Filter = "plant/x",
            Fields = ["x"],
            Window = new() { Samples = 2 },
        };
        await collector.ApplyAsync([settings], token);
        await session.PublishAsync("plant/x", """{"x":1}"""u8.ToArray(), retain: true, token);
        await feed.Held.Task.WaitAsync(token);

        // A message behind the others shows that they have all arrived.
        await using var last = sensors.WatchAsync(s_last, token).GetAsyncEnumerator(token);
        var arrived = last.MoveNextAsync().AsTask();

        // 1024 messages always fit the queue, and of this size no more do.
        var large = Encoding.UTF8.GetBytes("""{"x":2}""".PadRight(17 << 10));
        for (var message = 0; message < Sent; message++)
        {
            await session.PublishAsync("plant/x", large, retain: false, token);
        }

        await session.PublishAsync("plant/last", "1"u8.ToArray(), retain: true, token);
        await arrived;
        feed.Released.SetResult();

        var status = await Eventually.ValueAsync(async () => (await collector.StatusAsync(token))[0], static one => one.Messages > 1024);
        Assert.InRange(status.Dropped["too slow"], Sent - 1024, Sent - 1024 + 1); // The retained message may come twice.
    }

    private sealed class HeldFeed(IDatasetFeed inner) : IDatasetFeed
    {
        public TaskCompletionSource Held { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Plan(IReadOnlyList<FeedReader> readers) => inner.Plan([.. readers, s_last]);

        public IAsyncEnumerable<TopicMessage> WatchAsync(FeedReader reader, CancellationToken cancellationToken) =>
            inner
                .WatchAsync(reader, cancellationToken)
                .Select(
                    async (TopicMessage message, CancellationToken token) =>
                    {
                        Held.TrySetResult();
                        await Released.Task.WaitAsync(token);
                        return message;
                    }
                );
    }
}
