namespace FlameEdge.Agent.Serving;

/// <summary>How long an agent waits before it tries its broker again.</summary>
internal sealed class ConnectPause
{
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(5);

    // The agent may get access at any moment, but mosquitto 2.0.11 can crash after it has refused a client many times.
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(1);

    private TimeSpan _next = s_shortest;

    /// <summary>
    /// The next pause. It doubles while the broker refuses the agent, and stays constant while the broker is unreachable.
    /// </summary>
    public TimeSpan After(bool isRefused)
    {
        var pause = isRefused ? _next : s_shortest;
        _next =
            isRefused && 2 * pause < s_longest ? 2 * pause
            : isRefused ? s_longest
            : s_shortest;
        return pause;
    }
}
