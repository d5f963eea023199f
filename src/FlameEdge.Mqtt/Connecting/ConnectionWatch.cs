namespace FlameEdge.Mqtt.Connecting;

/// <summary>Detects a dead connection: the broker sends nothing at all, or does not acknowledge a packet.</summary>
/// <remarks>
/// It counts its own checks, not time. So a computer that was suspended or is overloaded does not mistake a good connection for a dead one.
/// </remarks>
/// <param name="progressed">
/// Called whenever a message, a part of one or an acknowledgement arrives. Answers to pings do not count, because they show no progress of
/// messages.
/// </param>
/// <param name="time">The clock that times large packets.</param>
internal sealed class ConnectionWatch(Action progressed, TimeProvider time)
{
    /// <summary>The checks in one keep-alive period. The connection ends if the broker is silent for two periods.</summary>
    private const int ChecksPerPeriod = 8;

    // Ping shortly before the period ends, because the broker disconnects late clients.
    private const int AskAfter = ChecksPerPeriod - 1;

    private const int BeingWritten = -1;

    // A packet that is unacknowledged for this long counts as lost.
    private static readonly TimeSpan s_answerBound = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_withoutKeepAlive = TimeSpan.FromSeconds(10);

    // A quarter of the time after which senders give up.
    private static readonly TimeSpan s_busyAfter = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_slowPacket = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<ushort, int> _unanswered = [];
    private long _receivedAt = time.GetTimestamp();
    private long _largeSince;
    private long _slowBytes;
    private TimeSpan _lastPacketTime;
    private int _busyChecks;
    private int _checksSinceReceived;
    private int _checksSinceSent;
    private volatile bool _hasProgressed;

    /// <summary>The keep-alive period agreed with the broker; zero for none.</summary>
    public TimeSpan KeepAlive { get; set; }

    /// <summary>True while a new connection subscribes. The broker's answers then wait behind its retained and queued messages.</summary>
    public bool IsPreparing { get; set; }

    /// <summary>True while a large packet is partly received.</summary>
    public bool IsReceiving { get; private set; }

    /// <summary>The time from the first to the last byte of the last large packet, or that of the present one if it is longer.</summary>
    public TimeSpan PacketTime =>
        IsReceiving && time.GetElapsedTime(_largeSince) is var present && present > _lastPacketTime ? present : _lastPacketTime;

    /// <summary>The bytes of large packets that arrived after the packet's first second.</summary>
    public long SlowBytes => Interlocked.Read(ref _slowBytes);

    /// <summary>Called for every 15 s in which large packets keep arriving. Other packets may wait behind them.</summary>
    public Action? Busy { get; set; }

    /// <summary>The timestamp of the last bytes from the broker, including answers to pings.</summary>
    public long ReceivedAt => Interlocked.Read(ref _receivedAt);

    /// <summary>The time between two checks.</summary>
    public TimeSpan CheckInterval => (KeepAlive > TimeSpan.Zero ? KeepAlive : s_withoutKeepAlive) / ChecksPerPeriod;

    /// <summary>Records that bytes have arrived from the broker.</summary>
    public void RecordReceived()
    {
        Volatile.Write(ref _checksSinceReceived, 0);
        Interlocked.Exchange(ref _receivedAt, time.GetTimestamp());
    }

    /// <summary>Records that a large packet begins to arrive.</summary>
    public void BeginsLarge()
    {
        _largeSince = time.GetTimestamp();
        IsReceiving = true;
    }

    /// <summary>Records that a part of a large packet has arrived.</summary>
    public void ReadLarge(int bytes)
    {
        Progressed();
        if (time.GetElapsedTime(_largeSince) >= s_slowPacket)
        {
            Interlocked.Add(ref _slowBytes, bytes);
        }
    }

    /// <summary>Records that a large packet is complete, or that its connection has ended.</summary>
    public void EndsLarge()
    {
        _lastPacketTime = time.GetElapsedTime(_largeSince);
        IsReceiving = false;
    }

    /// <summary>Records that a message or a part of one has arrived.</summary>
    public void Progressed()
    {
        _hasProgressed = true;
        RecordReceived();
        progressed();
    }

    /// <summary>Records that a packet was written. The identifier is 0 for a packet that needs no acknowledgement.</summary>
    public void Wrote(ushort identifier)
    {
        Volatile.Write(ref _checksSinceSent, 0);
        lock (_gate)
        {
            // The answer may have been read before the write returned.
            if (_unanswered.ContainsKey(identifier))
            {
                _unanswered[identifier] = 0;
            }
        }
    }

    /// <summary>Records that a packet is about to be written. The identifier is 0 for a packet that needs no acknowledgement.</summary>
    public void Writes(ushort identifier)
    {
        if (identifier == 0)
        {
            return;
        }

        lock (_gate)
        {
            // The timeout starts only when the packet is written, however long the writing takes.
            _unanswered[identifier] = BeingWritten;
        }
    }

    /// <summary>Records that the broker has acknowledged a packet.</summary>
    public void Answered(ushort identifier)
    {
        lock (_gate)
        {
            _unanswered.Remove(identifier);
        }

        progressed();
    }

    /// <summary>Checks the connection once. Returns the reason to end it; null if it is healthy.</summary>
    /// <param name="mustAsk">True if a ping is due.</param>
    public string? Check(out bool mustAsk)
    {
        var quiet = Interlocked.Increment(ref _checksSinceReceived);
        var unsent = Interlocked.Increment(ref _checksSinceSent);
        mustAsk = KeepAlive > TimeSpan.Zero && (quiet == AskAfter || unsent >= AskAfter);
        if (KeepAlive > TimeSpan.Zero && quiet >= 2 * ChecksPerPeriod)
        {
            return $"nothing came from the broker for {(2 * KeepAlive).TotalSeconds:0.#} s";
        }

        // The broker's answers wait behind the packets that are arriving.
        if (IsReceiving)
        {
            CountBusy();
            return null;
        }

        if (IsPreparing && _hasProgressed)
        {
            _hasProgressed = false;
            return null;
        }

        lock (_gate)
        {
            foreach (var (identifier, checks) in _unanswered)
            {
                _unanswered[identifier] = checks == BeingWritten ? checks : checks + 1;
                if (checks * CheckInterval >= s_answerBound)
                {
                    return $"the broker has not acknowledged a packet for {s_answerBound.TotalSeconds:0} s";
                }
            }
        }

        return null;
    }

    // Checks between two packets do not reset the count. A call too many costs one small packet.
    private void CountBusy()
    {
        if (++_busyChecks * CheckInterval >= s_busyAfter)
        {
            _busyChecks = 0;
            Busy?.Invoke();
        }
    }
}
