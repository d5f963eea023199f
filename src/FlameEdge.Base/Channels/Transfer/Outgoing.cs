using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>A message on its way to one worker or to all of a role. Not thread-safe: its exchange's lock guards it.</summary>
/// <remarks>
/// The body is streamed once, up to the credit of the quorum-th fastest receiver. A chunk that is reported lost is sent again: to all if
/// several receivers lost it, otherwise to that receiver.
/// </remarks>
internal sealed class Outgoing
{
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
        var size = message.Head.Length + message.Body.Length;
        ChunkCount = size <= chunkBytes ? 0 : (int)PacketHeader.CountOf(message.Body.Length, chunkBytes);
        Targets = targets.ToDictionary(peer => peer.Worker, peer => new Target(peer, time.GetTimestamp(), repeatAfter));
    }

    public ulong Id { get; }

    public Message Message { get; }

    public bool IsBroadcast { get; }

    public int Quorum { get; }

    public int ChunkBytes { get; }

    /// <summary>The number of chunks, or 0 if the message is one packet.</summary>
    public int ChunkCount { get; }

    public UInt128 Hash { get; }

    public Dictionary<WorkerId, Target> Targets { get; }

    /// <summary>Completes when enough receivers have the message. Fails if the only receiver cannot get it.</summary>
    public TaskCompletionSource Completion { get; set; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Size of its largest packet.</summary>
    public long PacketBytes =>
        PacketHeader.Size + (ChunkCount == 0 ? Message.Head.Length + Message.Body.Length : Math.Min(ChunkBytes, Message.Body.Length));

    /// <summary>True if a newer broadcast of the same kind has begun.</summary>
    public bool IsSuperseded { get; set; }

    /// <summary>True if the last chunk may be sent too.</summary>
    public bool IsReleased => Message.Until is null or { IsCompletedSuccessfully: true };

    public int HeldCount => Targets.Values.Count(target => target.IsHeld);

    /// <summary>True if every receiver has the message or has refused it.</summary>
    public bool IsSettled => Targets.Values.All(target => target.IsHeld || target.Refused is not null);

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

        foreach (var index in lost)
        {
            if (index < _cursor && !_onTheWay.Has(index, target.Worker))
            {
                (target.Lost ??= new ChunkMap(ChunkCount)).Add(index);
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

                to = TakeFromAll(index) > 1 ? null : target;
                return true;
            }
        }

        if (IsReleased)
        {
            _lossReportedAt = 0;
        }

        return false;
    }

    private int TakeFromAll(int index)
    {
        var count = 0;
        foreach (var target in Targets.Values)
        {
            count += target.Lost?.Remove(index) is true && target.IsOpen ? 1 : 0;
        }

        return count;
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
                .Values.Where(target =>
                    target.IsHeld || (target.IsOpen && (target.Credit > 0 || _time.GetElapsedTime(target.AnsweredAt) < silence))
                )
                .Select(target => target.IsHeld ? int.MaxValue : target.Credit)
                .OrderDescending(),
        ];
        return _pace = credits.Count == 0 ? 0 : credits[Math.Clamp(Quorum, 1, credits.Count) - 1];
    }
}
