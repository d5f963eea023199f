using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Mqtt.Tests.Sensors;

/// <summary>The datasets of an agent at mosquitto, which sends a copy for each subscription.</summary>
[Trait("group", "broker")]
public sealed class SensorFeedTests : IAsyncLifetime
{
    private const string Ready = "ready";
    private static readonly string[] s_levels = ["a", "b", "+"];
    private static readonly string[] s_topics = ["p/a/a", "p/a/b", "p/b/a", "p/b/b"];

    private readonly TemporaryFolder _folder = new();
    private Mosquitto? _broker;
    private LineProxy? _line;
    private MqttSession? _sensor;

    private static CancellationToken Never => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _broker = await Mosquitto.StartAsync();
        _line = new LineProxy(() => _broker.Port);
        _sensor = await MqttSession.ConnectAsync(new() { Broker = new($"mqtt://127.0.0.1:{_broker.Port}") }, new("sensor"));
    }

    public async ValueTask DisposeAsync()
    {
        await (_sensor?.DisposeAsync() ?? default);
        await (_line?.DisposeAsync() ?? default);
        await (_broker?.DisposeAsync() ?? default);
        _folder.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Whatever_the_filters_are_each_dataset_gets_each_of_its_readings_once(int seed)
    {
        var random = new Random(seed);
        var readers = Enumerable.Range(0, 5).Select(at => Dataset($"d{at}", [.. Enumerable.Range(0, 2).Select(_ => Filter())])).ToArray();
        await using var gateway = Start(readers);
        await SubscribedAsync(gateway, s_topics);

        foreach (var text in (string[])["same", "same", "end"])
        {
            await Task.WhenAll(s_topics.Select(topic => SendAsync(topic, text)));
        }

        foreach (var reader in readers)
        {
            var own = s_topics.Where(topic => reader.Filters.Any(filter => TopicFilter.Matches(filter, topic))).ToList();
            await Eventually.HoldsAsync(() => gateway.Of(reader.Name, "end").Count >= own.Count);
            Assert.Equal(own.Concat(own).Order(), gateway.Of(reader.Name, "same").Select(static one => one.Topic).Order());
        }

        string Filter() => $"p/{s_levels[random.Next(3)]}/{s_levels[random.Next(3)]}";
    }

    [Fact]
    public async Task After_a_restart_readings_come_as_a_backlog_and_bursts_do_not()
    {
        FeedReader[] readers = [Dataset("leaks", "p/a/+"), Dataset("waves", "p/b/+") with { Kind = FeedKind.Bursts }];
        await using (var first = Start(readers))
        {
            await SubscribedAsync(first, "p/a/a", "p/b/a");
        }

        await SendAsync("p/a/a", "away");
        await SendAsync("p/b/a", "away");
        await using var second = Start(readers);
        await SubscribedAsync(second, "p/a/a", "p/b/a");

        Assert.True(Assert.Single(second.Of("leaks", "away")).IsBacklog);
        Assert.Empty(second.Of("waves", "away"));
        await UntilLiveAsync(second, "leaks", "p/a/a");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_filter_that_was_removed_during_a_stop_brings_no_copies(bool isFileLost)
    {
        await using (var first = Start(Dataset("one", "p/a/a")))
        {
            await SubscribedAsync(first, "p/a/a");
        }

        if (isFileLost)
        {
            File.Delete(_folder["sessions.json"]);
        }

        await SendAsync("p/a/a", "away");
        await using var second = Start(Dataset("all", "p/+/+"));
        await UntilLiveAsync(second, "all", "p/b/b");
        await SendAsync("p/a/a", "once");
        await SendAsync("p/a/a", "end");

        await Eventually.HoldsAsync(() => second.Of("all", "end").Count > 0);
        Assert.Single(second.Of("all", "away"));
        Assert.Single(second.Of("all", "once"));
    }

    [Fact]
    public async Task A_changed_filter_misses_nothing_before_its_dataset_reads_again()
    {
        await using var gateway = Start(Dataset("leaks", "p/a/+"));
        await SubscribedAsync(gateway, "p/a/a");
        var changed = Dataset("leaks", "p/+/+");
        await gateway.StopReadingAsync();

        gateway.Feed.Plan([changed]);
        await Eventually.HoldsAsync(() => _line!.Count(PacketType.UnsubAck) > 0);
        await SendAsync("p/a/a", "between");

        var messages = gateway.Feed.WatchAsync(changed, Never);
        await messages
            .FirstAsync(static one => one.Payload.Span.SequenceEqual("between"u8), Never)
            .AsTask()
            .WaitAsync(Eventually.Limit, Never);
    }

    [Fact]
    public async Task A_reading_whose_acknowledgement_a_cut_has_prevented_counts_once()
    {
        await using var gateway = Start(Dataset("leaks", "p/a/a"));
        await SubscribedAsync(gateway, "p/a/a");
        await SendAsync("p/a/a", Gateway.Held);
        await SendAsync("p/a/a", "after");
        await Eventually.HoldsAsync(() => gateway.Of("leaks", "after").Count > 0);

        _line!.End();
        await SendAsync("p/a/a", "end");

        await Eventually.HoldsAsync(() => gateway.Of("leaks", "end").Count > 0);
        Assert.Single(gateway.Of("leaks", Gateway.Held));
        Assert.Single(gateway.Of("leaks", "after"));
    }

    private static FeedReader Dataset(string name, params string[] filters) => new(name, filters, FeedKind.Readings);

    private Task SendAsync(string topic, string text) => _sensor!.PublishAsync(topic, Encoding.UTF8.GetBytes(text), retain: false, Never);

    private Task UntilLiveAsync(Gateway gateway, string dataset, string topic) =>
        Eventually.RepeatAsync(
            () => SendAsync(topic, "live"),
            Eventually.HoldsAsync(() => gateway.Of(dataset, "live").Count(static one => !one.IsBacklog) > 1)
        );

    private Task SubscribedAsync(Gateway gateway, params string[] topics)
    {
        var wanted = (
            from reader in gateway.Readers
            from topic in topics
            where reader.Filters.Any(filter => TopicFilter.Matches(filter, topic))
            select (reader.Name, Topic: topic)
        ).ToList();
        var text = $"{Ready} {gateway.GetHashCode()}";
        return Eventually.RepeatAsync(
            () => Task.WhenAll(topics.Select(topic => SendAsync(topic, text))),
            Eventually.HoldsAsync(() => wanted.TrueForAll(one => gateway.Of(one.Name, text).Exists(message => message.Topic == one.Topic)))
        );
    }

    private Gateway Start(params FeedReader[] readers)
    {
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{_line!.Port}") };
        var feed = new SensorFeed(options, new("gw"), TimeProvider.System, NullLogger.Instance, _folder["sessions.json"]);
        return new(feed, readers);
    }

    private sealed class Gateway : IAsyncDisposable
    {
        public const string Held = "held";

        private readonly ConcurrentQueue<(string Dataset, string Text, TopicMessage Message)> _read = new();
        private readonly TaskGroup _tasks = new(static error => Assert.Fail(error.ToString()));

        public Gateway(SensorFeed feed, FeedReader[] readers)
        {
            Feed = feed;
            Readers = readers;
            feed.Plan(readers);
            Array.ForEach(readers, reader => _tasks.AddOnPool(token => ReadAsync(reader, token)));
        }

        public SensorFeed Feed { get; }

        public FeedReader[] Readers { get; }

        public List<TopicMessage> Of(string dataset, string text) =>
            [.. _read.Where(one => (one.Dataset, one.Text) == (dataset, text)).Select(static one => one.Message)];

        public ValueTask StopReadingAsync() => _tasks.DisposeAsync();

        public async ValueTask DisposeAsync()
        {
            await Feed.StopAsync();
            await _tasks.DisposeAsync();
            await Feed.DisposeAsync();
        }

        private async Task ReadAsync(FeedReader reader, CancellationToken cancellationToken)
        {
            await foreach (var message in Feed.WatchAsync(reader, cancellationToken))
            {
                var text = Encoding.UTF8.GetString(message.Payload.Span);
                if (text == Held)
                {
                    message.Receipt?.Hold();
                }

                _read.Enqueue((reader.Name, text, message));
            }
        }
    }
}
