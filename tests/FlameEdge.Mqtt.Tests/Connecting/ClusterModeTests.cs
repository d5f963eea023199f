using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Probing;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>Three lines to one mosquitto play the nodes of a cluster.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class ClusterModeTests : IAsyncLifetime
{
    private const int Connections = 2;
    private const int BulkConnection = 1;

    private static readonly AgentId s_agent = new("press");

    // Pauses between nodes are shorter than this. Those for a single broker and all timeouts are longer.
    private static readonly TimeSpan s_quickPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(1);

    private readonly TestLog _log = new();
    private readonly TestClock _clock = new();
    private Mosquitto _broker = null!;
    private LineProxy[] _nodes = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _broker = await Mosquitto.StartAsync();
        _nodes = [.. Enumerable.Range(0, 3).Select(_ => new LineProxy(() => _broker.Port))];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
        {
            await node.DisposeAsync();
        }

        await _broker.DisposeAsync();
        _log.Dispose();
    }

    [Fact]
    public async Task A_program_takes_the_next_node_that_is_there_and_stays_when_the_first_returns()
    {
        await using var session = await ConnectAsync(Options());
        Assert.Equal([Connections, 0, 0], _nodes.Select(static node => node.Present));

        (_nodes[0].IsRefusing, _nodes[1].IsRefusing) = (true, true);
        _nodes[0].End(withReset: true);
        await UntilAtAsync(session, 2);
        _nodes[0].IsRefusing = false;
        await session.PublishAsync("plant/press", "1"u8.ToArray(), retain: false, Token);

        Assert.Equal([0, 0, Connections], _nodes.Select(static node => node.Present));
        await _log.UntilAsync(line => line.Contains($"press is back at 127.0.0.1:{_nodes[2].Port}", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_second_connection_follows_the_first_but_does_not_move_it()
    {
        await using var session = await ConnectAsync(Options());

        _nodes[0].EndOne(BulkConnection);
        await _clock.SkipPausesAsync(s_quickPause, () => _nodes[0].Connects > Connections && session.Bulk.IsConnected);
        Assert.Equal(0, _nodes[1].Connects);

        _nodes[0].EndOne(0);
        await UntilAtAsync(session, 1);
        await Eventually.HoldsAsync(() => _nodes[0].Present == 0);
    }

    [Fact]
    public async Task What_a_node_has_stored_late_is_replaced_after_a_change_of_node()
    {
        await using var session = await ConnectAsync(Options());
        await using var other = await MqttSession.ConnectAsync(Direct(), new("other"), cancellationToken: Token);
        var topic = BulletinTopic.OfFleet(s_agent, BulletinKind.State);
        await session.Bulletin.PostAsync(topic, """{"state":"ready"}"""u8.ToArray(), Token);
        _nodes[0].End(withReset: true);
        await UntilAtAsync(session, 1);
        await other.PublishAsync(other.Topics.Notice(topic), """{"state":"lost"}"""u8.ToArray(), retain: true, Token);

        var ready = other.Bulletin.WatchAsync(topic, Token).AnyAsync(static one => one.Json.Span.IndexOf("ready"u8) >= 0, Token).AsTask();
        await _clock.SkipPausesAsync(RetainedRefresh.After, () => ready.IsCompleted);

        Assert.True(await ready);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task Workers_meet_although_the_cluster_has_lost_the_presence_of_the_first(bool losesNote, bool losesHeartbeat)
    {
        var fleet = new Fleet(1, "lost-note");
        var end = fleet.AggregatorEnd();
        await using var hub = await MqttSession.ConnectAsync(Options(), end.Agent, _clock, _log, Token);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), end);
        await using var device = await MqttSession.ConnectAsync(Direct(), fleet.TrainerEnd(0).Agent, cancellationToken: Token);
        await (losesNote ? LoseAsync(hub.Topics.Record(end)) : Task.CompletedTask);
        await (losesHeartbeat ? LoseAsync(hub.Topics.Alive(end.Agent)) : Task.CompletedTask);

        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(0));
        await aggregator.MeetsAsync(fleet.TrainerEnd(0).Self);
        await trainer.MeetsAsync(end.Self);

        Assert.Equal(end.Self, Assert.Single(trainer.Channel.Peers).Worker);
    }

    [Fact]
    public async Task Workers_meet_although_the_cluster_has_lost_the_heartbeats_of_both()
    {
        var fleet = new Fleet(1, "lost-heartbeats");
        await using var hub = await MqttSession.ConnectAsync(Options(), fleet.AggregatorEnd().Agent, _clock, _log, Token);
        await using var device = await MqttSession.ConnectAsync(Options(), fleet.TrainerEnd(0).Agent, _clock, _log, Token);
        await LoseAsync(hub.Topics.Alive(hub.Agent));
        await LoseAsync(hub.Topics.Alive(device.Agent));

        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(0));
        await aggregator.MeetsAsync(fleet.TrainerEnd(0).Self);
        await trainer.MeetsAsync(fleet.AggregatorEnd().Self);

        Assert.Equal(fleet.AggregatorEnd().Self, Assert.Single(trainer.Channel.Peers).Worker);
    }

    [Fact]
    public async Task A_worker_keeps_its_peer_at_a_new_node_that_lacks_the_peers_heartbeat()
    {
        var fleet = new Fleet(1, "new-node");
        var options = Options();
        options.Broker = options.OtherBrokers[0];
        options.OtherBrokers = [options.OtherBrokers[1]];
        await using var hub = await MqttSession.ConnectAsync(Options(), fleet.AggregatorEnd().Agent, _clock, _log, Token);
        await using var device = await MqttSession.ConnectAsync(options, fleet.TrainerEnd(0).Agent, _clock, _log, Token);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(0));
        await trainer.MeetsAsync(fleet.AggregatorEnd().Self);
        await KeepPeerForAMinuteAsync();
        await LoseAsync(hub.Topics.Alive(hub.Agent));

        _nodes[1].End(withReset: true);
        await UntilAtAsync(device, 2);

        await KeepPeerForAMinuteAsync();

        async Task KeepPeerForAMinuteAsync()
        {
            for (var second = 0; second < 60; second++)
            {
                _clock.Advance(TimeSpan.FromSeconds(1));
                await _clock.SkipPausesAsync(TimeSpan.Zero, static () => true);
                Assert.Single(trainer.Channel.Peers);
            }
        }
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(2, false)]
    public async Task Five_closed_connections_are_a_refusal_only_if_the_node_has_not_waited(int seconds, bool isRefusal)
    {
        const int HangUps = 5;
        var options = Options();
        options.Protocol = "3.1.1";
        await using var session = await ConnectAsync(options);
        var node = _nodes[0];
        var answers = node.Count(PacketType.PubAck);
        node.Drop(PacketType.PubAck, times: HangUps);

        var sending = session.PublishAsync("plant/press", "1"u8.ToArray(), retain: false, Token);
        for (var count = 1; count <= HangUps; count++)
        {
            await _clock.SkipPausesAsync(s_quickPause, () => node.Count(PacketType.PubAck) == answers + count);
            _clock.Advance(TimeSpan.FromSeconds(seconds));
            node.EndOne(node.Connects - 1);
        }

        await _clock.SkipPausesAsync(s_quickPause, () => sending.IsCompleted);
        var error = await Record.ExceptionAsync(() => sending);
        Assert.Equal(isRefusal, error is not null);
        Assert.True(error is null || error.Message.Contains("5 times in a row", StringComparison.Ordinal), error?.Message);
        Assert.Equal(
            isRefusal ? 0 : 1,
            _log.Warnings.Count(static line => line.Contains("If all its nodes run", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_program_starts_although_the_first_node_is_away()
    {
        _nodes[0].IsRefusing = true;

        await using var session = await ConnectAsync(Options());

        Assert.Equal(Connections, _nodes[1].Present);
    }

    [Fact]
    public async Task Without_any_node_the_error_names_all_addresses()
    {
        Array.ForEach(_nodes, static node => node.IsRefusing = true);
        var options = Options();
        options.StartTimeout = TimeSpan.FromSeconds(5);

        var error = await Assert.ThrowsAsync<ChannelException>(() =>
            _clock.SkipPausesAsync(options.StartTimeout, MqttSession.ConnectAsync(options, s_agent, _clock, _log, Token))
        );

        Assert.All(_nodes, node => Assert.Contains($"127.0.0.1:{node.Port}", error.Message, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("5")]
    [InlineData("3.1.1")]
    public async Task The_broker_keeps_nothing_for_a_program_that_is_away(string protocol)
    {
        var options = Options();
        options.OtherBrokers = [];
        options.IsCluster = true;
        options.PostsState = true;
        options.Protocol = protocol;
        await using var session = await ConnectAsync(options);
        await using var person = await MqttSession.ConnectAsync(Direct(), new("person"), cancellationToken: Token);
        var commands = new LiveTopic(s_agent, "ovens", "oven-1", LiveKind.Command);
        await session.Control.SubscribeAsync([session.Live.TextOf(commands)], Token);

        _nodes[0].IsRefusing = true;
        _nodes[0].End(withReset: true);
        await Eventually.HoldsAsync(() => !session.IsConnected);
        await person.Live.PostAsync(commands, "lost"u8.ToArray(), Token);
        _nodes[0].IsRefusing = false;
        await UntilAtAsync(session, 0);
        await person.Live.PostAsync(commands, "later"u8.ToArray(), Token);

        using var limit = new CancellationTokenSource(Eventually.Limit);
        var first = await session.Live.WatchAsync(s_agent, [LiveKind.Command], limit.Token).FirstAsync(limit.Token);
        Assert.Equal("later", Encoding.UTF8.GetString(first.Payload.Span));
    }

    [Fact]
    public async Task A_probe_finds_addresses_that_are_away_or_of_another_broker()
    {
        await using var other = await Mosquitto.StartAsync();
        _nodes[0].IsRefusing = true;
        var options = Options();
        options.OtherBrokers = [.. options.OtherBrokers, new($"mqtt://127.0.0.1:{other.Port}")];
        var probe = new ClusterProbe(options, "desk");

        await probe.RunAsync(Token);

        Assert.Equal(_nodes[1].Port, probe.Reached?.Port);
        Assert.Collection(
            probe.Faults,
            fault => Assert.StartsWith($"127.0.0.1:{_nodes[0].Port} cannot be used (", fault, StringComparison.Ordinal),
            fault => Assert.EndsWith($":{other.Port}: they are not nodes of one cluster", fault, StringComparison.Ordinal)
        );
    }

    // The owner is at the first node. It must not see the deletion, or it would correct it.
    private async Task LoseAsync(string topic)
    {
        await using var other = await MqttSession.ConnectAsync(Direct(), new("other"), cancellationToken: Token);
        await _clock.SkipPausesAsync(TimeSpan.Zero, static () => true);
        var before = _nodes[0].Count(PacketType.Publish);
        _nodes[0].Drop(PacketType.Publish);
        await other.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, Token);
        await Eventually.HoldsAsync(() => _nodes[0].Count(PacketType.Publish) > before);
    }

    private MqttOptions Direct() => new() { Broker = new($"mqtt://127.0.0.1:{_broker.Port}") };

    private MqttOptions Options() =>
        new()
        {
            Brokers = new([.. _nodes.Select(static node => new Uri($"mqtt://127.0.0.1:{node.Port}"))]),
            ConnectTimeout = s_timeout,
            StartTimeout = s_timeout,
            KeepAlive = s_timeout,
        };

    private Task<MqttSession> ConnectAsync(MqttOptions options) =>
        _clock.SkipPausesAsync(s_quickPause, MqttSession.ConnectAsync(options, s_agent, _clock, _log, Token));

    private Task UntilAtAsync(MqttSession session, int node) =>
        _clock.SkipPausesAsync(s_quickPause, () =>
            _nodes[node].Present == Connections && session is { IsConnected: true, Bulk.IsConnected: true }
        );
}
