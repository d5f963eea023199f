using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>The messages that a worker is sending, with the answers of their receivers. The exchange's lock guards it.</summary>
internal sealed class OutgoingTransfers(
    ChannelEndpoint endpoint,
    TransferOptions options,
    TimeProvider time,
    Backlogs backlogs,
    Action<Outbound> post,
    Action wake
)
{
    /// <summary>No message has this id. Its receipt means that packets may wait behind others on the receiver's line.</summary>
    public const ulong BusyId = 0;

    // How long a slow answer is remembered: longer than most rounds take.
    private static readonly TimeSpan s_slowFor = TimeSpan.FromMinutes(5);

    private readonly Dictionary<ulong, Outgoing> _outgoing = [];
    private readonly Dictionary<MessageKind, Outgoing> _newest = [];
    private readonly List<Outgoing> _turns = [];
    private int _turn;
    private ulong _nextFloor;
    private TimeSpan _answerTime;
    private long _answeredAt;

    /// <summary>The lowest id that may still be repeated.</summary>
    public ulong Floor => _outgoing.Count == 0 ? _nextFloor : _outgoing.Keys.Min();

    /// <summary>
    /// The timeout after which a new message is repeated. It grows if recent answers were slow, as with a thousand peers, because repeats
    /// would slow them further.
    /// </summary>
    public TimeSpan RepeatAfter =>
        _answerTime * 2 < options.RepeatAfter ? options.RepeatAfter
        : _answerTime * 2 < options.RepeatAtMost ? _answerTime * 2
        : options.RepeatAtMost;

    /// <summary>True if a present peer still lacks a message.</summary>
    public bool HasWork => _turns.Exists(message => message.IsOpen);

    /// <summary>True if a message may have a chunk to send.</summary>
    public bool HasChunks => _turns.Exists(static message => message.HasChunks);

    private OutgoingPackets Packets => new(endpoint.Incarnation, Floor);

    /// <summary>Sends or offers a message to its targets. A broadcast replaces an older one of the same kind.</summary>
    public void Begin(Outgoing message)
    {
        if (message.IsBroadcast)
        {
            if (_newest.Remove(message.Message.Kind, out var former))
            {
                former.IsSuperseded = true;
                Review(former);
            }

            _newest[message.Message.Kind] = message;
        }
        else if (Backlogs.Counts(message.Message))
        {
            LeaveOutOfBroadcast(message.Message, message.Targets.Keys.First());
        }

        _outgoing[message.Id] = message;
        _turns.Add(message);
        _nextFloor = message.Id + 1;
        SendFirst(message, message.IsBroadcast ? null : message.Targets.Values.First());
        Review(message);
    }

    /// <summary>Abandons a message. Receivers that ask for it get the answer Gone.</summary>
    public void Abandon(Outgoing message) => Remove(_turns.Find(other => other.Completion == message.Completion) ?? message);

    /// <summary>Removes and returns the messages that cannot arrive, because their packets have this size or more.</summary>
    public List<Outgoing> TakeTooLarge(int refusedBytes)
    {
        var stuck = _turns.FindAll(message => message.PacketBytes >= refusedBytes && message.HeldCount == 0);
        stuck.ForEach(Remove);
        return stuck;
    }

    /// <summary>Handles a worker's arrival. Unfinished messages are offered again to the same run, but not to another run.</summary>
    public void Arrived(Peer peer)
    {
        foreach (var message in _turns.ToArray())
        {
            if (!message.Targets.TryGetValue(peer.Worker, out var target))
            {
                continue;
            }

            if (target.Incarnation != peer.Incarnation)
            {
                target.IsPresent = false;
            }
            else if (!target.IsPresent)
            {
                target.Returned(time.GetTimestamp());
                if (target.IsOpen)
                {
                    Repeat(message, target);
                }
            }

            message.Repace();
            Review(message);
        }
    }

    /// <summary>Records that a worker has left.</summary>
    public void Departed(WorkerId worker)
    {
        foreach (var message in _turns.ToArray())
        {
            if (message.Targets.TryGetValue(worker, out var target))
            {
                target.IsPresent = false;
                message.Repace();
                Review(message);
            }
        }

        wake();
    }

    /// <summary>Handles a receiver's answer.</summary>
    public void Answered(WorkerId from, PacketHeader header, ReadOnlySpan<byte> payload)
    {
        if (header is { Kind: PacketKind.Receipt, MessageId: BusyId })
        {
            NoteBusy(from);
            return;
        }

        backlogs.Answered(from, header.MessageId, header.Kind == PacketKind.Receipt);
        if (!_outgoing.TryGetValue(header.MessageId, out var message))
        {
            if (header.Kind is PacketKind.Request or PacketKind.Hold or PacketKind.Probe)
            {
                post(Packets.Gone(from, header));
            }

            return;
        }

        var target = TargetOf(message, from, header.Incarnation);
        switch (header.Kind)
        {
            case PacketKind.Receipt:
                NoteAnswer(message, target);
                target.IsHeld = true;
                target.Lost = null;
                target.Advanced(time.GetTimestamp());
                break;
            case PacketKind.Refusal:
                target.Refused = (RefusalReason)header.Flags;
                break;
            case PacketKind.Request or PacketKind.Hold or PacketKind.Probe when target.HasOwnCopy:
                post(Packets.Gone(from, header));
                return;
            case PacketKind.Hold:
                target.Held(time.GetTimestamp());
                break;
            case PacketKind.Probe:
                message.Probed(target, header.ChunkIndex);
                break;
            case PacketKind.Request when message.IsLarge && header.ChunkCount == message.OfferedCount && header.Sequence > target.Sequence:
                target.Sequence = header.Sequence;
                List<int> lost = [];
                var credit = ChunkRequest.Read(payload, message.OfferedCount, lost.Add);
                message.Request(target, credit, (header.Flags & PacketHeader.RepairFlag) != 0, lost);
                break;
            default:
                return;
        }

        message.Repace();
        Review(message);
        wake();
    }

    /// <summary>Repeats unanswered messages, and gives up those that have timed out.</summary>
    public void Tick()
    {
        var now = time.GetTimestamp();
        foreach (var message in _turns.ToArray())
        {
            Remind(message, message.Due(now));
            message.Repace();
            Review(message);
        }

        wake();
    }

    /// <summary>Repeats all unfinished messages after a reconnect, because packets in transit may be lost.</summary>
    public void Reconnected()
    {
        foreach (var message in _turns)
        {
            List<Target> open = [.. message.Targets.Values.Where(static target => target.IsOpen)];
            open.ForEach(static target => target.Reconnected());
            message.Reconnected();
            Remind(message, open);
        }
    }

    /// <summary>Returns the next chunk or mark that may be sent, or null. The messages take turns.</summary>
    public Outbound? TakeChunk()
    {
        for (var tried = 0; tried < _turns.Count; tried++)
        {
            _turn = (_turn + 1) % _turns.Count;
            var message = _turns[_turn];
            if (message.TryTakeChunk(out var index, out var to))
            {
                return Marked(Packets.Chunk(message, index, to), message);
            }

            if (message.TakeProbe() is var (asker, probe))
            {
                return Packets.Mark(message, asker, probe);
            }
        }

        return null;
    }

    /// <summary>Fails all messages when this worker leaves.</summary>
    public void Close(string reason)
    {
        foreach (var message in _turns)
        {
            message.Completion.TrySetException(
                new ChannelException($"{reason}: message {message.Message.Kind} of {endpoint.Self} on {endpoint.Channel} was given up")
            );
        }

        _outgoing.Clear();
        _newest.Clear();
        _turns.Clear();
    }

    // Keeps the slowest recent round trip of a small message. The answer to a repeated message may belong to any copy, so the time counts
    // from the first. If such answers were ignored, a timeout that is too short would never grow.
    private void NoteAnswer(Outgoing message, Target target)
    {
        if (message.ChunkCount != 0 || target.IsHeld || target.BeganAt is not { } began)
        {
            return;
        }

        var taken = time.GetElapsedTime(began);
        if (taken >= _answerTime || time.GetElapsedTime(_answeredAt) > s_slowFor)
        {
            _answerTime = taken;
            _answeredAt = time.GetTimestamp();
        }
    }

    private Target TargetOf(Outgoing message, WorkerId from, long incarnation)
    {
        if (message.Targets.TryGetValue(from, out var target) && target.Incarnation == incarnation)
        {
            return target;
        }

        // A new peer whose arrival was not seen may have received a broadcast too. It is served, but the send does not wait for it.
        target = new Target(new Peer(from, incarnation, new PeerCard(0)), time.GetTimestamp(), options.RepeatAfter);
        if (message.IsBroadcast)
        {
            message.Targets[from] = target;
        }

        return target;
    }

    // A receiver that has begun to fetch the broadcast continues, because on a line that often breaks only that one may ever finish.
    private void LeaveOutOfBroadcast(Message copy, WorkerId receiver)
    {
        if (
            _newest.GetValueOrDefault(copy.Kind) is { } broadcast
            && broadcast.Message.Round == copy.Round
            && broadcast.Targets.GetValueOrDefault(receiver) is { IsHeld: false, Credit: 0 } target
        )
        {
            target.HasOwnCopy = true;
            broadcast.Repace();
            Review(broadcast);
        }
    }

    private void NoteBusy(WorkerId from)
    {
        foreach (var message in _turns)
        {
            message.Targets.GetValueOrDefault(from)?.Held(time.GetTimestamp());
        }
    }

    private void SendFirst(Outgoing message, Target? to)
    {
        if (message is { ChunkCount: 0, IsLarge: true } && (to is null || backlogs.TrySendUnasked(to.Worker, message.Id)))
        {
            message.Sends(to);
            post(Marked(Packets.Whole(message, to), message));
        }
        else
        {
            Repeat(message, to);
        }

        foreach (var worker in message.IsBroadcast ? backlogs.Fetching : [])
        {
            Repeat(message, message.Targets[worker]);
        }
    }

    private void Remind(Outgoing message, List<Target> due)
    {
        // A repeated broadcast is expensive if only a few receivers need it.
        var listening = due.Count(target => !backlogs.Fetches(target.Worker));
        var isForAll = message.IsBroadcast && listening > 1 && listening > message.Targets.Count / 2;
        foreach (var target in due)
        {
            target.Repeated(time.GetTimestamp(), options.RepeatAtMost);
            if (!isForAll || backlogs.Fetches(target.Worker))
            {
                Repeat(message, target);
            }
        }

        if (isForAll)
        {
            Repeat(message, null);
        }
    }

    private void Repeat(Outgoing message, Target? to) =>
        post(Marked(message.IsLarge ? Packets.Offer(message, to) : Packets.Whole(message, to), message));

    private static Outbound Marked(Outbound packet, Outgoing message) =>
        packet.To is null && message.Message.IsShared ? packet with { IsShared = true } : packet;

    private void Review(Outgoing message)
    {
        if (!message.Completion.Task.IsCompleted)
        {
            if (message.IsBroadcast)
            {
                ReviewBroadcast(message);
            }
            else
            {
                ReviewSingle(message, message.Targets.Values.First());
            }
        }

        if (message.Completion.Task.IsCompleted && (!message.IsBroadcast || message.IsSuperseded || message.IsSettled))
        {
            Remove(message);
        }
    }

    private void ReviewBroadcast(Outgoing message)
    {
        if (message.HeldCount >= message.Quorum || !message.Targets.Values.Any(target => target.IsOpen && !IsSilent(target)))
        {
            var refusing = message.Targets.Values.Where(static target => target.Refused == RefusalReason.TooLarge).ToList();
            if (refusing is [var first, ..] && message.Targets.Count - refusing.Count < message.Quorum)
            {
                message.Completion.TrySetException(Refusal(message, first, RefusalReason.TooLarge));
            }
            else
            {
                message.Completion.TrySetResult();
            }
        }
    }

    private void ReviewSingle(Outgoing message, Target target)
    {
        if (target.IsHeld)
        {
            message.Completion.TrySetResult();
        }
        else if (!target.IsPresent)
        {
            message.Completion.TrySetException(
                Failure(target, ChannelFault.PeerLeft, "has left, or was started again; send the message again when it joins")
            );
        }
        else if (target.Refused is { } reason)
        {
            message.Completion.TrySetException(Refusal(message, target, reason));
        }
        else if (IsSilent(target))
        {
            message.Completion.TrySetException(
                Failure(target, ChannelFault.TimedOut, "did not accept the message in time; check its gateway and the broker's limits")
            );
        }
    }

    private bool IsSilent(Target target) =>
        time.GetElapsedTime(target.AnsweredAt) >= options.ReceiptTimeout || time.GetElapsedTime(target.AdvancedAt) >= options.HoldTimeout;

    // A full disk and damaged chunks may pass.
    private ChannelException Refusal(Outgoing message, Target target, RefusalReason reason) =>
        reason == RefusalReason.TooLarge
            ? Failure(
                target,
                ChannelFault.Refused,
                $"refuses a message of {message.Message.Body.Length} bytes as too large; make the model smaller, or raise its limit",
                isLasting: true
            )
            : Failure(
                target,
                ChannelFault.Refused,
                $"refuses the message ({reason}, {message.Message.Body.Length} bytes); check its disk and line"
            );

    private ChannelException Failure(Target target, ChannelFault fault, string what, bool isLasting = false) =>
        new($"worker {target.Worker} on channel {endpoint.Channel} of job {endpoint.Job} {what}") { Fault = fault, IsLasting = isLasting };

    private void Remove(Outgoing message)
    {
        if (_outgoing.Remove(message.Id))
        {
            _turns.Remove(message);
            if (_newest.GetValueOrDefault(message.Message.Kind) == message)
            {
                _newest.Remove(message.Message.Kind);
            }
        }
    }
}
