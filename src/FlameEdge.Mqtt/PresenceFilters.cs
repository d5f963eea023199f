using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Chooses the filters for the presence notes and heartbeats of a channel's peers.</summary>
/// <param name="session">The agent's session.</param>
/// <param name="endpoint">The channel's end, with its current placement.</param>
internal sealed class PresenceFilters(MqttSession session, ChannelEndpoint endpoint)
{
    // Up to this number, peers are subscribed by name: with wildcards, 50 trainers would receive 50 × 50 notes. With more peers, the
    // wildcard adds few other notes. The heartbeat wildcard matches the whole fleet, so heartbeats are named while the session has room.
    private const int FewPeers = 16;

    private TopicScheme Topics => session.Topics;

    private BrokerProfile Profile => session.Options.Profile;

    // Some brokers send no retained messages for wildcards, and others allow only a few subscriptions. With both limits, an
    // only peer is named, so that a trainer does not receive the notes of all trainers. The controller, which reports refusals, needs
    // its subscriptions for many jobs.
    private int AlwaysNamed =>
        Profile switch
        {
            { FewSubscriptions: true, ExactRetained: true } when !endpoint.ReportsRefusals => 1,
            { FewSubscriptions: true } => 0,
            { ExactRetained: true } => int.MaxValue,
            _ => FewPeers,
        };

    /// <summary>The filters to hold for the current placement. <see cref="Release"/> ends their use.</summary>
    public string[] Choose()
    {
        Release();
        var peers = endpoint.Placement;
        var agents = peers.Values.Distinct().ToList();
        var namesSigns = agents.Count <= AlwaysNamed || (!Profile.FewSubscriptions && session.NamedSigns.TryHold(this, agents.Count));
        var notes = peers.Count <= AlwaysNamed ? peers.Select(NoteOf) : [Topics.AnyHere(endpoint)];
        var signs = namesSigns ? agents.Select(Topics.Alive) : [Topics.AnyAlive()];

        // Here the reads by name need the room, and the wildcard shows changes of the worker's own note too.
        string[] own = Profile.ExactRetained && peers.Count > AlwaysNamed ? [] : [Topics.Here(endpoint, endpoint.Agent, endpoint.Self)];
        return [.. notes.Concat(signs).Concat(own).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>The peers' topics whose retained messages the held filters do not bring.</summary>
    public IEnumerable<string> Unread(string[] held) =>
        Profile.ExactRetained ? Of(endpoint.Placement, held).Except(held, StringComparer.Ordinal) : [];

    /// <summary>Frees this channel's share of named heartbeat subscriptions for the session's other channels.</summary>
    public void Release() => session.NamedSigns.Release(this);

    /// <summary>Returns the filters with which the broker sends the retained messages of some peers again.</summary>
    /// <param name="held">The channel's filters. A wildcard among them is used if most peers are wanted.</param>
    public string[] Of(IReadOnlyCollection<KeyValuePair<WorkerId, AgentId>> peers, string[] held)
    {
        var takesWildcards =
            peers.Count > 0 && !Profile.ExactRetained && (Profile.FewSubscriptions || 2 * peers.Count > endpoint.Placement.Count);
        return
        [
            .. Either(Topics.AnyHere(endpoint), peers.Select(NoteOf)),
            .. Either(Topics.AnyAlive(), peers.Select(static peer => peer.Value).Distinct().Select(Topics.Alive)),
        ];

        IEnumerable<string> Either(string wildcard, IEnumerable<string> named) =>
            takesWildcards && held.Contains(wildcard, StringComparer.Ordinal) ? [wildcard] : named;
    }

    private string NoteOf(KeyValuePair<WorkerId, AgentId> peer) => Topics.Here(endpoint, peer.Value, peer.Key);
}
