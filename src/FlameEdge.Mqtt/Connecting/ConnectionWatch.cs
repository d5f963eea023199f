namespace FlameEdge.Mqtt.Connecting;

/// <summary>Notices when a connection is dead: the broker sends nothing at all, or does not acknowledge a packet.</summary>
/// <remarks>It counts its own looks, not time: a device that was suspended, or is short of processor time, must not take a good connection for a dead one.</remarks>
/// <param name="progressed">Called whenever a message, a part of one or an acknowledgement has come. Answers to signs of life do not count: they say nothing of what is on its way.</param>
/// <param name="time">The clock that large packets are timed by.</param>
internal sealed class ConnectionWatch(Action progressed, TimeProvider time)
{
    /// <summary>Looks in one keep-alive period. A broker that is silent for two periods is given up.</summary>
    private const int LooksPerPeriod = 8;

    // A little before the period is over: the broker ends connections that are late.
    private const int AskAfter = LooksPerPeriod - 1;

    private const int BeingWritten = -1;

    // A packet this old is not late but lost.
    private static readonly TimeSpan s_answerBound = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_withoutKeepAlive = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<ushort, int> _unanswered = [];
    private long _heardAt = time.GetTimestamp();
    private long _largeSince;
    private int _looksSinceHeard;
    private int _looksSinceSent;

    /// <summary>The keep-alive period agreed with the broker; zero for none.</summary>
    public TimeSpan KeepAlive { get; set; }

    /// <summary>True while a large packet is half-way here.</summary>
    public bool IsReceiving { get; private set; }

    /// <summary>How long the last large packet took to come, once it had begun.</summary>
    public TimeSpan PacketTime { get; private set; }

    /// <summary>When bytes last came from the broker, answers to pings included (a timestamp).</summary>
    public long HeardAt => Interlocked.Read(ref _heardAt);

    /// <summary>Time between two looks.</summary>
    public TimeSpan LookEvery => (KeepAlive > TimeSpan.Zero ? KeepAlive : s_withoutKeepAlive) / LooksPerPeriod;

    /// <summary>Bytes have come from the broker.</summary>
    public void Heard()
    {
        Volatile.Write(ref _looksSinceHeard, 0);
        Interlocked.Exchange(ref _heardAt, time.GetTimestamp());
    }

    /// <summary>A large packet begins.</summary>
    public void BeginsLarge()
    {
        _largeSince = time.GetTimestamp();
        IsReceiving = true;
    }

    /// <summary>A large packet has ended, or its connection has.</summary>
    public void EndsLarge()
    {
        PacketTime = time.GetElapsedTime(_largeSince);
        IsReceiving = false;
    }

    /// <summary>A message has come, or a part of one.</summary>
    public void Progressed()
    {
        Heard();
        progressed();
    }

    /// <summary>A packet has been written; 0 for one that is not acknowledged.</summary>
    public void Wrote(ushort identifier)
    {
        Volatile.Write(ref _looksSinceSent, 0);
        lock (_gate)
        {
            // The answer may have been read before the write returned.
            if (_unanswered.ContainsKey(identifier))
            {
                _unanswered[identifier] = 0;
            }
        }
    }

    /// <summary>A packet is about to be written; 0 for one that is not acknowledged.</summary>
    public void Writes(ushort identifier)
    {
        if (identifier == 0)
        {
            return;
        }

        lock (_gate)
        {
            // It is not late before it is written, however long that takes.
            _unanswered[identifier] = BeingWritten;
        }
    }

    /// <summary>A packet has been acknowledged.</summary>
    public void Answered(ushort identifier)
    {
        lock (_gate)
        {
            _unanswered.Remove(identifier);
        }

        progressed();
    }

    /// <summary>Looks once: why the connection must be given up; null where it need not.</summary>
    /// <param name="mustAsk">True where the broker should be asked whether it is there.</param>
    public string? Look(out bool mustAsk)
    {
        var quiet = Interlocked.Increment(ref _looksSinceHeard);
        var unsent = Interlocked.Increment(ref _looksSinceSent);
        mustAsk = KeepAlive > TimeSpan.Zero && (quiet == AskAfter || unsent >= AskAfter);
        if (KeepAlive > TimeSpan.Zero && quiet >= 2 * LooksPerPeriod)
        {
            return $"nothing came from the broker for {(2 * KeepAlive).TotalSeconds:0.#} s";
        }

        lock (_gate)
        {
            foreach (var (identifier, looks) in _unanswered)
            {
                _unanswered[identifier] = looks == BeingWritten ? looks : looks + 1;
                if (looks * LookEvery >= s_answerBound)
                {
                    return $"the broker has not acknowledged a packet for {s_answerBound.TotalSeconds:0} s";
                }
            }
        }

        return null;
    }
}
