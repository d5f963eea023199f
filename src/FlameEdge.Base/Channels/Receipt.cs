namespace FlameEdge.Channels;

/// <summary>The acknowledgement of a packet with QoS 1. It is due when its last holder has released it. Thread-safe.</summary>
/// <param name="mark">Identifies the packet, also when the broker sends it again.</param>
/// <param name="send">Sends all acknowledgements that are due.</param>
internal sealed class Receipt(ulong mark, Action send)
{
    private int _holders = 1;

    public ulong Mark => mark;

    /// <summary>True if the broker has sent this packet before, so that an earlier run may have read it.</summary>
    public bool IsRedelivered { get; init; }

    /// <summary>True once the broker is known to have the acknowledgement.</summary>
    public bool IsConfirmed { get; set; }

    /// <summary>True if the acknowledgement may be sent.</summary>
    public bool IsDue => Volatile.Read(ref _holders) == 0;

    /// <summary>Adds a holder. Only a holder may call it.</summary>
    public void Hold() => Interlocked.Increment(ref _holders);

    /// <summary>Removes a holder. The acknowledgement leaves with the next <see cref="Send"/>, so that many share one write.</summary>
    public void Release() => Interlocked.Decrement(ref _holders);

    /// <summary>Sends all acknowledgements of the connection that are due.</summary>
    public void Send() => send();
}
