using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>
/// A channel that is read before its role starts. Events that arrive meanwhile are kept in order for the role. Later data reports are
/// answered here, so roles need not know of the agreement.
/// </summary>
/// <param name="inner">The channel; disposed with this one.</param>
/// <param name="mark">The marker that the worker announces when it joins: one of the constants of <see cref="PeerCard"/>.</param>
internal sealed class AgreeingChannel(IChannel inner, string mark, TimeProvider time)
    : IChannel,
        IMeteredChannel,
        IPeerMeteredChannel,
        IDirectChannel,
        ISlowChannel
{
    private readonly Queue<ChannelEvent> _held = [];
    private readonly CancellationTokenSource _stopping = new();
    private IAsyncEnumerator<ChannelEvent>? _events;
    private Task<bool>? _next;

    /// <summary>Handles reports that arrive while the role runs; it must be quick. If it is null, such reports are dropped.</summary>
    public Action<MessageArrived>? LateReport { get; set; }

    /// <summary>Called for peers that join while the role runs; it must be quick. May be null.</summary>
    public Action<Peer>? Joined { get; set; }

    public ChannelEndpoint Endpoint => inner.Endpoint;

    public IReadOnlyList<Peer> Peers => inner.Peers;

    public ChannelTraffic Traffic => (inner as IMeteredChannel)?.Traffic ?? default;

    public void CountInto(PeerMeter meter) => (inner as IPeerMeteredChannel)?.CountInto(meter);

    public bool HasDetourTo(WorkerId peer) => (inner as IDirectChannel)?.HasDetourTo(peer) == true;

    public long ProgressOf(WorkerId peer) => (inner as ISlowChannel)?.ProgressOf(peer) ?? 0;

    public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) =>
        inner.JoinAsync(card with { Data = mark }, cancellationToken);

    public Task LeaveAsync(CancellationToken cancellationToken) => inner.LeaveAsync(cancellationToken);

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) =>
        inner.SendAsync(to, message, cancellationToken);

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) =>
        inner.BroadcastAsync(message, quorum, cancellationToken);

    /// <summary>Keeps an event for the role.</summary>
    public void Hold(ChannelEvent item) => _held.Enqueue(item);

    /// <summary>Returns the next event; null if <paramref name="wait"/> is over first, or if the channel has ended.</summary>
    public async Task<ChannelEvent?> NextAsync(TimeSpan wait, CancellationToken cancellationToken)
    {
        _events ??= inner.ReceiveAsync(_stopping.Token).GetAsyncEnumerator(CancellationToken.None);
        _next ??= _events.MoveNextAsync().AsTask();
        try
        {
            if (!await _next.WaitAsync(wait.Bounded(), time, cancellationToken))
            {
                return null;
            }
        }
        catch (TimeoutException) when (!_next.IsFaulted)
        {
            // An event that has arrived just after the timeout stays for the next call.
            return null;
        }

        _next = null;
        return _events.Current;
    }

    public async IAsyncEnumerable<ChannelEvent> ReceiveAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (_held.TryDequeue(out var kept))
        {
            yield return kept;
        }

        while (await NextAsync(Timeout.InfiniteTimeSpan, cancellationToken) is { } item)
        {
            if (
                item is MessageArrived arrived
                && DataMessage.HeadOf(arrived.Message) is { Step: DataHead.Report or DataHead.Description } head
            )
            {
                using (arrived)
                {
                    if (head.Step == DataHead.Report)
                    {
                        LateReport?.Invoke(arrived);
                    }
                }

                continue;
            }

            if (item is PeerJoined joined)
            {
                Joined?.Invoke(joined.Peer);
            }

            yield return item;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();

        // A failed read matters only to a reader, which got the failure from NextAsync or has stopped reading.
        await (_next ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_next is { IsCompletedSuccessfully: true, Result: true })
        {
            (_events!.Current as IDisposable)?.Dispose(); // A read was started, so the enumerator is not null.
        }

        if (_events is not null)
        {
            await _events.DisposeAsync();
        }

        while (_held.TryDequeue(out var kept))
        {
            (kept as IDisposable)?.Dispose();
        }

        await inner.DisposeAsync();
        _stopping.Dispose();
    }
}
