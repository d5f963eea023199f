using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>A worker's end of a channel that reaches the whole fleet, and during a cut only its own site.</summary>
internal sealed class BridgedChannel : IChannel, IPlacedChannel
{
    private const int Capacity = 4096;
    private readonly Channel<ChannelEvent> _events = Channel.CreateUnbounded<ChannelEvent>();
    private readonly MemoryChannel[] _ends;
    private readonly BackgroundLoop _forwarding;
    private volatile bool _isCut;
    private volatile PeerCard? _card;

    public BridgedChannel(MemoryHub fleet, MemoryHub site, ChannelEndpoint endpoint, bool isCut)
    {
        _isCut = isCut;
        _ends = [new(fleet, endpoint, Capacity), new(site, endpoint, Capacity)];
        _forwarding = new(token => Task.WhenAll(_ends.Select(end => ForwardAsync(end, token))));
    }

    public ChannelEndpoint Endpoint => Present.Endpoint;

    public IReadOnlyList<Peer> Peers => Present.Peers;

    public bool IsJoined => _card is not null;

    private MemoryChannel Present => _ends[_isCut ? 1 : 0];

    public async Task SwitchAsync(bool isCut)
    {
        var peers = Peers;
        await Present.LeaveAsync(CancellationToken.None);
        _isCut = isCut;
        peers.ToList().ForEach(peer => _events.Writer.TryWrite(new PeerLeft(peer.Worker)));
        try
        {
            await (_card is { } card ? Present.JoinAsync(card, CancellationToken.None) : Task.CompletedTask);
        }
        catch (ChannelException exception) when (exception.Fault == ChannelFault.Fenced)
        {
            // The worker has moved meanwhile. As at a broker, its peers ignore this run.
        }
    }

    public Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        _card = card;
        return Present.JoinAsync(card, cancellationToken);
    }

    public Task LeaveAsync(CancellationToken cancellationToken)
    {
        _card = null;
        return Present.LeaveAsync(cancellationToken);
    }

    public Task PlaceAsync(IReadOnlyDictionary<WorkerId, AgentId> placement, CancellationToken cancellationToken) =>
        Task.WhenAll(_ends.Select(end => end.PlaceAsync(placement, cancellationToken)));

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) =>
        Present.SendAsync(to, message, cancellationToken);

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) =>
        Present.BroadcastAsync(message, quorum, cancellationToken);

    public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) =>
        _events.Reader.ReadAllAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        _card = null;
        if (_events.Writer.TryComplete())
        {
            await _forwarding.DisposeAsync();
            await Task.WhenAll(_ends.Select(static end => end.DisposeAsync().AsTask()));
        }
    }

    private async Task ForwardAsync(MemoryChannel end, CancellationToken cancellationToken)
    {
        await foreach (var happened in end.ReceiveAsync(cancellationToken))
        {
            _events.Writer.TryWrite(happened);
        }
    }
}
