using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>What a worker knows of one peer on a <see cref="MessageChannel"/>. Thread-safe.</summary>
internal sealed class MessagePeer(WorkerId id, TimeProvider time)
{
    private readonly Lock _gate = new();
    private volatile MessageHead? _end;
    private volatile FormerEnd? _former;
    private volatile bool _isPresent;
    private long? _absentSince;
    private long _incarnation;
    private long _arrived;

    public WorkerId Id => id;

    /// <summary>Signals that the peer has joined or has sent a notice.</summary>
    public Signal Changed { get; } = new();

    /// <summary>Held during a send, so that the messages to this peer keep their order.</summary>
    public AsyncLock Turn { get; } = new();

    /// <summary>The number of the last message to the peer. <see cref="Turn"/> guards it.</summary>
    public long Sent { get; set; }

    /// <summary>The number of the last message from the peer's current run.</summary>
    public long Arrived => Interlocked.Read(ref _arrived);

    /// <summary>The number of the peer's last known run.</summary>
    public long Incarnation => Interlocked.Read(ref _incarnation);

    /// <summary>True if the peer finished before this worker's restart, had sent messages, and has not started again.</summary>
    public bool HasLostMessages => _former is { Messages: > 0 };

    public bool IsPresent => _isPresent;

    /// <summary>True if no more messages come from the peer.</summary>
    public bool HasSentAll => _end is not null;

    /// <summary>The peer's notice that its role has ended; null while it runs.</summary>
    public MessageHead? RoleEnd => _end is { End: MessageHead.RoleEnd } end ? end : null;

    /// <summary>How long the peer has been absent, from the first call that has missed it.</summary>
    public TimeSpan Missed()
    {
        lock (_gate)
        {
            return time.GetElapsedTime(_absentSince ??= time.GetTimestamp());
        }
    }

    /// <summary>Records a stored end. Call it before the first <see cref="Join"/>, which discards it if the peer has a new run.</summary>
    public void Remember(FormerEnd end)
    {
        lock (_gate)
        {
            _former = end;
            _incarnation = end.Incarnation;
        }
    }

    /// <summary>Lets a stored end count, if the peer has been absent for this long.</summary>
    public void ConfirmEnd(TimeSpan absence)
    {
        lock (_gate)
        {
            if (_former is { } former && !_isPresent && RoleEnd is null && Missed() >= absence)
            {
                // Without Arrived, the notice confirms no message of this run.
                _end = new() { End = MessageHead.RoleEnd, Number = former.Messages };
            }
        }
    }

    /// <returns>True if this run of the peer replaces an earlier one.</returns>
    public bool Join(long incarnation)
    {
        bool isRestart;
        lock (_gate)
        {
            isRestart = _incarnation != 0 && _incarnation != incarnation;
            if (isRestart)
            {
                _end = null;
                _former = null;
                Interlocked.Exchange(ref _arrived, 0);
            }

            _incarnation = incarnation;
            _absentSince = null;
            _isPresent = true;
        }

        Changed.Send();
        return isRestart;
    }

    public void Leave()
    {
        lock (_gate)
        {
            // A waiting call may have missed the peer just after it had joined. The absence begins anew.
            _absentSince = _isPresent ? null : _absentSince;
            _isPresent = false;
        }
    }

    /// <summary>Records a message or a notice. Only the channel's one reader calls this.</summary>
    /// <returns>How many earlier messages have not arrived; negative for a message that has arrived before.</returns>
    public long Take(MessageHead head)
    {
        var missing = head.Number - Arrived - (head.End is null ? 1 : 0);
        Interlocked.Exchange(ref _arrived, Math.Max(Arrived, head.Number));
        if (head.End is not null && RoleEnd is null)
        {
            _end = head;
            Changed.Send();
        }

        return missing;
    }
}
