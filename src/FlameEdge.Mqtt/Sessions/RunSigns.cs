using FlameEdge.Channels.Presence;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Tells this run's life signs from those of other runs whose workers have the same names: a broker keeps one sign for each name.</summary>
/// <param name="run">What sets this run apart; null for an agent of a fleet.</param>
internal sealed class RunSigns(string? run)
{
    // Signs of others that were answered. A few runs share a broker; after that many signs each is answered once more.
    private const int Remembered = 64;

    private readonly Lock _gate = new();
    private readonly HashSet<AgentId> _peers = [];
    private readonly HashSet<AliveNote> _answered = [];
    private bool _isCovered;

    /// <summary>True while another run's sign has the place of ours: a worker that arrives must be sent ours.</summary>
    public bool IsCovered
    {
        get
        {
            lock (_gate)
            {
                return _isCovered;
            }
        }
    }

    /// <summary>Whether a sign says anything about an agent of this run.</summary>
    public bool Concerns(AgentId agent, AliveNote sign)
    {
        lock (_gate)
        {
            if (run is not null && sign.Run == run)
            {
                _peers.Add(agent);
                return true;
            }

            // Programs that do not know runs send none; they count where no worker of this run has that name.
            return sign.Run is null && !_peers.Contains(agent);
        }
    }

    /// <summary>Notes what has the place of our own sign; false where it may stay. A sign of another run is answered once, so two runs do not answer each other for ever.</summary>
    public bool MustAnswer(AliveNote found)
    {
        lock (_gate)
        {
            _isCovered = run is not null && found.Run != run;
            if (!_isCovered)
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
