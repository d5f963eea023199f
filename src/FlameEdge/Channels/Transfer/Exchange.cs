using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Channels.Transfer;

/// <summary>A worker's end of the transfer protocol: whole messages over a port that may lose, repeat and reorder packets, each delivered exactly once.</summary>
/// <remarks>It knows neither network nor clock but by its port and time provider, so it is tested without either. Who is present is told to it.
/// Thread-safe. Order is kept for sends that are awaited one after the other; nothing is promised between messages under way together.</remarks>
public sealed partial class Exchange : IAsyncDisposable
{
    private static readonly TimeSpan s_tickPeriod = TimeSpan.FromMilliseconds(50);

    // What a packet of QuickPacketBytes takes at most.
    private static readonly TimeSpan s_quickPacket = TimeSpan.FromSeconds(4);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<WorkerId, Peer> _peers = new(
        Comparer<WorkerId>.Create(static (left, right) => string.CompareOrdinal(left.Value, right.Value))
    );
    private readonly IPacketPort _port;
    private readonly TransferOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Func<ulong> _nextMessageId;
    private readonly Mailbox _mailbox;
    private readonly Outbox _outbox;
    private readonly Inbox _inbox;
    private readonly PacketPump _pump;
    private readonly ITimer _timer;
    private readonly HashSet<string> _complainedAbout = [];
    private ChannelDrops _drops;
    private uint _answerCount;
    private long _sent;
    private long _received;
    private bool _isTicking;
    private bool _isDisposed;

    /// <param name="endpoint">Who stands here.</param>
    /// <param name="port">What carries the packets.</param>
    /// <param name="options">How messages are cut, paced and bounded.</param>
    /// <param name="nextMessageId">Counts messages; unique for a process, because all its channels share an incarnation.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">Hears, once per cause, about packets that were not believed.</param>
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
        _logger = logger;
        _mailbox = new Mailbox(options.MailboxCapacity, OnTaken);
        _outbox = new Outbox(endpoint, options, time, Post, Wake);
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
        _pump = new PacketPump(
            port,
            _gate,
            _outbox.TakeChunk,
            options.BulkConcurrency,
            bytes => Interlocked.Add(ref _sent, bytes),
            onFailure
        );
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Who stands here.</summary>
    public ChannelEndpoint Endpoint { get; }

    /// <summary>Told of packets from workers (or runs of them) that the plan knows and nobody has seen arrive; must be quick.</summary>
    public Action? Unseen { get; init; }

    /// <summary>The same, with the worker and its incarnation.</summary>
    internal Action<WorkerId, long>? UnseenRun { get; init; }

    /// <summary>Who is present, sorted by worker.</summary>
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

    /// <summary>Bytes of packets sent and believed.</summary>
    public ChannelTraffic Traffic => new(Interlocked.Read(ref _sent), Interlocked.Read(ref _received));

    /// <summary>Packets that were not believed.</summary>
    public ChannelDrops Drops
    {
        get
        {
            lock (_gate)
            {
                return _drops;
            }
        }
    }

    /// <summary>The most bytes that were ever being assembled or waiting for the role.</summary>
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

    /// <summary>A worker is there, is there again, or runs anew.</summary>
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
                // Who only tells something else of itself has not been away: nothing on the way is lost.
                _inbox.Arrived(peer);
                _outbox.Arrived(peer);
            }

            KeepTicking();
        }
    }

    /// <summary>A worker has left.</summary>
    public void Departed(WorkerId worker)
    {
        lock (_gate)
        {
            if (!_isDisposed && _peers.Remove(worker))
            {
                _mailbox.Announce(new PeerLeft(worker));
                _outbox.Departed(worker);
            }
        }
    }

    /// <summary>This worker leaves: what it was sending fails, what it was assembling is dropped, nobody is present any more.</summary>
    public void Leave()
    {
        lock (_gate)
        {
            _peers.Clear();
            _outbox.Close($"worker {Endpoint.Self} has left");
            _inbox.Close();
        }
    }

    /// <summary>The connection is new: everything that was on its way is asked for, and told, again.</summary>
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

    /// <summary>Takes a packet in. Never throws for what it reads: bad packets are counted, reported once and dropped.</summary>
    /// <param name="agent">The device that published it, as the broker vouches.</param>
    /// <param name="from">The worker it claims to come from.</param>
    /// <param name="packet">Its bytes; not kept.</param>
    public void Take(AgentId agent, WorkerId from, ReadOnlySequence<byte> packet)
    {
        if (!Endpoint.Placement.TryGetValue(from, out var placed) || placed != agent)
        {
            // Its sender repeats the packet, and is watched by then.
            if (Endpoint.Wanted?.Add(from, agent) == true)
            {
                return;
            }

            FlameEdgeMeter.Drop("unknown sender");
            Disbelieve(drops => drops with { Strangers = drops.Strangers + 1 }, from, $"the plan does not put it on device {agent}");
            return;
        }

        try
        {
            var bytes = packet.IsSingleSegment ? packet.FirstSpan : packet.ToArray();
            var header = PacketHeader.Read(bytes, out var payload);
            lock (_gate)
            {
                if (!_isDisposed && IsTimely(from, header))
                {
                    Interlocked.Add(ref _received, packet.Length);
                    Dispatch(from, header, payload);
                    KeepTicking();
                }
            }
        }
        catch (PayloadException exception)
        {
            FlameEdgeMeter.Drop("malformed");
            Disbelieve(drops => drops with { Malformed = drops.Malformed + 1 }, from, exception.Message);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            _peers.Clear();
            _outbox.Close($"worker {Endpoint.Self} has closed the channel");
            _inbox.Close();
        }

        await _timer.DisposeAsync();
        await _pump.DisposeAsync();
        _mailbox.Dispose();
    }

    private Outgoing Begin(Message message, UInt128 hash, IEnumerable<Peer> targets, bool isBroadcast, int quorum, Outgoing? former = null)
    {
        var chunkBytes = Math.Min(MostChunkBytes, Math.Max(_port.QuickPacketBytes, message.Head.Length));
        if (message.Head.Length > chunkBytes || PacketHeader.CountOf(message.Body.Length, chunkBytes) > PacketHeader.MaximumChunkCount)
        {
            throw new ChannelException(
                $"a message with a head of {message.Head.Length} and a body of {message.Body.Length} bytes needs too many chunks of {chunkBytes} bytes; raise ChunkBytes or the broker's packet limit"
            );
        }

        // A message of one packet is not told again while it may still be on its way.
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
            _outbox.RepeatAfter + onItsWay,
            _options,
            _time
        );
        outgoing.Completion = former?.Completion ?? outgoing.Completion;
        _outbox.Begin(outgoing);
        KeepTicking();
        return outgoing;
    }

    // Under a new id, because a receiver keeps the size of chunks for each id. None of them can have the whole former message.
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

    private int MostChunkBytes =>
        Math.Clamp(_options.ChunkBytes, 1, Math.Min(PacketHeader.MaximumChunkBytes, _port.MaximumPacketBytes - PacketHeader.Size));

    // A message of one packet has no last chunk to hold back: it waits as a whole.
    private Task ReadyAsync(Message message, CancellationToken cancellationToken) =>
        message.Until is { } until && message.Head.Length + message.Body.Length <= MostChunkBytes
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

    private bool IsTimely(WorkerId from, PacketHeader header)
    {
        if (header.ToIncarnation != 0 && header.ToIncarnation != Endpoint.Incarnation)
        {
            _drops = _drops with { Stale = _drops.Stale + 1 };
            FlameEdgeMeter.Drop("stale");
            return false;
        }

        if (!_peers.TryGetValue(from, out var peer) || header.Incarnation > peer.Incarnation)
        {
            _drops = _drops with { Early = _drops.Early + 1 };
            FlameEdgeMeter.Drop("early");
            Unseen?.Invoke();
            UnseenRun?.Invoke(from, header.Incarnation);
            return false;
        }

        if (header.Incarnation < peer.Incarnation)
        {
            _drops = _drops with { Stale = _drops.Stale + 1 };
            FlameEdgeMeter.Drop("stale");
            return false;
        }

        return true;
    }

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

    // Waking the senders of chunks for each receipt would cost a tenth of a round with small messages.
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

    /// <summary>An idle channel has no timer: fifty of them cost nothing.</summary>
    private void KeepTicking()
    {
        if (!_isTicking && (_outbox.HasWork || _inbox.HasWork))
        {
            _isTicking = true;
            _timer.Change(s_tickPeriod, s_tickPeriod);
        }
    }

    private void Disbelieve(Func<ChannelDrops, ChannelDrops> count, WorkerId from, string why)
    {
        bool isNews;
        lock (_gate)
        {
            _drops = count(_drops);
            isNews = _complainedAbout.Count < 64 && _complainedAbout.Add(why);
        }

        if (isNews)
        {
            LogDisbelief(from, Endpoint.Channel, Endpoint.Self, why);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} dropped a packet on {Channel} that names {From} as its sender: {Why}. Further packets of this kind are only counted."
    )]
    private partial void LogDisbelief(WorkerId from, ChannelName channel, WorkerId self, string why);
}
