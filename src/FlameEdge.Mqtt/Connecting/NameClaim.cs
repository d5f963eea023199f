namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// Detects that another client uses this client's name. A broker admits only one of them, and some brokers disconnect the other without a
/// reason.
/// </summary>
/// <remarks>Shared by the connections of a session.</remarks>
internal sealed class NameClaim(TimeProvider time)
{
    // Two clients that each wait up to a minute disconnect each other within this time.
    private static readonly TimeSpan s_recent = TimeSpan.FromMinutes(2);

    // After this time without another loss, the other client counts as stopped.
    private static readonly TimeSpan s_settled = TimeSpan.FromMinutes(5);

    private readonly Lock _gate = new();
    private long? _otherSeen;
    private long? _disputed;

    /// <summary>True while another client uses the name.</summary>
    public bool IsDisputed
    {
        get
        {
            lock (_gate)
            {
                return IsWithin(_disputed, s_settled);
            }
        }
    }

    /// <summary>Records that the broker shows another session as online under this name.</summary>
    public void SawOther()
    {
        lock (_gate)
        {
            _otherSeen = time.GetTimestamp();
        }
    }

    /// <summary>True if a connection was lost because another client uses the same name.</summary>
    /// <param name="kind">How the connection ended.</param>
    /// <param name="opened">The timestamp at which the connection was opened.</param>
    /// <param name="lostBefore">The timestamp of the previous loss; null if there was none.</param>
    public bool IsLostToOther(LossKind kind, long opened, long? lostBefore)
    {
        lock (_gate)
        {
            // A restarted process sees its own former session once, so one loss proves nothing.
            var isRhythm = _otherSeen >= opened && IsWithin(lostBefore, s_recent);
            if (kind != LossKind.NameTaken && (kind != LossKind.Broker || !(isRhythm || IsWithin(_disputed, s_recent))))
            {
                return false;
            }

            _disputed = time.GetTimestamp();
            return true;
        }
    }

    private bool IsWithin(long? moment, TimeSpan span) => moment is { } then && time.GetElapsedTime(then) < span;
}
