using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>A broker refuses the subscriptions of an agent or its second connection, as a cluster with a lost node does.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class ObstacleTests : IAsyncLifetime
{
    private const byte NoReason = 0x80;
    private const byte NotAuthorized = 0x87;
    private const int Always = 1_000_000;
    private const int BulkConnection = 1;
    private const int SensorConnection = 2;

    // Pauses before another attempt are shorter than this, and timeouts are longer.
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(1);

    private readonly Fleet _fleet = new(1);
    private readonly TestLog _log = new();
    private readonly TestClock _clock = new();
    private Mosquitto _broker = null!;
    private LineProxy _line = null!;
    private MqttSession _session = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _broker = await Mosquitto.StartAsync();
        _line = new LineProxy(() => _broker.Port);
        var options = new MqttOptions
        {
            Broker = new Uri($"mqtt://127.0.0.1:{_line.Port}"),
            ConnectTimeout = s_timeout,
            StartTimeout = s_timeout,
            KeepAlive = s_timeout,
        };
        var connecting = MqttSession.ConnectAsync(options, _fleet.TrainerAgent(0), _clock, _log, Token);
        _session = await _clock.SkipPausesAsync(s_longestPause, connecting);
    }

    public async ValueTask DisposeAsync()
    {
        var ending = _session.DisposeAsync().AsTask();
        await _clock.SkipPausesAsync(s_timeout, () => ending.IsCompleted);
        await ending;
        await _line.DisposeAsync();
        await _broker.DisposeAsync();
        _log.Dispose();
    }

    [Theory]
    [InlineData(NoReason, 0, true)]
    [InlineData(NoReason, 1, true)]
    [InlineData(NotAuthorized, 0, false)]
    public async Task A_channel_whose_subscription_was_refused_can_join_again_and_leave(byte reason, int accepted, bool isTemporary)
    {
        await using var hub = await MqttSession.ConnectAsync(
            new() { Broker = new($"mqtt://127.0.0.1:{_broker.Port}") },
            _fleet.AggregatorAgent,
            cancellationToken: Token
        );
        await using var above = new MqttChannelBackend(hub);
        await using var aggregator = await Seat.TakeAsync(above, _fleet.AggregatorEnd());
        await using var backend = new MqttChannelBackend(_session);
        await using var channel = await backend.OpenAsync(_fleet.TrainerEnd(0), Token);
        _line.Answer(PacketType.SubAck, reason, skip: accepted);

        var refusal = await Assert.ThrowsAsync<ChannelException>(() => channel.JoinAsync(new PeerCard(1), Token));
        await channel.LeaveAsync(Token);
        await channel.JoinAsync(new PeerCard(1), Token);

        Assert.Equal(isTemporary, refusal.IsTemporary);
        Assert.Contains("check its access rights", refusal.Message, StringComparison.Ordinal);
        await Eventually.HoldsAsync(() => channel.Peers.Count == 1);
        await channel.LeaveAsync(Token);
    }

    [Fact]
    public async Task A_subscription_of_a_worker_that_stays_refused_after_a_reconnect_is_an_obstacle_until_it_is_granted()
    {
        await using var backend = new MqttChannelBackend(_session);
        await using var trainer = await Seat.TakeAsync(backend, _fleet.TrainerEnd(0));

        _line.Answer(PacketType.SubAck, NoReason, times: Always);
        _line.EndOne(BulkConnection);

        await _clock.SkipPausesAsync(s_longestPause, () => _session.Obstacle?.Contains("refuses", StringComparison.Ordinal) == true);

        Assert.Matches(@"refuses client \S+_bulk a subscription to flameedge/data/.*check its access rights", _session.Obstacle);
        Assert.Equal(_session.Obstacle, _session.Alert);
        Assert.Single(_log.Warnings, line => line.Contains("Trying again after 1 s", StringComparison.Ordinal));

        _line.ClearRules();
        await _clock.SkipPausesAsync(TimeSpan.FromMinutes(5), () => _session.Bulk.IsConnected && _session.Alert is null);
    }

    [Fact]
    public async Task An_agent_gets_its_task_although_the_first_subscriptions_are_refused()
    {
        var topic = BulletinTopic.OfFleet(_session.Agent, BulletinKind.Task);
        var answers = _line.Count(PacketType.SubAck);
        _line.Answer(PacketType.SubAck, NoReason, times: 3);
        await using var tasks = _session.Bulletin.WatchAsync(topic, Token).GetAsyncEnumerator(Token);
        var next = tasks.MoveNextAsync().AsTask();

        await _clock.SkipPausesAsync(s_longestPause, () => _line.Count(PacketType.SubAck) > answers + 3);
        await _session.Bulletin.PostAsync(topic, "{}"u8.ToArray(), Token);

        Assert.True(await next);
    }

    [Fact]
    public async Task A_reader_of_sensors_learns_that_its_subscription_was_not_renewed()
    {
        await _session.PublishAsync("plant/motor", "1"u8.ToArray(), retain: true, Token);
        var answers = _line.Count(PacketType.SubAck);
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{_line.Port}"), ConnectTimeout = s_timeout };
        await using var feed = SensorMessages.FeedOf(options, "reader");
        await using var messages = feed.WatchAsync("plant/+", Token).GetAsyncEnumerator(Token);
        Assert.True(await messages.MoveNextAsync());
        await Eventually.HoldsAsync(() => _line.Count(PacketType.SubAck) > answers);
        await _session.PublishAsync("plant/motor", ReadOnlyMemory<byte>.Empty, retain: true, Token);

        // The retained message may come twice.
        while (!messages.Current.Payload.IsEmpty)
        {
            Assert.True(await messages.MoveNextAsync());
        }

        _line.Answer(PacketType.SubAck, NoReason);
        _line.EndOne(SensorConnection);
        var next = messages.MoveNextAsync().AsTask().WaitAsync(Eventually.Limit, Token);

        var refusal = await Assert.ThrowsAsync<ChannelException>(() => next);
        Assert.Contains("a subscription to plant/+", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_without_its_second_connection_reports_it_and_logs_the_first_and_the_tenth_attempt()
    {
        _line.IsRefusing = true;
        _line.EndOne(BulkConnection);

        var attempts = _log.Warnings.Where(line => line.StartsWith("Attempt ", StringComparison.Ordinal));
        await _clock.SkipPausesAsync(s_longestPause, () => attempts.Skip(1).Any());

        Assert.Equal(["1", "10"], attempts.Select(line => line.Split(' ')[1]));
        Assert.True(_session.IsConnected);
        Assert.StartsWith("the connection for models is down", _session.Obstacle, StringComparison.Ordinal);
        Assert.Equal(_session.Obstacle, _session.Alert);

        _line.IsRefusing = false;
        await _clock.SkipPausesAsync(s_longestPause, () => _session.Alert is null);
    }

    [Fact]
    public async Task A_connection_whose_login_is_refused_tries_at_most_twice_a_minute_and_returns()
    {
        _line.Answer(PacketType.ConnAck, NotAuthorized, times: Always);
        _line.EndOne(BulkConnection);
        await _clock.SkipPausesAsync(s_longestPause, () => _line.Connects >= 6);
        var start = _clock.Elapsed;

        await _clock.SkipPausesAsync(s_longestPause, () => _line.Connects >= 10);

        Assert.InRange((_clock.Elapsed - start).TotalMinutes, 2, 4);
        _line.ClearRules();
        await _clock.SkipPausesAsync(s_longestPause, () => _session.Bulk.IsConnected);
    }

    [Fact]
    public async Task The_answer_to_a_ping_ends_the_quiet()
    {
        _clock.Advance(TimeSpan.FromSeconds(3));
        Assert.InRange(_session.Bulk.Quiet, TimeSpan.FromSeconds(3), _clock.Elapsed);

        _session.Bulk.Ping();

        await Eventually.HoldsAsync(() => _session.Bulk.Quiet == TimeSpan.Zero);
    }
}
