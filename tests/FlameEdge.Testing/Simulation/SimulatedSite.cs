using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;

namespace FlameEdge.Testing.Simulation;

/// <summary>Gateways behind a bridge. During a cut their own broker still answers, and their workers still meet each other.</summary>
internal sealed class SimulatedSite(SimulatedFleet fleet)
{
    private readonly MemoryHub _hub = new();
    private readonly ConcurrentQueue<BridgedChannel> _channels = [];
    private readonly List<Device> _devices = [];
    private volatile bool _isCut;
    private volatile bool _dropsChannels;

    /// <summary>Restarts a gateway at this site.</summary>
    public async Task AddAsync(Device device)
    {
        await device.StopAsync();
        device.Adapt = setup => setup with { OpenBackends = () => [new Backend(this, fleet.Hub)] };
        _devices.Add(device);
        await device.SwitchOnAsync();
    }

    public Task CutAsync() => SwitchAsync(isCut: true);

    /// <summary>The bridge carries the fleet's messages, but none between workers. Call it before a job starts.</summary>
    public void DropChannels() => _dropsChannels = true;

    /// <summary>Ends the cut. The bridge has kept nothing of that time.</summary>
    public Task MendAsync() => SwitchAsync(isCut: false);

    private async Task SwitchAsync(bool isCut)
    {
        fleet.Clock.Settle();
        _isCut = isCut;
        _devices.ForEach(device => device.Line?.IsBridgeCut = isCut);
        foreach (var channel in _channels)
        {
            await channel.SwitchAsync(isCut);
            fleet.Clock.Settle();
        }
    }

    private sealed class Backend(SimulatedSite site, MemoryHub fleet) : IChannelBackend
    {
        private readonly ConcurrentQueue<BridgedChannel> _opened = [];

        public string Name => "mqtt";

        public ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
        {
            var channel = new BridgedChannel(
                fleet,
                site._hub,
                endpoint,
                site._isCut || (site._dropsChannels && endpoint.Channel.Value != "spec")
            );
            _opened.Enqueue(channel);
            site._channels.Enqueue(channel);
            return ValueTask.FromResult<IChannel>(channel);
        }

        public async ValueTask DisposeAsync()
        {
            while (_opened.TryDequeue(out var channel))
            {
                await channel.DisposeAsync();
            }
        }
    }
}
