using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Ring;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>A backend on which one member of a ring sees another only after the first sum has begun.</summary>
internal sealed class LatePresence(IChannelBackend inner, WorkerId watcher, WorkerId late) : IChannelBackend
{
    public string Name => inner.Name;

    public async ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
    {
        var channel = await inner.OpenAsync(endpoint, cancellationToken);
        return endpoint.Self == watcher ? new LateChannel(channel, late) : channel;
    }

    public ValueTask DisposeAsync() => inner.DisposeAsync();

    private sealed class LateChannel(IChannel inner, WorkerId late) : IChannel
    {
        private bool _hasBegun;

        public ChannelEndpoint Endpoint => inner.Endpoint;

        public IReadOnlyList<Peer> Peers => inner.Peers;

        public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) => inner.JoinAsync(card, cancellationToken);

        public Task LeaveAsync(CancellationToken cancellationToken) => inner.LeaveAsync(cancellationToken);

        public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) =>
            inner.SendAsync(to, message, cancellationToken);

        public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) =>
            inner.BroadcastAsync(message, quorum, cancellationToken);

        public async IAsyncEnumerable<ChannelEvent> ReceiveAsync([EnumeratorCancellation] CancellationToken cancellationToken)
        {
            PeerJoined? held = null;
            await foreach (var item in inner.ReceiveAsync(cancellationToken))
            {
                if (!_hasBegun && item is PeerJoined joined && joined.Worker == late)
                {
                    held = joined;
                    continue;
                }

                _hasBegun |= IsBegin(item);
                yield return item;
                if (_hasBegun && held is not null)
                {
                    yield return held;
                    held = null;
                }
            }
        }

        public ValueTask DisposeAsync() => inner.DisposeAsync();

        private static bool IsBegin(ChannelEvent item) =>
            item is MessageArrived { Message.Kind: MessageKind.Ring } arrived
            && FederatedJson.Read(arrived.Message.Head.Span, RingJson.Default.RingHead).Kind == RingHead.Begin;
    }
}
