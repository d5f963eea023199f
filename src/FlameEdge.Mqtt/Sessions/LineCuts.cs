namespace FlameEdge.Mqtt.Sessions;

/// <summary>Follows the cuts of the line on which requests reach an agent: its own connection, or a bridge. Not thread-safe.</summary>
/// <remarks>MQTT does not show whether a message has waited. A broker sends those that have as soon as the line is back.</remarks>
internal sealed class LineCuts
{
    // Requests that have waited arrive within this time, also on a slow line.
    private static readonly TimeSpan s_backlog = TimeSpan.FromSeconds(30);

    private readonly TimeProvider _time;
    private readonly StoredCut? _stored;
    private Cut? _last;
    private Cut? _ofBridge;
    private Cut? _beforeStart;

    /// <summary>Begins without a connection, and continues a stored cut.</summary>
    public LineCuts(TimeProvider time, StoredCut? stored = null)
    {
        _time = time;
        _stored = stored;
        if (stored?.Load() is { } length)
        {
            End(length);
            _beforeStart = _last;
        }

        Lose();
    }

    /// <summary>How long a request that arrives now may have waited; zero unless a cut has just ended.</summary>
    public TimeSpan LongestWait => _last is { } cut && _time.GetElapsedTime(cut.At) <= s_backlog ? SinceStartOf(cut) : TimeSpan.Zero;

    /// <summary>Notes that the agent has no connection.</summary>
    public void Lose() => _stored?.Begin(LongestWait);

    /// <summary>Notes that the agent is connected.</summary>
    public void Connect()
    {
        if (_ofBridge is null)
        {
            _stored?.End();
        }
    }

    /// <summary>Notes that a cut of this length ends now.</summary>
    public void End(TimeSpan length)
    {
        // A line that was back for only a moment may not have brought the requests of the cut before.
        var earlier = _last is { } cut && _time.GetElapsedTime(cut.At) - length <= s_backlog ? SinceStartOf(cut) : TimeSpan.Zero;
        _last = new(_time.GetTimestamp(), earlier > length ? earlier : length);
    }

    /// <summary>Takes the message in which a site's broker reports its bridge: <c>0</c> during a cut.</summary>
    public void TakeBridge(ReadOnlySpan<byte> sign)
    {
        if (sign.SequenceEqual("0"u8))
        {
            // The first sign may come long after the connection, and is then about the cut of the last run.
            _ofBridge ??= _beforeStart ?? new(_time.GetTimestamp(), LongestWait);
            _stored?.Begin(SinceStartOf(_ofBridge));
        }
        else if (_ofBridge is { } cut)
        {
            _ofBridge = null;
            End(SinceStartOf(cut));
            _stored?.End();
        }

        _beforeStart = null;
    }

    private TimeSpan SinceStartOf(Cut cut) => cut.Length + _time.GetElapsedTime(cut.At);

    // A cut that had this length at this timestamp.
    private sealed record Cut(long At, TimeSpan Length);
}
