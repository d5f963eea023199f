using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Channels.InMemory;

/// <summary>
/// A worker's end of an in-memory channel. Messages are copied, as a network would, so a sender may reuse its buffers at once.
/// </summary>
internal sealed class MemoryChannel : IChannel, IPlacedChannel, IMeteredChannel, IPeerMeteredChannel
{
    private readonly MemoryHub _hub;
    private readonly PlacementDictionary _placement;
    private readonly Mailbox _mailbox;
    private readonly Lock _gate = new();
    private readonly SortedDictionary<WorkerId, Presence> _peers = new(
        Comparer<WorkerId>.Create(static (left, right) => string.CompareOrdinal(left.Value, right.Value))
    );
    private readonly Dictionary<MessageKind, CancellationTokenSource> _repairs = [];
    private readonly List<Task> _laggards = [];
    private CancellationTokenSource _joined = new();
    private PeerCard _card = new(0);
    private bool _isHere;
    private bool _isFenced;
    private bool _isDisposed;
    private long _sent;
    private long _received;
    private volatile PeerMeter? _meter;

    public MemoryChannel(MemoryHub hub, ChannelEndpoint endpoint, int capacity)
    {
        _hub = hub;
        _mailbox = new Mailbox(capacity);
        _placement = new PlacementDictionary(endpoint.Placement);
        Endpoint = endpoint with { Placement = _placement };
    }

    public ChannelEndpoint Endpoint { get; }

    public IReadOnlyList<Peer> Peers
    {
        get
        {
            lock (_gate)
            {
                return [.. _peers.Values.Select(presence => presence.Peer)];
            }
        }
    }

    public bool IsJoined => Volatile.Read(ref _isHere);

    public ChannelTraffic Traffic => new(Interlocked.Read(ref _sent), Interlocked.Read(ref _received));

    public void CountInto(PeerMeter meter) => _meter = meter;

    public Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _card = card;
            _isHere = true;
            if (_joined.IsCancellationRequested)
            {
                _joined = new CancellationTokenSource();
            }
        }

        _hub.Join(this);
        return Task.CompletedTask;
    }

    public Task PlaceAsync(IReadOnlyDictionary<WorkerId, AgentId> placement, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            foreach (var worker in _placement.Replace(placement).Where(_peers.Remove))
            {
                _mailbox.Announce(new PeerLeft(worker));
            }
        }

        _hub.Introduce(this);
        return Task.CompletedTask;
    }

    public Task LeaveAsync(CancellationToken cancellationToken)
    {
        Depart();
        return Task.CompletedTask;
    }

    public async Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        MessageLimits.Require(message);
        await (message.Until ?? Task.CompletedTask).WaitAsync(cancellationToken);
        var presence = Find(to);

        // Counted first, because the answer may arrive before this method continues.
        Interlocked.Add(ref _sent, SizeOf(message));
        await HandAsync(presence, new SharedCopy(message, holders: 1), cancellationToken);
    }

    public async Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken)
    {
        MessageLimits.Require(message);
        await (message.Until ?? Task.CompletedTask).WaitAsync(cancellationToken);
        var (present, repair) = BeginBroadcast(message.Kind);
        if (present.Length == 0)
        {
            return;
        }

        Interlocked.Add(ref _sent, SizeOf(message));
        var copy = new SharedCopy(message, present.Length);
        var pending = present.Select(presence => HandOrGiveUpAsync(presence, copy, repair)).ToList();
        lock (_gate)
        {
            _laggards.RemoveAll(task => task.IsCompleted);
            _laggards.AddRange(pending);
        }

        var holding = 0;
        await using var finished = Task.WhenEach(pending).GetAsyncEnumerator(cancellationToken);
        while (holding < quorum && await finished.MoveNextAsync())
        {
            holding += await finished.Current ? 1 : 0;
        }
    }

    public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => _mailbox.ReadAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        Task[] unfinished;
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            foreach (var repair in _repairs.Values)
            {
                repair.Cancel();
            }

            unfinished = [.. _laggards];
        }

        Depart();
        await Task.WhenAll(unfinished);
        _mailbox.Dispose();
    }

    /// <summary>
    /// Stops this end because another run of the worker has taken over. It sends and receives nothing more, and peers see no departure.
    /// </summary>
    internal void Fence()
    {
        lock (_gate)
        {
            _isFenced = true;
            _isHere = false;
            _peers.Clear();
            EndPresence();
        }
    }

    /// <summary>Adds a worker to the peers, if the plan lets the two meet.</summary>
    internal void Meet(MemoryChannel other)
    {
        lock (_gate)
        {
            if (!Endpoint.Placement.TryGetValue(other.Endpoint.Self, out var agent) || agent != other.Endpoint.Agent)
            {
                return;
            }

            var peer = new Peer(other.Endpoint.Self, other.Endpoint.Incarnation, other._card);
            if (_peers.TryGetValue(peer.Worker, out var known) && known.Peer == peer && known.Channel == other)
            {
                return;
            }

            _peers[peer.Worker] = new Presence(peer, other, other._joined.Token);
            _mailbox.Announce(new PeerJoined(peer));
        }
    }

    /// <summary>Removes a worker that has left from the peers.</summary>
    internal void Part(MemoryChannel other)
    {
        lock (_gate)
        {
            if (_peers.TryGetValue(other.Endpoint.Self, out var known) && known.Channel == other)
            {
                _peers.Remove(other.Endpoint.Self);
                _mailbox.Announce(new PeerLeft(other.Endpoint.Self));
            }
        }
    }

    // This runs under locks, so waiting senders continue on other threads.
    // The task is not awaited: its callbacks only cancel waits, which cannot fail.
    private void EndPresence() => _ = _joined.CancelAsync();

    private static long SizeOf(Message message) => message.Head.Length + message.Body.Length;

    private void Depart()
    {
        lock (_gate)
        {
            if (!_isHere)
            {
                return;
            }

            _isHere = false;
            _peers.Clear();
            EndPresence();
        }

        _hub.Leave(this);
    }

    private Presence Find(WorkerId to)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            RequireUnfenced();
            return _peers.TryGetValue(to, out var presence) ? presence : throw Gone(to);
        }
    }

    private (Presence[] Present, CancellationToken Repair) BeginBroadcast(MessageKind kind)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            RequireUnfenced();
            if (_repairs.Remove(kind, out var former))
            {
                former.Cancel();
            }

            var repair = _repairs[kind] = new CancellationTokenSource();
            return ([.. _peers.Values], repair.Token);
        }
    }

    private void RequireUnfenced()
    {
        if (_isFenced)
        {
            throw new ChannelException($"a newer run of worker {Endpoint.Self} has joined {Endpoint.Channel}; stop this one")
            {
                Fault = ChannelFault.Fenced,
            };
        }
    }

    private async Task HandAsync(Presence presence, SharedCopy copy, CancellationToken cancellationToken)
    {
        // A receiver must see its peer arrive before that peer's first message.
        _hub.WaitForJoin();
        using var present = CancellationTokenSource.CreateLinkedTokenSource(presence.Present, cancellationToken);
        try
        {
            await presence.Channel._mailbox.ReserveAsync(present.Token);
        }
        catch (OperationCanceledException)
        {
            copy.Release();
            cancellationToken.ThrowIfCancellationRequested();
            throw Gone(presence.Peer.Worker);
        }

        _meter?.Add(presence.Peer.Worker, SizeOf(copy.Message), 0);
        presence.Channel.Accept(new MessageArrived(Endpoint.Self, Endpoint.Incarnation, copy.Message, new BufferOwner(copy.Release)));
    }

    private async Task<bool> HandOrGiveUpAsync(Presence presence, SharedCopy copy, CancellationToken repair)
    {
        try
        {
            await HandAsync(presence, copy, repair);
            return true;
        }
        catch (Exception exception) when (exception is ChannelException or OperationCanceledException)
        {
            return false;
        }
    }

    private void Accept(MessageArrived message)
    {
        Interlocked.Add(ref _received, SizeOf(message.Message));
        _meter?.Add(message.Worker, 0, SizeOf(message.Message));
        _mailbox.Deliver(message);
    }

    private ChannelException Gone(WorkerId worker) =>
        new($"worker {worker} is not on channel {Endpoint.Channel} of job {Endpoint.Job}; wait until it joins")
        {
            Fault = ChannelFault.PeerLeft,
        };

    private sealed record Presence(Peer Peer, MemoryChannel Channel, CancellationToken Present);

    /// <summary>One copy of a message for all receivers. The last one to dispose it releases the buffer.</summary>
    private sealed class SharedCopy
    {
        private readonly byte[] _buffer;
        private int _holders;

        public SharedCopy(Message message, int holders)
        {
            _holders = holders;
            var length = checked((int)message.Body.Length);
            _buffer = ArrayPool<byte>.Shared.Rent(length);
            message.Body.CopyTo(_buffer);
            Message = message with { Head = message.Head.ToArray(), Body = new ReadOnlySequence<byte>(_buffer, 0, length) };
        }

        public Message Message { get; }

        public void Release()
        {
            if (Interlocked.Decrement(ref _holders) == 0)
            {
                ArrayPool<byte>.Shared.Return(_buffer);
            }
        }
    }
}
