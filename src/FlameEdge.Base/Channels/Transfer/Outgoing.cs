using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>A message on its way to one worker or to all of a role. Not thread-safe: its exchange's lock guards it.</summary>
/// <remarks>
/// The body is streamed once, up to the credit of the quorum-th fastest receiver. A chunk that is reported lost is sent again: to all if
/// several receivers lost it, otherwise to that receiver. A receiver that fetches gets only the chunks that it asks for.
/// </remarks>
internal sealed class Outgoing
{
    /// <summary>A message above this size is sent again only on request. At 12 kB/s it takes a third of a second.</summary>
    public const int LargeAboveBytes = 4 * 1024;

    // Reports of the same loss arrive close together; gathering them turns many repairs into one.
    private static readonly TimeSpan s_gatherFor = TimeSpan.FromMilliseconds(30);

    // A receiver that has not answered for this many repetitions no longer sets the pace.
    private const int PauseCountOfSilence = 4;

    private readonly TimeProvider _time;
    private readonly TransferOptions _options;
    private readonly ChunksOnTheWay _onTheWay;
    private int _cursor;
    private int _pace;
    private bool _isPaceStale = true;
    private long _lossReportedAt;
    private bool _hasProbes;

    public Outgoing(
        ulong id,
        Message message,
        UInt128 hash,
        int chunkBytes,
        IEnumerable<Peer> targets,
        bool isBroadcast,
        int quorum,
        TimeSpan repeatAfter,
        TransferOptions options,
        TimeProvider time
    )
    {
        Id = id;
        Message = message;
        IsBroadcast = isBroadcast;
        Quorum = quorum;
        ChunkBytes = chunkBytes;
        Hash = hash;
        _options = options;
        _time = time;
        _onTheWay = new(options.StallAfter, time);
        ChunkCount = Bytes <= chunkBytes ? 0 : (int)PacketHeader.CountOf(message.Body.Length, chunkBytes);
        Targets = targets.ToDictionary(peer => peer.Worker, peer => new Target(peer, time.GetTimestamp(), repeatAfter));
    }

    public ulong Id { get; }

    public Message Message { get; }

    public bool IsBroadcast { get; }

    public int Quorum { get; }

    public int ChunkBytes { get; }

    /// <summary>The number of chunks, or 0 if the message is one packet.</summary>
    public int ChunkCount { get; }

    /// <summary>The number of chunks in its offer.</summary>
    public int OfferedCount => Math.Max(1, ChunkCount);

    /// <summary>The size of head and body.</summary>
    public long Bytes => Message.Head.Length + Message.Body.Length;

    /// <summary>True if a repeat is only an offer.</summary>
    public bool IsLarge => ChunkCount > 0 || Bytes > LargeAboveBytes;

    /// <summary>True if it travels in chunks, or a receiver has asked about its only packet.</summary>
    public bool HasChunks => ChunkCount > 0 || _lossReportedAt != 0 || _hasProbes;

    /// <summary>Tells whether a receiver has left the role's topic, so that only packets with its own address reach it.</summary>
    public Predicate<WorkerId> Fetches { get; init; } = static _ => false;

    public UInt128 Hash { get; }

    public Dictionary<WorkerId, Target> Targets { get; }

    /// <summary>Completes when enough receivers have the message. Fails if the only receiver cannot get it.</summary>
    public TaskCompletionSource Completion { get; set; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Size of its largest packet.</summary>
    public long PacketBytes => PacketHeader.Size + (ChunkCount == 0 ? Bytes : Math.Min(ChunkBytes, Message.Body.Length));

    /// <summary>True if a newer broadcast of the same kind has begun.</summary>
    public bool IsSuperseded { get; set; }

    /// <summary>True if the last chunk may be sent too.</summary>
    public bool IsReleased => Message.Until is null or { IsCompletedSuccessfully: true };

    public int HeldCount => Targets.Values.Count(target => target.IsHeld);

    /// <summary>True if every receiver has the message, gets its own copy, or has refused it.</summary>
    public bool IsSettled => Targets.Values.All(target => target.IsHeld || target.HasOwnCopy || target.Refused is not null);

    /// <summary>True if a present receiver still lacks the message.</summary>
    public bool IsOpen => Targets.Values.Any(target => target.IsOpen);

    /// <summary>Marks the pace as outdated after a receiver's credit or state has changed.</summary>
    public void Repace() => _isPaceStale = true;

    /// <summary>Records a receiver's request.</summary>
    /// <param name="target">The receiver.</param>
    /// <param name="credit">Chunks below this index may be sent to it.</param>
    /// <param name="isRepair">True if the request lists the missing chunks.</param>
    /// <param name="lost">The indices of the missing chunks.</param>
    public void Request(Target target, int credit, bool isRepair, IEnumerable<int> lost)
    {
        target.Advanced(_time.GetTimestamp());
        if (credit > target.Credit)
        {
            target.Credit = credit;
            _isPaceStale = true;
        }

        if (isRepair && !IsBroadcast)
        {
            // The list is complete, so the only receiver has the other chunks below its credit, from a former run. Skip them.
            _cursor = Math.Max(_cursor, credit);
        }

        // Any request for a message of one packet means that the packet is missing.
        var fetches = IsBroadcast && Fetches(target.Worker);
        foreach (var index in ChunkCount == 0 ? [0] : lost)
        {
            if ((index < _cursor || fetches || ChunkCount == 0) && !_onTheWay.Has(index, target.Worker, hearsAll: !fetches))
            {
                (target.Lost ??= new ChunkMap(OfferedCount)).Add(index);
                if (_lossReportedAt == 0)
                {
                    _lossReportedAt = _time.GetTimestamp();
                }
            }
        }
    }

    /// <summary>Takes the next chunk that may be sent now. Its receiver is null if the chunk goes to all workers of the role.</summary>
    public bool TryTakeChunk(out int index, out Target? to)
    {
        if (_cursor < ChunkCount && _cursor < Math.Min(Pace(), IsReleased ? ChunkCount : ChunkCount - 1))
        {
            index = _cursor++;
            to = IsBroadcast ? null : Targets.Values.First();
        }
        else if (!TryTakeLost(out index, out to))
        {
            return false;
        }

        _onTheWay.Add(index, to?.Worker);
        return true;
    }

    /// <summary>Records that a receiver wants to know whether its chunks are late or lost.</summary>
    public void Probed(Target target, int probe)
    {
        target.Held(_time.GetTimestamp());
        target.Probe = probe;
        _hasProbes = true;
    }

    /// <summary>Takes a probe whose answer may be sent now, because the chunks for its receiver have left.</summary>
    public (Target To, int Probe)? TakeProbe()
    {
        if (!_hasProbes)
        {
            return null;
        }

        _hasProbes = false;
        foreach (var target in Targets.Values)
        {
            if (target is not { IsOpen: true, Probe: { } probe })
            {
                continue;
            }

            _hasProbes = true;
            if (target.Lost is not { Count: > 0 } && !_onTheWay.IsLeaving(target.Worker))
            {
                target.Probe = null;
                return (target, probe);
            }
        }

        return null;
    }

    /// <summary>Records that the only packet of a large message is being sent without a request.</summary>
    public void Sends(Target? to) => _onTheWay.Add(0, to?.Worker);

    /// <summary>Records a reconnect. A chunk that took long to leave may have waited for it, or may be lost.</summary>
    public void Reconnected() => _onTheWay.ForgetSent();

    /// <summary>Records that a chunk has left this process.</summary>
    public void Sent(int index, Target? to) => _onTheWay.Sent(index, to?.Worker);

    /// <summary>Returns the bytes of a chunk without copying them.</summary>
    public ReadOnlySequence<byte> Chunk(int index)
    {
        var offset = (long)index * ChunkBytes;
        return Message.Body.Slice(offset, Math.Min(ChunkBytes, Message.Body.Length - offset));
    }

    /// <summary>Returns the receivers for which a repeat is due.</summary>
    public List<Target> Due(long now) =>
        [
            .. Targets.Values.Where(target =>
                target.IsOpen && _time.GetElapsedTime(Math.Max(target.AnsweredAt, target.SentAt), now) >= target.Pause
            ),
        ];

    private bool TryTakeLost(out int index, out Target? to)
    {
        index = -1;
        to = null;
        if (_lossReportedAt == 0 || (IsBroadcast && _time.GetElapsedTime(_lossReportedAt) < s_gatherFor))
        {
            return false;
        }

        foreach (var target in Targets.Values)
        {
            if (target is { IsOpen: true, Lost.Count: > 0 })
            {
                index = target.Lost.NextFrom(0);
                if (index == ChunkCount - 1 && !IsReleased)
                {
                    continue;
                }

                target.Lost.Remove(index);
                to = !Fetches(target.Worker) && TakeFromOthers(index) ? null : target;
                return true;
            }
        }

        if (IsReleased)
        {
            _lossReportedAt = 0;
        }

        return false;
    }

    // Returns true if another receiver on the role's topic needs the chunk too.
    private bool TakeFromOthers(int index)
    {
        var isNeeded = false;
        foreach (var target in Targets.Values.Where(target => !Fetches(target.Worker)))
        {
            isNeeded |= target.Lost?.Remove(index) is true && target.IsOpen;
        }

        return isNeeded;
    }

    /// <summary>Returns how far the stream may go: the credit of the quorum-th fastest receiver that answers.</summary>
    private int Pace()
    {
        if (!_isPaceStale)
        {
            return _pace;
        }

        _isPaceStale = false;
        var silence = _options.RepeatAfter * PauseCountOfSilence;
        List<int> credits =
        [
            .. Targets
                .Values.Where(target => !IsBroadcast || !Fetches(target.Worker))
                .Where(target =>
                    target.IsHeld || (target.IsOpen && (target.Credit > 0 || _time.GetElapsedTime(target.AnsweredAt) < silence))
                )
                .Select(target => target.IsHeld ? int.MaxValue : target.Credit)
                .OrderDescending(),
        ];
        return _pace = credits.Count == 0 ? 0 : credits[Math.Clamp(Quorum, 1, credits.Count) - 1];
    }
}
