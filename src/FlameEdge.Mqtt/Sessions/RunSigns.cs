using FlameEdge.Channels.Presence;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// Separates this run's heartbeats from those of other runs with the same names. A broker retains only one heartbeat per name.
/// </summary>
/// <param name="run">The identifier of this run; null for an agent of a fleet.</param>
internal sealed class RunSigns(string? run)
{
    // The number of answered heartbeats to remember. Few runs share a broker. When the set is full, it is cleared, and each is answered
    // once more.
    private const int Remembered = 64;

    private readonly Lock _gate = new();
    private readonly HashSet<AgentId> _peers = [];
    private readonly HashSet<AliveNote> _answered = [];

    /// <summary>True if a heartbeat applies to an agent of this run.</summary>
    public bool Concerns(AgentId agent, AliveNote sign)
    {
        lock (_gate)
        {
            if (run is not null && sign.Run == run)
            {
                _peers.Add(agent);
                return true;
            }

            // Programs without runs send no run id. Their heartbeats count unless a worker of this run has that name.
            return sign.Run is null && !_peers.Contains(agent);
        }
    }

    /// <summary>
    /// Records the heartbeat found on this agent's topic, and returns false if it may stay. Another run's heartbeat is answered only once,
    /// to avoid an endless exchange.
    /// </summary>
    public bool MustAnswer(AliveNote found)
    {
        lock (_gate)
        {
            if (run is null || found.Run == run)
            {
                return true;
            }

            if (_answered.Count == Remembered)
            {
                _answered.Clear();
            }

            return _answered.Add(found);
        }
    }
}
