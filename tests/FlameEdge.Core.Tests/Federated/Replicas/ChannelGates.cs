using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>Holds chosen messages and presence cards back until the test lets them pass. Broadcasts always pass.</summary>
internal sealed class ChannelGates
{
    private readonly ConcurrentQueue<Gate> _gates = new();
    private readonly ConcurrentQueue<Sent> _passed = new();

    /// <summary>What the backend has accepted so far.</summary>
    public IEnumerable<Sent> Passed => _passed;

    /// <summary>Chooses what is lost, although its send succeeds.</summary>
    public Func<Sent, bool> Loses { get; init; } = static _ => false;

    /// <summary>Closes a gate for what is sent from now on.</summary>
    public Gate Hold(Func<Sent, bool> fits)
    {
        var gate = new Gate(fits);
        _gates.Enqueue(gate);
        return gate;
    }

    /// <summary>Puts the gates in front of a backend.</summary>
    public IChannelBackend Around(IChannelBackend inner) => new Backend(inner, this);

    private async Task PassAsync(Sent sent, Func<Task> send, CancellationToken cancellationToken)
    {
        foreach (var gate in _gates)
        {
            await gate.PassAsync(sent, cancellationToken);
        }

        await (Loses(sent) ? Task.CompletedTask : send());
        _passed.Enqueue(sent);
    }

    /// <summary>A message with its receiver and kind, or a presence card.</summary>
    internal sealed record Sent(WorkerId From, WorkerId? To, MessageKind? Kind, PeerCard? Card);

    internal sealed class Gate(Func<Sent, bool> fits)
    {
        private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int _count;

        /// <summary>How many sends have reached the gate.</summary>
        public int Count => Volatile.Read(ref _count);

        public void Open() => _opened.TrySetResult();

        public async Task PassAsync(Sent sent, CancellationToken cancellationToken)
        {
            if (fits(sent))
            {
                Interlocked.Increment(ref _count);
                await _opened.Task.WaitAsync(cancellationToken);
            }
        }
    }

    private sealed class Backend(IChannelBackend inner, ChannelGates gates) : IChannelBackend
    {
        public string Name => inner.Name;

        public async ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken) =>
            new GatedChannel(await inner.OpenAsync(endpoint, cancellationToken), gates);

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }

    private sealed class GatedChannel(IChannel inner, ChannelGates gates) : IChannel
    {
        public ChannelEndpoint Endpoint => inner.Endpoint;

        public IReadOnlyList<Peer> Peers => inner.Peers;

        public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) =>
            gates.PassAsync(new(Endpoint.Self, null, null, card), () => inner.JoinAsync(card, cancellationToken), cancellationToken);

        public Task LeaveAsync(CancellationToken cancellationToken) => inner.LeaveAsync(cancellationToken);

        public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) =>
            gates.PassAsync(
                new(Endpoint.Self, to, message.Kind, null),
                () => inner.SendAsync(to, message, cancellationToken),
                cancellationToken
            );

        public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) =>
            inner.BroadcastAsync(message, quorum, cancellationToken);

        public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => inner.ReceiveAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
