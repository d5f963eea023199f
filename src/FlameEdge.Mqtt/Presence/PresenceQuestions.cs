using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Presence;

/// <summary>Decides when a missing peer is asked again for its presence, because a question or its answer may be lost.</summary>
internal sealed class PresenceQuestions(ChannelEndpoint endpoint, PresenceTable presence, TimeProvider time)
{
    // Most peers that are missing for a shorter time are still starting.
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<WorkerId, Absence> _absences = new();

    // Many peers take longer to start: a second more for each, up to 30 s in all.
    private TimeSpan FirstPause => s_patience + TimeSpan.FromSeconds(Math.Clamp(endpoint.Placement.Count - 1, 0, 25));

    /// <summary>Ends the pause for a missing peer, because a packet shows that it runs.</summary>
    public void Heard(WorkerId peer, AgentId agent) => _absences[peer] = new(presence.LastOf(peer, agent), time.GetTimestamp(), default);

    /// <summary>Forgets the absence of a peer that has arrived.</summary>
    public void Found(WorkerId peer) => _absences.TryRemove(peer, out _);

    /// <summary>Forgets all absences, because questions and answers may have been lost with a connection.</summary>
    public void Reset() => _absences.Clear();

    /// <summary>Returns the agents of the missing peers whose pause is over. It doubles without a limit, so a quiet fleet stays quiet.</summary>
    public List<AgentId> TakeDue(IEnumerable<KeyValuePair<WorkerId, AgentId>> missing)
    {
        foreach (var moved in _absences.Keys.Where(peer => !endpoint.Placement.ContainsKey(peer)))
        {
            Found(moved);
        }

        return [.. missing.Where(peer => TakeTurn(peer.Key, peer.Value)).Select(static peer => peer.Value)];
    }

    // A new note or heartbeat starts the pauses again, because the peer may have returned.
    private bool TakeTurn(WorkerId peer, AgentId agent)
    {
        var last = presence.LastOf(peer, agent);
        if (!_absences.TryGetValue(peer, out var known) || known.Last != last)
        {
            _absences[peer] = new(last, time.GetTimestamp(), FirstPause);
            return false;
        }

        if (time.GetElapsedTime(known.Since) < known.Pause)
        {
            return false;
        }

        _absences[peer] = new(last, time.GetTimestamp(), known.Pause == default ? s_patience : known.Pause * 2);
        return true;
    }

    private sealed record Absence((HereNote? Note, AliveNote? Sign) Last, long Since, TimeSpan Pause);
}
