using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>One receiver of a message, and its progress. All times are timestamps of the time provider.</summary>
internal sealed class Target(Peer peer, long now, TimeSpan repeatAfter)
{
    private readonly TimeSpan _firstPause = repeatAfter;

    public WorkerId Worker { get; } = peer.Worker;

    /// <summary>The run of the worker. Another run is another target.</summary>
    public long Incarnation { get; } = peer.Incarnation;

    /// <summary>True while the receiver is on the channel.</summary>
    public bool IsPresent { get; set; } = true;

    /// <summary>True if the receiver has the whole message.</summary>
    public bool IsHeld { get; set; }

    /// <summary>True if the receiver gets a copy with its own address instead of this broadcast.</summary>
    public bool HasOwnCopy { get; set; }

    /// <summary>The reason why the receiver refused the message, or null.</summary>
    public RefusalReason? Refused { get; set; }

    /// <summary>Chunks below this index may be sent to it.</summary>
    public int Credit { get; set; }

    /// <summary>The chunks that the receiver lost, or null for none.</summary>
    public ChunkMap? Lost { get; set; }

    /// <summary>The number in the receiver's probe, until it is answered.</summary>
    public int? Probe { get; set; }

    /// <summary>The sequence number of the receiver's newest answer.</summary>
    public uint Sequence { get; set; }

    /// <summary>The time of the receiver's last answer about this message.</summary>
    public long AnsweredAt { get; private set; } = now;

    /// <summary>The time of the receiver's last progress. The answer Hold is no progress.</summary>
    public long AdvancedAt { get; private set; } = now;

    /// <summary>The time when the message was last sent or offered to the receiver.</summary>
    public long SentAt { get; private set; } = now;

    /// <summary>The time when the message began, or when the receiver last returned. It is null after a reconnect.</summary>
    public long? BeganAt { get; private set; } = now;

    /// <summary>The timeout after which the message is repeated.</summary>
    public TimeSpan Pause { get; private set; } = repeatAfter;

    /// <summary>True if the receiver is present and still needs the message.</summary>
    public bool IsOpen => IsPresent && !IsHeld && !HasOwnCopy && Refused is null;

    /// <summary>Records an answer that shows progress.</summary>
    public void Advanced(long now)
    {
        AnsweredAt = AdvancedAt = now;
        Pause = _firstPause;
    }

    /// <summary>Records the answer Hold.</summary>
    public void Held(long now) => AnsweredAt = now;

    /// <summary>Restarts the timeouts for a receiver that has returned or is new.</summary>
    public void Returned(long now)
    {
        IsPresent = true;
        Advanced(now);
        BeganAt = SentAt = now;
    }

    /// <summary>Records that the sender has connected again. The outage says nothing about the receiver's speed.</summary>
    public void Reconnected()
    {
        BeganAt = null;
        Pause = _firstPause;
    }

    /// <summary>Records a repeat and doubles the next pause, up to a limit.</summary>
    public void Repeated(long now, TimeSpan atMost)
    {
        SentAt = now;
        Pause = Pause * 2 < atMost ? Pause * 2 : atMost;
    }
}
