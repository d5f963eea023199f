using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Channels.Transfer;

/// <content>Keeps a sender from flooding a slow line. The caller carries the notes, on a path that no model blocks.</content>
internal sealed partial class Exchange
{
    private readonly Backlogs _backlogs = new();

    // The first and the newest overdue broadcast of each peer. The first is from before this worker met the peer.
    private readonly Dictionary<WorkerId, (ulong First, ulong Newest)> _overdue = [];
    private LagNote _lag;

    /// <summary>Called under the lock when <see cref="Lag"/> has changed. It must return quickly. Without it, no model waits.</summary>
    internal Action? LagChanged { get; init; }

    /// <summary>What this worker's presence must say. While it fetches, the caller unsubscribes from the role's topic.</summary>
    internal LagNote Lag
    {
        get
        {
            lock (_gate)
            {
                return _lag;
            }
        }
    }

    /// <summary>The peers that take packets for their whole role.</summary>
    internal IReadOnlyList<Peer> Listeners
    {
        get
        {
            lock (_gate)
            {
                return [.. _peers.Values.Where(peer => !_backlogs.Fetches(peer.Worker))];
            }
        }
    }

    /// <summary>Takes the note of a peer that is present.</summary>
    internal void TakeLag(WorkerId from, LagNote note)
    {
        lock (_gate)
        {
            if (!_peers.ContainsKey(from))
            {
                return;
            }

            var overdue = note.Overdue ?? 0;
            _overdue[from] = (_overdue.TryGetValue(from, out var known) ? known.First : overdue, overdue);
            _backlogs.NoteFetches(from, note.Fetches);
            ReviewLag();
        }
    }

    /// <summary>Tells all peers that their packets may wait behind others on this line, so that their sends do not time out.</summary>
    internal void AnnounceBusy()
    {
        lock (_gate)
        {
            if (!_isDisposed && _peers.Count > 0)
            {
                var sign = new PacketHeader
                {
                    Kind = PacketKind.Receipt,
                    Incarnation = Endpoint.Incarnation,
                    MessageId = OutgoingTransfers.BusyId,
                };
                Post(new Outbound(_peers.Count == 1 ? _peers.Keys.First() : null, sign, default, IsBulk: false));
            }
        }
    }

    /// <summary>The bytes of large messages that have come from a peer, also of those that are not complete.</summary>
    internal long BytesFrom(WorkerId worker)
    {
        lock (_gate)
        {
            return _inbox.BytesFrom(worker);
        }
    }

    // Quick rounds would queue many models before a slow receiver has left the role's topic. So the fourth waits for that, briefly.
    private async Task MakeRoomAsync(Message message, CancellationToken cancellationToken)
    {
        if (LagChanged is null || !Backlogs.Counts(message))
        {
            return;
        }

        Task room;
        lock (_gate)
        {
            room = _backlogs.Review();
            ReviewLag();
        }

        if (!room.IsCompleted)
        {
            await Signal.AnyAsync(_options.RepeatAtMost, _time, cancellationToken, room);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private void ResetLag(WorkerId worker)
    {
        _overdue.Remove(worker);
        if (_peers.ContainsKey(worker))
        {
            _backlogs.Arrived(worker);
        }
        else
        {
            _backlogs.Departed(worker);
        }

        ReviewLag();
    }

    private void ForgetPeers()
    {
        _peers.Clear();
        _lastLeft = null;
        _overdue.Clear();
        _backlogs.Clear();
        ReviewLag();
    }

    private void ReviewLag()
    {
        var lag = new LagNote(_backlogs.Overdue, IsBehind());
        if (lag != _lag)
        {
            _lag = lag;
            LagChanged?.Invoke();
        }
    }

    // With several peers the worker stays on the topic, because it would miss the broadcasts of the others too.
    private bool IsBehind()
    {
        if (_peers.Count != 1 || _overdue.Count != 1)
        {
            return false;
        }

        var (sender, (first, newest)) = _overdue.First();
        return newest > first && newest > _inbox.NewestBroadcastOf(sender);
    }
}
