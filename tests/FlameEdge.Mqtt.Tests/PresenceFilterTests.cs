using System.Collections.Concurrent;
using System.Net;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Presence;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using MQTTnet.Server;

namespace FlameEdge.Mqtt.Tests;

/// <summary>What the aggregator of a large group subscribes to. With a test clock it makes no recheck by itself.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class PresenceFilterTests : IAsyncLifetime
{
    private const string AnySign = "flameedge/fleet/+/alive";
    private const string Notes = "flameedge/here/contract/param-channel/default";
    private const string Record = $"{Notes}/hub/aggregator_0";
    private static readonly AgentId s_hub = new("hub");
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(2);
    private readonly ConcurrentQueue<string> _subscribed = new();
    private readonly TemporaryFolder _folder = new();
    private MqttServer _server = null!;
    private Uri _address = null!;
    private string? _lostOnce;

    public async ValueTask InitializeAsync()
    {
        _address = new($"mqtt://127.0.0.1:{FreePort.Find()}");
        var options = new MqttServerOptionsBuilder()
            .WithDefaultEndpoint()
            .WithDefaultEndpointPort(_address.Port)
            .WithDefaultEndpointBoundIPAddress(IPAddress.Loopback)
            .WithDefaultEndpointBoundIPV6Address(IPAddress.None);
        _server = new MqttServerFactory().CreateMqttServer(options.WithPersistentSessions().Build());
        _server.InterceptingSubscriptionAsync += subscription =>
        {
            _subscribed.Enqueue(subscription.TopicFilter.Topic);
            return Task.CompletedTask;
        };
        _server.InterceptingClientEnqueueAsync += enqueue =>
        {
            var isLost = enqueue.ReceiverClientId == s_hub.Value && enqueue.ApplicationMessage.Topic == _lostOnce;
            enqueue.AcceptEnqueue = !isLost;
            _lostOnce = isLost ? null : _lostOnce;
            return Task.CompletedTask;
        };
        await _server.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync(new MqttServerStopOptions());
        _server.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("{}", 16, 16)]
    [InlineData("{}", 17, 17)]
    [InlineData("{}", 150, 150)]
    [InlineData("{}", 151, 0)]
    [InlineData("""{"fewSubscriptions":true}""", 2, 0)]
    [InlineData("""{"exactRetained":true}""", 151, 0)]
    public async Task Peers_are_named_as_far_as_the_broker_allows(string profile, int peers, int namedSigns)
    {
        await File.WriteAllTextAsync(_folder["profile.json"], profile, TestContext.Current.CancellationToken);
        await using var hub = await ConnectAsync(s_hub, new TestClock(), _folder["profile.json"]);

        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), new Fleet(peers).AggregatorEnd());

        Assert.Equal([$"{Notes}/+/hub"], _subscribed.Where(filter => filter.StartsWith(Notes, StringComparison.Ordinal)).Except([Record]));
        Assert.Equal(namedSigns, _subscribed.Count(filter => filter.StartsWith("flameedge/fleet/device-", StringComparison.Ordinal)));
        Assert.Equal(namedSigns == 0, _subscribed.Contains(AnySign));
    }

    [Fact]
    public async Task The_channels_of_an_agent_share_the_limit()
    {
        await using var hub = await ConnectAsync(s_hub, new TestClock());
        var first = new PresenceFilters(hub, new Fleet(100).AggregatorEnd());
        var second = new PresenceFilters(hub, new Fleet(51).AggregatorEnd());

        Assert.DoesNotContain(AnySign, first.Choose());
        Assert.DoesNotContain(AnySign, first.Choose());
        Assert.Contains(AnySign, second.Choose());
        first.Release();
        Assert.DoesNotContain(AnySign, second.Choose());
    }

    [Fact]
    public async Task A_peer_that_gets_a_place_in_a_large_group_costs_no_subscription()
    {
        var fleet = new Fleet(201);
        await using var device = await ConnectAsync(fleet.TrainerAgent(200));
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(200));
        await using var hub = await ConnectAsync(s_hub, new TestClock());
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), new Fleet(200).AggregatorEnd());
        _subscribed.Clear();

        await ((IPlacedChannel)aggregator.Channel).PlaceAsync(fleet.AggregatorEnd().Placement, TestContext.Current.CancellationToken);

        await aggregator.MeetsAsync(Fleet.Trainer(200));
        Assert.Empty(_subscribed);
    }

    [Fact]
    public async Task A_question_finds_one_lost_note_of_a_large_group()
    {
        const int peers = 17;
        var fleet = new Fleet(peers, trainerAgent: _ => "device");
        var clock = new TestClock();
        await using var device = await ConnectAsync(new("device"));
        await using var trainers = new MqttChannelBackend(device);
        foreach (var index in Enumerable.Range(0, peers))
        {
            var trainer = await trainers.OpenAsync(fleet.TrainerEnd(index), TestContext.Current.CancellationToken);
            await trainer.JoinAsync(new PeerCard(0), TestContext.Current.CancellationToken);
        }

        _lostOnce = $"{Notes}/device/hub";
        await using var hub = await ConnectAsync(s_hub, clock);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), fleet.AggregatorEnd());
        await Eventually.HoldsAsync(() => aggregator.Channel.Peers.Count == peers - 1);

        await clock.SkipPausesAsync(TimeSpan.FromSeconds(70), () => aggregator.Channel.Peers.Count == peers);

        Assert.Null(_lostOnce);
    }

    private Task<MqttSession> ConnectAsync(AgentId agent, TimeProvider? time = null, string? profile = null) =>
        MqttSession.ConnectAsync(
            new()
            {
                Broker = _address,
                BrokerProfile = profile,
                ConnectTimeout = s_timeout,
                KeepAlive = s_timeout,
            },
            agent,
            time,
            cancellationToken: TestContext.Current.CancellationToken
        );
}
