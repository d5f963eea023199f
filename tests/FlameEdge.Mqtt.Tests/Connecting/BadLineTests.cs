using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>A session at a real broker whose answers are lost, refused or late.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class BadLineTests : IAsyncLifetime
{
    private static readonly AgentId s_self = new("press-1");
    private static readonly BulletinTopic s_state = BulletinTopic.OfFleet(s_self, BulletinKind.State);
    private static readonly BulletinTopic s_birth = BulletinTopic.OfFleet(s_self, BulletinKind.Birth);

    // Pauses before another attempt are shorter than this, and timeouts are longer.
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);

    private readonly TestLog _log = new();
    private readonly VirtualClock _clock = new();
    private readonly List<MqttSession> _sessions = [];
    private Mosquitto? _broker;
    private LineProxy? _line;

    private static CancellationToken Never => TestContext.Current.CancellationToken;

    private LineProxy Line => _line!; // Made before each test.

    public async ValueTask InitializeAsync()
    {
        _broker = await Mosquitto.StartAsync();
        _line = new LineProxy(() => _broker.Port);
    }

    public async ValueTask DisposeAsync()
    {
        // A session that ends waits for a connection to take its leave, so the clock must go on.
        var ending = Task.WhenAll(_sessions.Select(static session => session.DisposeAsync().AsTask()));
        await _clock.SkipPausesAsync(TimeSpan.FromMinutes(5), () => ending.IsCompleted);
        await ending;
        await DisposeBrokerAsync();
    }

    [Fact]
    public async Task A_message_whose_acknowledgement_is_lost_is_sent_again()
    {
        var session = await ConnectAsync();
        var acknowledged = Line.Count(PacketType.PubAck);
        Line.Drop(PacketType.PubAck);

        var posting = session.Bulletin.PostAsync(s_state, "{}"u8.ToArray(), Never);
        await Eventually.HoldsAsync(() => Line.Count(PacketType.PubAck) > acknowledged);
        await _clock.PassUntilAsync(() => session.LastLoss is not null);
        await _clock.SkipPausesAsync(s_longestPause, () => posting.IsCompleted);
        await posting;

        Assert.Equal("the broker has not acknowledged a packet for 60 s", session.LastLoss?.Reason);
    }

    [Fact]
    public async Task A_notice_that_is_refused_over_a_quota_is_posted_again()
    {
        var session = await ConnectAsync();
        await ConnectAsync("reader");
        Line.Answer(PacketType.PubAck, reason: 0x97);
        await session.Bulletin.PostAsync(s_state, "{}"u8.ToArray(), Never);
        var posted = Line.Count(PacketType.PubAck);

        await _clock.SkipPausesAsync(s_longestPause, () => Line.Count(PacketType.PubAck) > posted);

        Assert.Null(session.LastLoss);
        Assert.Empty(_log.Errors);
    }

    [Fact]
    public async Task A_filter_that_is_refused_after_a_reconnect_keeps_neither_the_connection_nor_the_others_away()
    {
        var session = await ConnectAsync();
        var subscribed = Line.Count(PacketType.SubAck) + 2;
        var births = session.Bulletin.WatchAsync(s_birth, Never).GetAsyncEnumerator(Never);
        var states = session.Bulletin.WatchAsync(s_state, Never).GetAsyncEnumerator(Never);
        var birth = births.MoveNextAsync().AsTask();
        var state = states.MoveNextAsync().AsTask();
        await session.Bulletin.PostAsync(s_birth, "1"u8.ToArray(), Never);
        await session.Bulletin.PostAsync(s_state, "1"u8.ToArray(), Never);
        await Task.WhenAll(birth, state);
        // A notice can overtake it. The next one is that to the new connection.
        await Eventually.HoldsAsync(() => Line.Count(PacketType.SubAck) >= subscribed);
        birth = births.MoveNextAsync().AsTask();
        state = states.MoveNextAsync().AsTask();

        Line.Answer(PacketType.SubAck, reason: 0x87);
        Line.End();

        // The broker has subscribed us whatever the line says: what counts is that we go on and try again.
        await _clock.SkipPausesAsync(s_longestPause, () =>
            _log.Lines.Any(text =>
                text.StartsWith("The broker refuses client press-1 a subscription to flameedge/fleet/press-1/", StringComparison.Ordinal)
                && text.EndsWith("trying again every 5 min.", StringComparison.Ordinal)
            )
        );
        await session.Bulletin.PostAsync(s_birth, "{}"u8.ToArray(), Never);
        await session.Bulletin.PostAsync(s_state, "{}"u8.ToArray(), Never);
        await Task.WhenAll(birth, state);
        var before = Line.Count(PacketType.SubAck);
        await _clock.SkipPausesAsync(TimeSpan.FromMinutes(5), () => Line.Count(PacketType.SubAck) > before);
    }

    [Fact]
    public async Task A_broker_that_is_busy_is_tried_again_until_the_start_is_given_up()
    {
        Line.Answer(PacketType.ConnAck, reason: 0x89, times: 2);

        var session = await ConnectAsync();

        Assert.True(session.IsConnected);
    }

    [Fact]
    public async Task The_brokers_keep_alive_is_kept_where_it_is_shorter_than_ours()
    {
        await DisposeBrokerAsync();
        _broker = await Mosquitto.StartAsync(new MosquittoSetup { More = ["max_keepalive 100"] });
        _line = new LineProxy(() => _broker.Port);
        var session = await ConnectAsync(configure: static options => options.KeepAlive = TimeSpan.FromHours(1));

        _clock.Pass(TimeSpan.FromSeconds(200));

        // Each of the two connections pings once in 100 s.
        Assert.Equal(4, Line.Count(PacketType.PingResp));
        Assert.Null(session.LastLoss);
    }

    [Fact]
    public async Task A_line_that_falls_silent_is_replaced_after_two_periods_of_the_keep_alive()
    {
        var session = await ConnectAsync();
        _clock.Pass(TimeSpan.FromMinutes(1));

        Line.Stall();
        await _clock.PassUntilAsync(() => session is { LastLoss: not null, IsConnected: true, Bulk.IsConnected: true });

        Assert.Equal("nothing came from the broker for 1200 s", session.LastLoss?.Reason);
    }

    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task A_retained_message_of_21_MB_under_a_telemetry_filter_does_not_end_the_connection(string protocol)
    {
        var session = await ConnectAsync(configure: options => options.Protocol = protocol);
        await session.PublishAsync("plant/camera", new byte[21_000_000], retain: true, Never);
        var connects = Line.Connects + 1;
        var answers = Line.Count(PacketType.SubAck);
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{Line.Port}"),
            Protocol = protocol,
            ConnectTimeout = Seat.Bound,
        };
        await using var feed = SensorMessages.FeedOf(options, "press-1", session.Logger);

        await using var messages = feed.WatchAsync("plant/+", Never).GetAsyncEnumerator(Never);
        var next = messages.MoveNextAsync().AsTask();
        await Eventually.HoldsAsync(() => Line.Count(PacketType.SubAck) > answers);
        await session.PublishAsync("plant/motor", "1"u8.ToArray(), retain: false, Never);

        Assert.True(await next.WaitAsync(Seat.Bound, Never));
        Assert.Equal("plant/motor", messages.Current.Topic);
        Assert.Equal(connects, Line.Connects);
        if (protocol == "3.1.1")
        {
            Assert.Equal(
                ["The message on plant/camera has 21,000,016 bytes and is ignored: at most 20,971,520 are accepted."],
                _log.Warnings
            );
        }
    }

    [Fact]
    public async Task An_agents_state_says_lost_while_its_connection_is_broken_and_what_the_agent_says_afterwards()
    {
        var session = await ConnectAsync(configure: static options => options.PostsState = true);
        await session.Bulletin.PostAsync(s_state, """{"state":"ready"}"""u8.ToArray(), Never);
        await using var reader = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri($"mqtt://127.0.0.1:{_broker!.Port}") },
            new AgentId("reader"),
            cancellationToken: Never
        );
        var states = new ConcurrentQueue<string>();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(Never);
        var reading = ReadAsync(reader, states, stopping.Token);
        await Eventually.HoldsAsync(() => states.Count == 1);

        Line.End(withReset: true);
        await _clock.SkipPausesAsync(s_longestPause, () => states.Count == 3);

        Assert.Equal(["ready", "lost", "ready"], states);
        await stopping.CancelAsync();
        await reading;
    }

    [Fact]
    public async Task A_workers_former_number_is_found_where_retained_messages_come_behind_live_ones()
    {
        var end = new Fleet(1).TrainerEnd(0) with { Incarnation = 7 };
        await using var former = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri($"mqtt://127.0.0.1:{_broker!.Port}") },
            end.Agent,
            cancellationToken: Never
        );
        await using var worker = await Seat.TakeAsync(new MqttChannelBackend(former), end);
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri($"mqtt://127.0.0.1:{Line.Port}") },
            s_self,
            cancellationToken: Never
        );

        Line.HoldsRetained = true;

        Assert.Equal(7, await session.SeenIncarnationAsync([end], Never));
    }

    [Fact]
    public async Task The_last_loss_has_a_reason_and_a_time()
    {
        var session = await ConnectAsync();

        Line.End();
        await Eventually.HoldsAsync(() => session.LastLoss is not null);

        Assert.Equal(new ConnectionLoss(session.LastLoss!.Time, "the broker closed it"), session.LastLoss);
        Assert.InRange(session.LastLoss.Time, _clock.Start, _clock.GetUtcNow());
    }

    private async Task DisposeBrokerAsync()
    {
        await Line.DisposeAsync();
        await _broker!.DisposeAsync(); // Made before each test.
    }

    private static async Task ReadAsync(MqttSession reader, ConcurrentQueue<string> states, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var state in reader.Bulletin.WatchAsync(s_state, cancellationToken))
            {
                states.Enqueue(JsonDocument.Parse(state.Json).RootElement.GetProperty("state").GetString()!); // Both have one.
            }
        }
        catch (OperationCanceledException)
        {
            // The test has seen enough.
        }
    }

    private async Task<MqttSession> ConnectAsync(string name = "press-1", Action<MqttOptions>? configure = null)
    {
        var options = new MqttOptions
        {
            Broker = new Uri($"mqtt://127.0.0.1:{Line.Port}"),
            ConnectTimeout = TimeSpan.FromMinutes(5),
            StartTimeout = TimeSpan.FromMinutes(10),
            KeepAlive = TimeSpan.FromMinutes(10),

            // This check repeats forever, and would be most of the clock's steps.
            CredentialsCheck = TimeSpan.FromDays(1),
        };
        configure?.Invoke(options);
        _sessions.Add(
            await _clock.SkipPausesAsync(s_longestPause, MqttSession.ConnectAsync(options, new AgentId(name), _clock, _log, Never))
        );
        return _sessions[^1];
    }
}
