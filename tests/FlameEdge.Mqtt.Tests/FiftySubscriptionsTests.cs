using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A fleet is larger than the broker's limit of subscriptions. Questions for presence are lost.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class FiftySubscriptionsTests : IAsyncLifetime
{
    private const int Many = 60;
    private static readonly TimeSpan s_longestPause = TimeSpan.FromSeconds(70);
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(2);
    private readonly HostedBroker _broker = new() { Loses = static topic => topic.StartsWith("flameedge/data/", StringComparison.Ordinal) };
    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _clock = new();
    private readonly List<MqttSession> _sessions = [];
    private LineProxy _line = null!;
    private MqttSession _hub = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await File.WriteAllTextAsync(_folder["profile.json"], """{"exactRetained":true,"fewSubscriptions":true}""", Token);
        await _broker.StartAsync();
        _line = new(() => _broker.Port);
        _hub = await ConnectAsync(new("hub"), _line.Port);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_sessions.Select(static session => session.DisposeAsync().AsTask()));
        await _line.DisposeAsync();
        await _broker.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(Many)]
    [InlineData(1)]
    public async Task An_aggregator_meets_trainers_that_were_there_first_and_keeps_them_after_a_reconnect(int placedAtFirst)
    {
        var fleet = new Fleet(Many);
        foreach (var index in Enumerable.Range(0, Many))
        {
            var device = await ConnectAsync(fleet.TrainerAgent(index), _broker.Port);
            await new MqttChannel(device, fleet.TrainerEnd(index)).JoinAsync(new PeerCard(0), Token);
        }

        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(_hub), new Fleet(placedAtFirst).AggregatorEnd());
        await ((IPlacedChannel)aggregator.Channel).PlaceAsync(fleet.AggregatorEnd().Placement, Token);
        await aggregator.MeetsAsync([.. fleet.AggregatorEnd().Placement.Keys]);
        _line.End(withReset: true);
        await _clock.SkipPausesAsync(s_longestPause, () => _clock.Elapsed >= TimeSpan.FromMinutes(1));

        Assert.Equal(Many, aggregator.Events.Count);
        Assert.Empty(_broker.Refused);
        Assert.Equal(3, _broker.HeldBy("hub").Count);
    }

    [Fact]
    public async Task Reads_by_name_take_turns_and_a_long_wait_loses_no_message()
    {
        var topics = Enumerable.Range(0, 2 * Many).Select(index => BulletinTopic.OfFleet(new($"gw-{index}"), BulletinKind.Birth)).ToList();
        foreach (var topic in topics.Skip(Many))
        {
            await _hub.Bulletin.PostAsync(topic, "{}"u8.ToArray(), Token);
        }

        await using var all = _hub.Bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Birth), Token).GetAsyncEnumerator(Token);
        var first = all.MoveNextAsync().AsTask();
        var reads = Task.WhenAll(topics.Select(topic => _hub.Bulletin.ReadAsync(topic, TimeSpan.FromSeconds(1), Token)));
        var found = await _clock.SkipPausesAsync(s_longestPause, reads);

        Assert.True(await first);
        Assert.Equal(topics.Skip(Many), found.OfType<Bulletin>().Select(static notice => notice.Topic));
        Assert.Empty(_broker.Refused);
    }

    [Fact]
    public async Task The_certificates_of_all_members_are_read()
    {
        var names = Enumerable.Range(0, Many).Select(index => $"gw-{index}").ToList();
        var life = new CertificateNote(_clock.Start, _clock.Start.AddDays(1));
        var note = JsonSerializer.SerializeToUtf8Bytes(life, RenewalJson.Default.CertificateNote);
        await Task.WhenAll(names.Select(name => _hub.PublishAsync(new CertificateTopics("flameedge").NoteOf(name), note, true, Token)));
        var board = new CertificateBoard(_hub);

        var reading = board.ReadAsync(names, s_timeout, Token);
        await _clock.SkipPausesAsync(s_longestPause, () => reading.IsCompleted);
        await reading;

        Assert.Equal(Many, board.Members.Count);
    }

    [Fact]
    public async Task A_subscription_that_ends_without_a_connection_does_not_stay_in_the_session()
    {
        string[] filter = [_hub.Topics.Alive(new("gw-1"))];
        await _hub.Control.SubscribeAsync(filter, Token);
        _line.End(withReset: true);
        await Eventually.HoldsAsync(() => !_hub.IsConnected);

        await _hub.Control.UnsubscribeAsync(filter, Token);
        await _clock.SkipPausesAsync(s_longestPause, () => _hub.IsConnected);

        Assert.Equal([_hub.Topics.Alive(_hub.Agent)], _broker.HeldBy("hub").Keys);
    }

    private async Task<MqttSession> ConnectAsync(AgentId agent, int port)
    {
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{port}"),
            BrokerProfile = _folder["profile.json"],
            ConnectTimeout = s_timeout,
            StartTimeout = s_timeout,
            KeepAlive = s_timeout,
        };
        _sessions.Add(await MqttSession.ConnectAsync(options, agent, _clock, cancellationToken: Token));
        return _sessions[^1];
    }
}
