using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// Admits a worker's incoming messages a few at a time, assembles and checks them, and delivers each once. The exchange's lock guards it.
/// </summary>
internal sealed class Inbox(
    ChannelEndpoint end,
    IPacketPort port,
    TransferOptions options,
    TimeProvider time,
    Mailbox mailbox,
    Func<WorkerId, long?> incarnationOf,
    Action<WorkerId, PacketHeader, byte[]> answer
)
{
    // After this pause, a transfer keeps its buffer but no longer counts against MaximumAssemblies.
    private static readonly TimeSpan s_turnTimeout = TimeSpan.FromSeconds(5);

    // Further offers are not queued but still get the answer Hold. Their senders repeat them.
    private const int WaitingCapacity = 256;

    private readonly Dictionary<(WorkerId From, ulong MessageId), Incoming> _assembling = [];
    private readonly LinkedList<Waiting> _waiting = [];
    private readonly Dictionary<WorkerId, DeliveredLog> _delivered = [];

    // The last window size for each sender, with which its next message starts. Cleared on reconnect, because the route may differ.
    private readonly Dictionary<WorkerId, int> _windows = [];
    private long _heldBytes;

    /// <summary>The peak number of bytes that were being assembled or waiting for the role.</summary>
    public long PeakBytes { get; private set; }

    /// <summary>True if a message is being assembled or waits for room.</summary>
    public bool HasWork => _assembling.Count > 0 || _waiting.Count > 0;

    /// <inheritdoc cref="DeliveredLog.NewestBroadcast"/>
    public ulong NewestBroadcastOf(WorkerId from) => _delivered.GetValueOrDefault(from)?.NewestBroadcast ?? 0;

    /// <inheritdoc cref="DeliveredLog.Bytes"/>
    public long BytesFrom(WorkerId from) => _delivered.GetValueOrDefault(from)?.Bytes ?? 0;

    /// <summary>Handles a message that fits in one packet. It may come as the answer to a request for its only chunk.</summary>
    public void TakeWhole(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        if (HasWork && payload.Length > Outgoing.LargeAboveBytes)
        {
            TakeGone(from, header.MessageId);
        }

        var log = LogOf(from, header);
        if (log.IsSettled(header.MessageId))
        {
            return;
        }

        if (!log.Has(header.MessageId))
        {
            if (!mailbox.TryReserve())
            {
                Answer(from, header, PacketKind.Hold);
                return;
            }

            log.Add(header.MessageId, IsBroadcast(header));
            log.Bytes += payload.Length > Outgoing.LargeAboveBytes ? payload.Length : 0;
            mailbox.Deliver(WholeMessage.Copy(from, header, payload));
        }

        Answer(from, header, PacketKind.Receipt);
    }

    /// <summary>Handles a new or repeated offer of a large message.</summary>
    public void TakeOffer(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        var log = LogOf(from, header);
        if (log.IsSettled(header.MessageId))
        {
            return;
        }

        if (log.Has(header.MessageId))
        {
            Answer(from, header, PacketKind.Receipt);
            return;
        }

        if (_assembling.TryGetValue((from, header.MessageId), out var incoming))
        {
            if (incoming.Matches(header))
            {
                Answer(from, header, PacketKind.Hold);
                return;
            }

            Drop(incoming);
        }

        DropSuperseded(from, header);
        var isRepeated = header.ToIncarnation != 0 && IsBroadcast(header);
        if (header.BodyBytes > options.MaximumAssemblyBytes)
        {
            Answer(from, header, PacketKind.Refusal, (byte)RefusalReason.TooLarge);
        }
        else if (_waiting.Count == 0 && HasRoomFor(header.BodyBytes))
        {
            Start(from, header, payload.ToArray(), isRepeated);
        }
        else
        {
            Queue(new Waiting(from, header, payload.ToArray()));
            Answer(from, header, PacketKind.Hold);
        }
    }

    /// <summary>Handles a chunk of a body.</summary>
    public void TakeChunk(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        if (!_assembling.TryGetValue((from, header.MessageId), out var incoming) || incoming.Offer.Incarnation != header.Incarnation)
        {
            return;
        }

        if (!incoming.Matches(header))
        {
            throw new PayloadException($"a chunk of message {header.MessageId} does not fit its offer");
        }

        try
        {
            if (!incoming.Take(header.ChunkIndex, payload, WindowFor(header.ChunkBytes)))
            {
                return;
            }

            _delivered[from].Bytes += payload.Length;
        }
        catch (IOException)
        {
            Refuse(incoming, RefusalReason.NoSpace);
            return;
        }

        if (incoming.IsComplete)
        {
            Complete(incoming);
        }
        else if (incoming.Refill())
        {
            Request(incoming);
        }
    }

    /// <summary>Handles the answer to a probe. Unless more chunks were requested since, the missing ones are lost.</summary>
    public void TakeMark(WorkerId from, PacketHeader header)
    {
        if (_assembling.TryGetValue((from, header.MessageId), out var incoming) && incoming.Requests == header.ChunkIndex)
        {
            Resume(incoming);
        }
    }

    /// <summary>Drops a message that its sender no longer offers.</summary>
    public void TakeGone(WorkerId from, ulong messageId)
    {
        if (_assembling.TryGetValue((from, messageId), out var incoming))
        {
            Drop(incoming);
        }

        RemoveWaiting(entry => entry.From == from && entry.Offer.MessageId == messageId);
        Admit();
    }

    /// <summary>Handles a worker's arrival. Partial messages of the same run resume; those of another run are dropped.</summary>
    public void Arrived(Peer peer)
    {
        foreach (var incoming in _assembling.Values.Where(incoming => incoming.From == peer.Worker).ToArray())
        {
            if (incoming.Offer.Incarnation != peer.Incarnation)
            {
                Drop(incoming, isKept: true);
            }
            else
            {
                Resume(incoming);
            }
        }

        Admit();
    }

    /// <summary>
    /// Repeats the requests of stalled transfers, frees those that timed out, and admits waiting offers if there is room.
    /// </summary>
    public void Tick()
    {
        foreach (var incoming in _assembling.Values.ToArray())
        {
            if (time.GetElapsedTime(incoming.ProgressAt) >= options.AssemblyTimeout && !MayBeQueued(incoming))
            {
                Drop(incoming, isKept: true);
            }
            else if (incoming.IsStalled(port) && IsThere(incoming.From, incoming.Offer.Incarnation))
            {
                Inquire(incoming);
            }
        }

        Admit();
    }

    /// <summary>Repeats all requests after a reconnect, because chunks in transit may be lost.</summary>
    public void Reconnected()
    {
        _windows.Clear();
        foreach (var incoming in _assembling.Values)
        {
            Resume(incoming);
        }
    }

    /// <summary>Frees the room of a message that the role has taken.</summary>
    public void Taken(long bytes)
    {
        _heldBytes -= bytes;
        Admit();
    }

    /// <summary>Drops all partial messages but keeps their files, which another run may resume. Delivered messages stay recorded.</summary>
    public void Close()
    {
        foreach (var incoming in _assembling.Values.ToArray())
        {
            Drop(incoming, isKept: true);
        }

        _waiting.Clear();
    }

    private static bool IsBroadcast(PacketHeader header) => (header.Flags & PacketHeader.BroadcastFlag) != 0;

    private DeliveredLog LogOf(WorkerId from, PacketHeader header)
    {
        if (!_delivered.TryGetValue(from, out var log))
        {
            _delivered[from] = log = new DeliveredLog();
        }

        log.Follow(header.Incarnation, header.Floor);
        return log;
    }

    private bool IsThere(WorkerId worker, long incarnation) => incarnationOf(worker) == incarnation;

    // While the line is busy, a pause says nothing about the sender. The sender itself gives up after the hold timeout.
    private bool MayBeQueued(Incoming incoming) =>
        port.IsReceiving
        && IsThere(incoming.From, incoming.Offer.Incarnation)
        && time.GetElapsedTime(incoming.ProgressAt) < options.HoldTimeout;

    private bool HasRoomFor(long bytes)
    {
        var active = _assembling.Values.Count(incoming =>
            time.GetElapsedTime(incoming.ProgressAt) < s_turnTimeout || MayBeQueued(incoming)
        );
        if (active >= options.MaximumAssemblies)
        {
            return false;
        }

        foreach (var abandoned in _assembling.Values.Where(incoming => !IsThere(incoming.From, incoming.Offer.Incarnation)).ToArray())
        {
            if (_heldBytes + bytes <= options.MaximumAssemblyBytes)
            {
                break;
            }

            Drop(abandoned);
        }

        return _heldBytes + bytes <= options.MaximumAssemblyBytes;
    }

    private int WindowFor(int chunkBytes)
    {
        var (packets, bytes) = port.Room;
        var chunks = Math.Min(packets, Math.Min(options.WindowBytes, bytes) / chunkBytes);
        return (int)Math.Max(1, chunks / Math.Max(1, _assembling.Count));
    }

    private int FirstWindowOf(WorkerId from, int chunkBytes) =>
        Math.Min(_windows.GetValueOrDefault(from, Incoming.FirstWindow), WindowFor(chunkBytes));

    private void Start(WorkerId from, PacketHeader offer, byte[] head, bool isRepair)
    {
        Incoming incoming;
        try
        {
            incoming = new Incoming(from, offer, head, isRepair, FirstWindowOf(from, offer.ChunkBytes), end, options, time);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Answer(from, offer, PacketKind.Refusal, (byte)RefusalReason.NoSpace);
            return;
        }

        _assembling[(from, offer.MessageId)] = incoming;
        _heldBytes += offer.BodyBytes;
        PeakBytes = Math.Max(PeakBytes, _heldBytes);
        if (incoming.IsComplete)
        {
            Complete(incoming);
            return;
        }

        incoming.Refill();
        Request(incoming);
    }

    // A pause does not prove a loss: the chunks may be on a slow line that this agent cannot see, such as a bridge.
    private void Inquire(Incoming incoming)
    {
        incoming.WaitLonger();
        answer(incoming.From, AnswerTo(incoming.Offer, PacketKind.Probe, 0) with { ChunkIndex = incoming.Requests }, []);
    }

    private void Resume(Incoming incoming)
    {
        incoming.Stall();
        Request(incoming);
    }

    private void Request(Incoming incoming) =>
        answer(
            incoming.From,
            AnswerTo(incoming.Offer, PacketKind.Request, incoming.IsRepair ? PacketHeader.RepairFlag : (byte)0) with
            {
                ChunkCount = incoming.Offer.ChunkCount,
            },
            incoming.ToRequest()
        );

    private void Complete(Incoming incoming)
    {
        if (!incoming.IsVerified())
        {
            if (incoming.StartOver())
            {
                incoming.Refill();
                Request(incoming);
            }
            else
            {
                Refuse(incoming, RefusalReason.Corrupt);
            }

            return;
        }

        _assembling.Remove((incoming.From, incoming.Offer.MessageId));
        _windows[incoming.From] = incoming.Window;
        LogOf(incoming.From, incoming.Offer).Add(incoming.Offer.MessageId, IsBroadcast(incoming.Offer));
        mailbox.Deliver(
            new MessageArrived(incoming.From, incoming.Offer.Incarnation, incoming.Message, new BufferOwner(incoming.Dispose)),
            incoming.Offer.BodyBytes
        );
        Answer(incoming.From, incoming.Offer, PacketKind.Receipt);
        Admit();
    }

    private void Refuse(Incoming incoming, RefusalReason reason)
    {
        Drop(incoming);
        Answer(incoming.From, incoming.Offer, PacketKind.Refusal, (byte)reason);
        Admit();
    }

    private void Drop(Incoming incoming, bool isKept = false)
    {
        if (_assembling.Remove((incoming.From, incoming.Offer.MessageId)))
        {
            _heldBytes -= incoming.Offer.BodyBytes;
            if (isKept)
            {
                incoming.Suspend();
            }
            else
            {
                incoming.Dispose();
            }
        }
    }

    /// <summary>Drops partial broadcasts that a newer broadcast of the same kind replaces.</summary>
    private void DropSuperseded(WorkerId from, PacketHeader header)
    {
        if (!IsBroadcast(header))
        {
            return;
        }

        bool IsOlder(WorkerId sender, PacketHeader offer) =>
            sender == from && offer.MessageKind == header.MessageKind && IsBroadcast(offer) && offer.MessageId < header.MessageId;

        foreach (var older in _assembling.Values.Where(incoming => IsOlder(incoming.From, incoming.Offer)).ToArray())
        {
            Drop(older);
        }

        RemoveWaiting(entry => IsOlder(entry.From, entry.Offer));
    }

    private void Queue(Waiting entry)
    {
        if (_waiting.Any(known => known.From == entry.From && known.Offer.MessageId == entry.Offer.MessageId))
        {
            return;
        }

        if (_waiting.Count >= WaitingCapacity)
        {
            Queues.CountDrop("offers");
            return;
        }

        _waiting.AddLast(entry);
    }

    private void Admit()
    {
        while (_waiting.First is { } next)
        {
            var (from, offer, head) = next.Value;
            var isVoid = !IsThere(from, offer.Incarnation) || LogOf(from, offer).Has(offer.MessageId);
            if (!isVoid && !HasRoomFor(offer.BodyBytes))
            {
                return;
            }

            _waiting.RemoveFirst();
            if (!isVoid)
            {
                // The chunks of a broadcast may have been sent while the offer waited.
                Start(from, offer, head, IsBroadcast(offer));
            }
        }
    }

    private void RemoveWaiting(Predicate<Waiting> matches)
    {
        for (var node = _waiting.First; node is not null; )
        {
            var next = node.Next;
            if (matches(node.Value))
            {
                _waiting.Remove(node);
            }

            node = next;
        }
    }

    private void Answer(WorkerId to, PacketHeader about, PacketKind kind, byte flags = 0) => answer(to, AnswerTo(about, kind, flags), []);

    private static PacketHeader AnswerTo(PacketHeader about, PacketKind kind, byte flags) =>
        new()
        {
            Kind = kind,
            MessageKind = about.MessageKind,
            Flags = flags,
            Incarnation = 0,
            ToIncarnation = about.Incarnation,
            MessageId = about.MessageId,
            Round = about.Round,
        };

    private sealed record Waiting(WorkerId From, PacketHeader Offer, byte[] Head);
}
