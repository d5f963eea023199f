using System.Collections.Concurrent;
using System.Net;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using MQTTnet.Server;

namespace FlameEdge.Mqtt.Tests;

/// <summary>What the aggregator of a large group subscribes to. With a test clock it makes no recheck by itself.</summary>
[Trait("group", "broker")]
public sealed class PresenceFilterTests : IAsyncLifetime
{
    private const string AnySign = "flameedge/fleet/+/alive";
    private const string Notes = "flameedge/here/contract/param-channel/default";
    private static readonly AgentId s_hub = new("hub");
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
    [InlineData("{}", 16, 16, 16)]
    [InlineData("{}", 17, 0, 17)]
    [InlineData("{}", 150, 0, 150)]
    [InlineData("{}", 151, 0, 0)]
    [InlineData("""{"fewSubscriptions":true}""", 2, 0, 0)]
    [InlineData("""{"exactRetained":true}""", 151, 151, 151)]
    public async Task Peers_are_named_as_far_as_the_broker_allows(string profile, int peers, int namedNotes, int namedSigns)
    {
        await File.WriteAllTextAsync(_folder["profile.json"], profile, TestContext.Current.CancellationToken);
        await using var hub = await ConnectAsync(s_hub, new TestClock(), _folder["profile.json"]);

        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), new Fleet(peers).AggregatorEnd());

        Assert.Equal(namedNotes, _subscribed.Count(filter => filter.StartsWith($"{Notes}/device-", StringComparison.Ordinal)));
        Assert.Equal(namedSigns, _subscribed.Count(filter => filter.StartsWith("flameedge/fleet/device-", StringComparison.Ordinal)));
        Assert.Equal((namedNotes == 0, namedSigns == 0), (_subscribed.Contains($"{Notes}/+/+"), _subscribed.Contains(AnySign)));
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
    public async Task A_peer_that_gets_a_place_costs_only_its_own_note_and_life_sign()
    {
        var fleet = new Fleet(201);
        await using var device = await ConnectAsync(fleet.TrainerAgent(200));
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(200));
        await using var hub = await ConnectAsync(s_hub, new TestClock());
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), new Fleet(200).AggregatorEnd());
        _subscribed.Clear();

        await ((IPlacedChannel)aggregator.Channel).PlaceAsync(fleet.AggregatorEnd().Placement, TestContext.Current.CancellationToken);

        await aggregator.MeetsAsync(Fleet.Trainer(200));
        var ofHub = _subscribed.Where(filter => !filter.Contains("/hub/", StringComparison.Ordinal));
        Assert.Equal([$"{Notes}/device-200/trainer_200", "flameedge/fleet/device-200/alive"], ofHub);
    }

    [Fact]
    public async Task A_recheck_finds_one_lost_note_of_a_large_group_by_its_name()
    {
        const int peers = 17;
        var fleet = new Fleet(peers, trainerAgent: _ => "device");
        var lost = _lostOnce = $"{Notes}/device/trainer_5";
        await using var device = await ConnectAsync(new("device"));
        await using var trainers = new MqttChannelBackend(device);
        foreach (var index in Enumerable.Range(0, peers))
        {
            var trainer = await trainers.OpenAsync(fleet.TrainerEnd(index), TestContext.Current.CancellationToken);
            await trainer.JoinAsync(new PeerCard(0), TestContext.Current.CancellationToken);
        }

        await using var hub = await ConnectAsync(s_hub);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), fleet.AggregatorEnd());

        await aggregator.MeetsAsync(Fleet.Trainer(5));
        Assert.Null(_lostOnce);
        var filters = new PresenceFilters(hub, fleet.AggregatorEnd());
        Assert.Equal([lost, "flameedge/fleet/device/alive"], filters.Of([new(Fleet.Trainer(5), new("device"))], filters.Choose()));
    }

    private Task<MqttSession> ConnectAsync(AgentId agent, TimeProvider? time = null, string? profile = null) =>
        MqttSession.ConnectAsync(
            new() { Broker = _address, BrokerProfile = profile },
            agent,
            time,
            cancellationToken: TestContext.Current.CancellationToken
        );
}
