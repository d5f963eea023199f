using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>What a worker knows of one peer on a <see cref="MessageChannel"/>. Thread-safe.</summary>
internal sealed class MessagePeer(WorkerId id, TimeProvider time)
{
    private readonly Lock _gate = new();
    private volatile MessageHead? _end;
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
                Interlocked.Exchange(ref _arrived, 0);
            }

            _incarnation = incarnation;
            _absentSince = null;
            _isPresent = true;
        }

        Changed.Send();
        return isRestart;
    }

    public void Leave() => _isPresent = false;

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
