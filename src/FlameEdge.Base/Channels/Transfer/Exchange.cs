using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// A worker's end of the transfer protocol. It delivers each whole message exactly once, over a port that may lose, repeat and reorder
/// packets.
/// </summary>
/// <remarks>
/// Thread-safe. It uses only its port and time provider, so tests need no network or real clock. The caller reports arrivals and
/// departures. Sends that are awaited one after the other keep their order; concurrent sends may not.
/// </remarks>
internal sealed partial class Exchange : IAsyncDisposable
{
    private static readonly TimeSpan s_tickPeriod = TimeSpan.FromMilliseconds(50);

    // The longest time that a packet of QuickPacketBytes takes.
    private static readonly TimeSpan s_quickPacket = TimeSpan.FromSeconds(4);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<WorkerId, Peer> _peers = new(
        Comparer<WorkerId>.Create(static (left, right) => string.CompareOrdinal(left.Value, right.Value))
    );
    private readonly IPacketPort _port;
    private readonly TransferOptions _options;
    private readonly TimeProvider _time;
    private readonly Func<ulong> _nextMessageId;
    private readonly Mailbox _mailbox;
    private readonly OutgoingTransfers _outbox;
    private readonly Inbox _inbox;
    private readonly PacketPump _pump;
    private readonly ITimer _timer;
    private readonly DropCounter _drops;
    private Peer? _lastLeft;
    private uint _answerCount;
    private long _sent;
    private long _received;
    private volatile PeerMeter? _meter;
    private bool _isTicking;
    private bool _isDisposed;

    /// <param name="endpoint">This worker and its possible peers.</param>
    /// <param name="port">Carries the packets.</param>
    /// <param name="options">Chunk size, pacing and limits.</param>
    /// <param name="nextMessageId">
    /// Returns the next message id. Ids are unique in a process, because all its channels share an incarnation.
    /// </param>
    /// <param name="time">The clock for repeats and timeouts.</param>
    /// <param name="logger">Logs dropped packets, once for each cause.</param>
    public Exchange(
        ChannelEndpoint endpoint,
        IPacketPort port,
        TransferOptions options,
        Func<ulong> nextMessageId,
        TimeProvider time,
        ILogger logger
    )
    {
        Endpoint = endpoint;
        _port = port;
        _options = options;
        _nextMessageId = nextMessageId;
        _time = time;
        _drops = new DropCounter(endpoint, _gate, logger);
        _mailbox = new Mailbox(options.MailboxCapacity, OnTaken);
        _outbox = new OutgoingTransfers(endpoint, options, time, _backlogs, Post, Wake);
        _inbox = new Inbox(
            endpoint,
            port,
            options,
            time,
            _mailbox,
            worker => _peers.TryGetValue(worker, out var peer) ? peer.Incarnation : null,
            Answer
        );
        var onFailure = FailureLog.Of(logger, $"Sending a packet of {endpoint.Self} on {endpoint.Channel}");
        _pump = new PacketPump(port, _gate, _outbox.TakeChunk, options.BulkConcurrency, CountSent, onFailure);
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>This worker and its possible peers.</summary>
    public ChannelEndpoint Endpoint { get; }

    /// <summary>
    /// Gets each packet from a planned worker, or a run of it, whose arrival has not been seen, with the sender and its incarnation. It must
    /// return quickly, and copy the bytes to keep them.
    /// </summary>
    public Action<WorkerId, long, ReadOnlySequence<byte>>? Unseen { get; init; }

    /// <inheritdoc cref="PacketPump.IsIdle"/>
    internal bool HasSentAll => _pump.IsIdle;

    /// <inheritdoc cref="Mailbox.IsEmpty"/>
    internal bool IsAllRead => _mailbox.IsEmpty;

    /// <summary>The peers that are present, sorted by name.</summary>
    public IReadOnlyList<Peer> Peers
    {
        get
        {
            lock (_gate)
            {
                return [.. _peers.Values];
            }
        }
    }

    /// <summary>The bytes of the packets that were sent and accepted.</summary>
    public ChannelTraffic Traffic => new(Interlocked.Read(ref _sent), Interlocked.Read(ref _received));

    /// <inheritdoc cref="IPeerMeteredChannel.CountInto"/>
    internal void CountInto(PeerMeter meter) => _meter = meter;

    /// <summary>The number of dropped packets, by reason.</summary>
    public ChannelDrops Drops
    {
        get
        {
            lock (_gate)
            {
                return _drops.Counts;
            }
        }
    }

    /// <summary>The peak number of bytes that were being assembled or waiting for the role.</summary>
    public long PeakAssemblyBytes
    {
        get
        {
            lock (_gate)
            {
                return _inbox.PeakBytes;
            }
        }
    }

    /// <inheritdoc cref="IChannel.SendAsync"/>
    public async Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        MessageLimits.Require(message);
        await ReadyAsync(message, cancellationToken);
        var hash = ContentHash.Of(message.Head.Span, message.Body);
        Outgoing outgoing;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (!_peers.TryGetValue(to, out var peer))
            {
                throw new ChannelException($"worker {to} is not on channel {Endpoint.Channel} of job {Endpoint.Job}; wait until it joins")
                {
                    Fault = ChannelFault.PeerLeft,
                };
            }

            outgoing = Begin(message, hash, [peer], isBroadcast: false, quorum: 1);
        }

        await FinishAsync(outgoing, cancellationToken);
    }

    /// <inheritdoc cref="IChannel.BroadcastAsync"/>
    public async Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken)
    {
        MessageLimits.Require(message);
        await ReadyAsync(message, cancellationToken);
        await MakeRoomAsync(message, cancellationToken);
        var hash = ContentHash.Of(message.Head.Span, message.Body);
        Outgoing outgoing;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (_peers.Count == 0)
            {
                return;
            }

            outgoing = Begin(message, hash, _peers.Values, isBroadcast: true, quorum);
        }

        await FinishAsync(outgoing, cancellationToken);
    }

    /// <inheritdoc cref="IChannel.ReceiveAsync"/>
    public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => _mailbox.ReadAsync(cancellationToken);

    /// <summary>Records that a worker has joined, returned or restarted.</summary>
    public void Arrived(Peer peer)
    {
        lock (_gate)
        {
            var known = _peers.GetValueOrDefault(peer.Worker);
            if (_isDisposed || known == peer)
            {
                return;
            }

            _peers[peer.Worker] = peer;
            _mailbox.Announce(new PeerJoined(peer));
            if (known?.Incarnation != peer.Incarnation)
            {
                // If only its card changed, the peer has not been away, and no packet in transit is lost.
                ResetLag(peer.Worker);
                _inbox.Arrived(peer);
                _outbox.Arrived(peer);
            }

            KeepTicking();
        }
    }

    /// <summary>Records that a worker has left.</summary>
    public void Departed(WorkerId worker)
    {
        lock (_gate)
        {
            if (!_isDisposed && _peers.Remove(worker, out var peer))
            {
                _lastLeft = peer;
                _mailbox.Announce(new PeerLeft(worker));
                ResetLag(worker);
                _outbox.Departed(worker);
            }
        }
    }

    /// <summary>Leaves the channel. Running sends fail, partial messages are dropped, and all peers are forgotten.</summary>
    public void Leave()
    {
        lock (_gate)
        {
            ForgetPeers();
            _outbox.Close($"worker {Endpoint.Self} has left");
            _inbox.Close();
        }
    }

    /// <summary>Requests and offers all unfinished messages again after a reconnect.</summary>
    public void Reconnected()
    {
        lock (_gate)
        {
            if (!_isDisposed)
            {
                _outbox.Reconnected();
                _inbox.Reconnected();
                Wake();
            }
        }
    }

    /// <summary>Processes a received packet. A bad packet never causes an exception: it is counted, logged once and dropped.</summary>
    /// <param name="agent">The agent that published it, as authenticated by the broker.</param>
    /// <param name="from">The worker it claims to come from.</param>
    /// <param name="packet">Its bytes; not kept.</param>
    public void Take(AgentId agent, WorkerId from, ReadOnlySequence<byte> packet)
    {
        if (!Endpoint.Placement.TryGetValue(from, out var placed) || placed != agent)
        {
            // The sender will repeat the packet. By then, this end watches the sender's presence.
            if (Endpoint.Wanted?.Add(from, agent) == true)
            {
                return;
            }

            if (Endpoint.PlacesOnRequest && !Endpoint.Placement.ContainsKey(from))
            {
                lock (_gate)
                {
                    _drops.CountEarly();
                }

                return;
            }

            _drops.CountStranger(from, agent);
            return;
        }

        try
        {
            var bytes = packet.IsSingleSegment ? packet.FirstSpan : packet.ToArray();
            var header = PacketHeader.Read(bytes, out var payload);
            var isEarly = false;
            lock (_gate)
            {
                if (!_isDisposed && IsTimely(from, header, out isEarly))
                {
                    Interlocked.Add(ref _received, packet.Length);
                    _meter?.Add(from, 0, packet.Length);
                    Dispatch(from, header, payload);
                    KeepTicking();
                    if (_lag.Fetches)
                    {
                        ReviewLag();
                    }
                }
            }

            if (isEarly)
            {
                Unseen?.Invoke(from, header.Incarnation, packet);
            }
        }
        catch (PayloadException exception)
        {
            _drops.CountMalformed(from, exception.Message);
        }
    }

    /// <summary>Counts a message that does not name its sender.</summary>
    public void TakeNameless(AgentId agent) => _drops.CountMalformed(new(agent.Value), "the message does not begin with its sender's name");

    public async ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            ForgetPeers();
            _outbox.Close($"worker {Endpoint.Self} has closed the channel");
            _inbox.Close();
        }

        await _timer.DisposeAsync();
        await _pump.DisposeAsync();
        _mailbox.Dispose();
    }

    private Outgoing Begin(Message message, UInt128 hash, IEnumerable<Peer> targets, bool isBroadcast, int quorum, Outgoing? former = null)
    {
        var chunkBytes = Math.Min(MaxChunkBytes, Math.Max(_port.QuickPacketBytes, message.Head.Length));
        if (message.Head.Length > chunkBytes || PacketHeader.CountOf(message.Body.Length, chunkBytes) > PacketHeader.MaximumChunkCount)
        {
            throw new ChannelException(
                $"a message with a head of {message.Head.Length} and a body of {message.Body.Length} bytes "
                    + $"needs too many chunks of {chunkBytes} bytes; raise ChunkBytes or the broker's packet limit"
            );
        }

        // A message of one packet is not offered again while it may still be in transit.
        var whole = message.Head.Length + message.Body.Length;
        var onItsWay =
            _port.Pace + (s_quickPacket * ((double)(whole <= chunkBytes ? whole : message.Head.Length) / _port.QuickPacketBytes));
        var outgoing = new Outgoing(
            _nextMessageId(),
            message,
            hash,
            chunkBytes,
            targets,
            isBroadcast,
            quorum,
            IsBareEnd(message) ? _options.RepeatAfter : _outbox.RepeatAfter + onItsWay,
            _options,
            _time
        )
        {
            Fetches = _backlogs.Fetches,
        };
        outgoing.Completion = former?.Completion ?? outgoing.Completion;
        if (isBroadcast && Backlogs.Counts(message))
        {
            _backlogs.Broadcast(outgoing.Id);
        }

        _outbox.Begin(outgoing);
        KeepTicking();
        return outgoing;
    }

    // Its sender leaves within seconds, so it is repeated early, however slow the line is.
    private static bool IsBareEnd(Message message) => message is { Kind: MessageKind.End, Body.IsEmpty: true };

    // Uses a new id, because a receiver keeps one chunk size for each id. No receiver can have the whole former message.
    private void SendInSmallerChunks(Outgoing former)
    {
        if (former.IsSuperseded)
        {
            former.Completion.TrySetResult();
            return;
        }

        try
        {
            var targets = _peers.Values.Where(peer => former.IsBroadcast || former.Targets.ContainsKey(peer.Worker));
            Begin(former.Message, former.Hash, targets, former.IsBroadcast, former.Quorum, former);
        }
        catch (ChannelException exception)
        {
            former.Completion.TrySetException(exception);
        }
    }

    private int MaxChunkBytes =>
        Math.Clamp(_options.ChunkBytes, 1, Math.Min(PacketHeader.MaximumChunkBytes, _port.MaximumPacketBytes - PacketHeader.Size));

    // A message of one packet has no last chunk to hold back, so the whole message waits.
    private Task ReadyAsync(Message message, CancellationToken cancellationToken) =>
        message.Until is { } until && message.Head.Length + message.Body.Length <= MaxChunkBytes
            ? until.WaitAsync(cancellationToken)
            : Task.CompletedTask;

    private async Task FinishAsync(Outgoing outgoing, CancellationToken cancellationToken)
    {
        try
        {
            if (outgoing.Message.Until is { } until)
            {
                await until.WaitAsync(cancellationToken);
                lock (_gate)
                {
                    Wake();
                }
            }

            await outgoing.Completion.Task.WaitAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is OperationCanceledException || !outgoing.IsReleased)
        {
            lock (_gate)
            {
                _outbox.Abandon(outgoing);
            }

            throw;
        }
    }

    private bool IsTimely(WorkerId from, PacketHeader header, out bool isEarly)
    {
        isEarly = false;
        if (header.ToIncarnation != 0 && header.ToIncarnation != Endpoint.Incarnation)
        {
            _drops.CountStale();
            return false;
        }

        if (IsLateEnd(from, header))
        {
            return true;
        }

        if (!_peers.TryGetValue(from, out var peer) || header.Incarnation > peer.Incarnation)
        {
            _drops.CountEarly();
            isEarly = true;
            return false;
        }

        if (header.Incarnation < peer.Incarnation)
        {
            _drops.CountStale();
            return false;
        }

        return true;
    }

    // On a slow line, a job's end waits behind models, and the news that its sender has left comes first.
    private bool IsLateEnd(WorkerId from, PacketHeader header) =>
        header is { Kind: PacketKind.Whole, MessageKind: MessageKind.End }
        && _peers.Count == 0
        && Endpoint.Role != Endpoint.OtherRole
        && (_lastLeft?.Worker, _lastLeft?.Incarnation) == (from, header.Incarnation);

    private void Dispatch(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        switch (header.Kind)
        {
            case PacketKind.Whole:
                _inbox.TakeWhole(from, header, payload);
                break;
            case PacketKind.Offer:
                _inbox.TakeOffer(from, header, payload);
                break;
            case PacketKind.Chunk:
                _inbox.TakeChunk(from, header, payload);
                break;
            case PacketKind.Mark:
                _inbox.TakeMark(from, header);
                break;
            case PacketKind.Gone:
                _inbox.TakeGone(from, header.MessageId);
                break;
            default:
                _outbox.Answered(from, header, payload);
                break;
        }
    }

    private void Answer(WorkerId to, PacketHeader header, byte[] payload)
    {
        var complete = header with { Incarnation = Endpoint.Incarnation, Floor = _outbox.Floor, Sequence = ++_answerCount };
        Post(new Outbound(to, complete, new ReadOnlySequence<byte>(payload), IsBulk: false));
    }

    private void Post(Outbound packet) => _pump.Post(packet);

    // Wakes the pump only if there are chunks. With small messages, waking it for each receipt would cost a tenth of a round's time.
    private void Wake()
    {
        if (_outbox.HasChunks)
        {
            _pump.Wake();
        }
    }

    private void OnTaken(long bytes)
    {
        lock (_gate)
        {
            _inbox.Taken(bytes);
        }
    }

    private void CountSent(Outbound packet, long bytes)
    {
        Interlocked.Add(ref _sent, bytes);
        if (_meter is not { } meter)
        {
            return;
        }

        if (packet.To is { } receiver)
        {
            meter.Add(receiver, bytes, 0);
            return;
        }

        foreach (var peer in Listeners)
        {
            meter.Add(peer.Worker, bytes, 0);
        }
    }

    private void Tick()
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _outbox.TakeTooLarge(_port.RefusedPacketBytes).ForEach(SendInSmallerChunks);
            _outbox.Tick();
            _inbox.Tick();
            if (!_outbox.HasWork && !_inbox.HasWork)
            {
                _isTicking = false;
                _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }
    }

    /// <summary>Starts the timer if there is work. The timer of an idle channel is stopped, so idle channels cost no CPU time.</summary>
    private void KeepTicking()
    {
        if (!_isTicking && (_outbox.HasWork || _inbox.HasWork))
        {
            _isTicking = true;
            _timer.Change(s_tickPeriod, s_tickPeriod);
        }
    }
}
