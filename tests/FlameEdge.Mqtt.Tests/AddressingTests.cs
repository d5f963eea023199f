using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Which topics a channel uses, also for an agent whose broker has only the lines of <c>bridge.conf</c> for jobs.</summary>
[Trait("group", "broker")]
public sealed class AddressingTests : IAsyncLifetime
{
    private const string Data = "flameedge/data/contract/param-channel/default";
    private readonly ConcurrentStack<IAsyncDisposable> _parts = new();
    private readonly HostedBroker _hosted = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => await Keep(_hosted).StartAsync();

    public async ValueTask DisposeAsync()
    {
        while (_parts.TryPop(out var part))
        {
            await part.DisposeAsync();
        }
    }

    [Theory]
    [InlineData(true, "_all")]
    [InlineData(false, "device-0 device-1")]
    public async Task Only_a_shared_broadcast_is_published_once_and_any_other_once_for_each_agent(bool isShared, string receivers)
    {
        var fleet = new Fleet(3, trainerAgent: static index => $"device-{index % 2}");
        var aggregator = await SitAsync(await ConnectAsync(_hosted.Port, "hub"), fleet.AggregatorEnd());
        MqttSession[] devices = [await ConnectAsync(_hosted.Port, "device-0"), await ConnectAsync(_hosted.Port, "device-1")];
        foreach (var index in Enumerable.Range(0, 3))
        {
            await SitAsync(devices[index % 2], fleet.TrainerEnd(index));
            await aggregator.MeetsAsync(Fleet.Trainer(index));
        }

        await aggregator
            .Channel.BroadcastAsync(new() { Kind = MessageKind.Model, IsShared = isShared }, 3, Token)
            .WaitAsync(Seat.Bound, Token);

        Assert.Equal(
            receivers.Split(' ').Select(static receiver => $"{Data}/hub/{receiver}/trainer"),
            _hosted
                .Published.Where(static topic => topic.StartsWith($"{Data}/hub/", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Workers_of_one_agent_send_each_other_nothing_through_the_broker()
    {
        var fleet = new Fleet(1, trainerAgent: static _ => "hub");
        var hub = await ConnectAsync(_hosted.Port, "hub");
        var aggregator = await SitAsync(hub, fleet.AggregatorEnd());
        var trainer = await SitAsync(hub, fleet.TrainerEnd(0));
        await trainer.MeetsAsync(Fleet.Aggregator);

        await trainer.Channel.SendAsync(Fleet.Aggregator, new() { Kind = MessageKind.Update }, Token).WaitAsync(Seat.Bound, Token);

        await aggregator.ReceivesAsync(1);
        Assert.DoesNotContain(_hosted.Published, static topic => topic.Contains("/hub/hub", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_trainer_behind_a_bridge_gets_its_own_copy_of_a_shared_model()
    {
        var fleet = new Fleet(2);
        var (broker, site) = await BridgeAsync("device-0");
        var aggregator = await SitAsync(await ConnectAsync(broker.Port, "hub"), fleet.AggregatorEnd());
        var far = await SitAsync(await ConnectAsync(site.Port, "device-0"), fleet.TrainerEnd(0));
        var near = await SitAsync(await ConnectAsync(broker.Port, "device-1"), fleet.TrainerEnd(1));
        await aggregator.MeetsAsync(Fleet.Trainer(0), Fleet.Trainer(1));
        var body = new byte[1_000_000];
        new Random(1).NextBytes(body);

        var model = new Message
        {
            Kind = MessageKind.Model,
            Body = new(body),
            IsShared = true,
        };
        await aggregator.Channel.BroadcastAsync(model, 2, Token).WaitAsync(Seat.Bound, Token);

        await Task.WhenAll(far.ReceivesAsync(1), near.ReceivesAsync(1));
        Assert.Equal([body, body], far.Messages.Concat(near.Messages).Select(static message => message.Body));
    }

    [Fact]
    public async Task An_aggregator_behind_a_bridge_learns_from_the_controller_that_a_trainer_is_lost()
    {
        var fleet = new Fleet(1);
        var (broker, site) = await BridgeAsync("hub");
        var line = Keep(new TcpProxy(() => broker.Port));
        var (boss, hub, device) = (
            await ConnectAsync(broker.Port, "boss"),
            await ConnectAsync(site.Port, "hub"),
            await ConnectAsync(line.Port, "device-0")
        );
        var job = fleet.AggregatorEnd().Job;
        await SitAsync(boss, ContentEndpoint.OfController(job, boss.Agent, [hub.Agent, device.Agent], 1));
        await SitAsync(hub, ContentEndpoint.OfAgent(job, hub.Agent, boss.Agent, 1));
        var aggregator = await SitAsync(hub, fleet.AggregatorEnd());
        await SitAsync(device, fleet.TrainerEnd(0));
        await aggregator.MeetsAsync(Fleet.Trainer(0));

        line.Cut(staysDown: true);

        await aggregator.UntilAsync(static events => events.Contains(new PeerLeft(Fleet.Trainer(0))), "the departure");
        line.Restore();
        await aggregator.MeetsAsync(Fleet.Trainer(0));
    }

    private async Task<(Mosquitto Fleet, Mosquitto Site)> BridgeAsync(string agent)
    {
        var broker = Keep(await Mosquitto.StartAsync());
        string[] bridge =
        [
            "connection site",
            $"address 127.0.0.1:{broker.Port}",
            "notifications_local_only true",
            "notification_topic flameedge/fleet/_bridge/alive",
            $"topic flameedge/fleet/{agent}/alive out 1",
            $"topic flameedge/here/+/+/+/{agent}/+ out 1",
            $"topic flameedge/data/+/+/+/{agent}/+/+ out 0",
            $"topic flameedge/here/+/+/+/+/{agent} in 1",
            $"topic flameedge/data/+/+/+/+/{agent}/+ in 0",
        ];
        return (broker, Keep(await Mosquitto.StartAsync(new MosquittoSetup { More = bridge })));
    }

    private async Task<MqttSession> ConnectAsync(int port, string agent)
    {
        var options = LongLimits.At(new($"mqtt://127.0.0.1:{port}"));
        options.ReconnectAfter = TimeSpan.FromMilliseconds(50);
        options.Presence.LostGrace = TimeSpan.FromMilliseconds(100);
        options.Transfer.RepeatAfter = TimeSpan.FromMinutes(10); // A repeat would hide a missing copy.
        options.Transfer.RepeatAtMost = options.Transfer.RepeatAfter;
        return Keep(await MqttSession.ConnectAsync(options, new AgentId(agent), cancellationToken: Token));
    }

    private async Task<Seat> SitAsync(MqttSession session, ChannelEndpoint end) =>
        Keep(await Seat.TakeAsync(new MqttChannelBackend(session), end));

    private T Keep<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Push(part);
        return part;
    }
}
