namespace FlameEdge.Mqtt.Sessions;

/// <summary>Follows the cuts of the line on which requests reach an agent: its own connection, or a bridge. Not thread-safe.</summary>
/// <remarks>MQTT does not show whether a message has waited. A broker sends those that have as soon as the line is back.</remarks>
internal sealed class LineCuts(TimeProvider time)
{
    // Requests that have waited arrive within this time, also on a slow line.
    private static readonly TimeSpan s_backlog = TimeSpan.FromSeconds(30);

    private (long End, TimeSpan Length)? _last;
    private long? _bridgeCutAt;

    /// <summary>How long a request that arrives now may have waited; zero unless a cut has just ended.</summary>
    public TimeSpan LongestWait =>
        _last is var (end, length) && time.GetElapsedTime(end) is var since && since <= s_backlog ? length + since : TimeSpan.Zero;

    /// <summary>Notes that a cut of this length ends now.</summary>
    public void End(TimeSpan length)
    {
        // A line that was back for only a moment may not have brought the requests of the cut before.
        var earlier =
            _last is var (end, before) && time.GetElapsedTime(end) is var since && since - length <= s_backlog
                ? before + since
                : TimeSpan.Zero;
        _last = (time.GetTimestamp(), earlier > length ? earlier : length);
    }

    /// <summary>Takes the message in which a site's broker reports its bridge: <c>0</c> during a cut.</summary>
    public void TakeBridge(ReadOnlySpan<byte> sign)
    {
        if (sign.SequenceEqual("0"u8))
        {
            _bridgeCutAt ??= time.GetTimestamp();
        }
        else if (_bridgeCutAt is { } start)
        {
            _bridgeCutAt = null;
            End(time.GetElapsedTime(start));
        }
    }
}
