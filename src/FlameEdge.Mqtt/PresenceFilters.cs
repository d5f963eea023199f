using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Chooses the filters that bring the presence notes and life signs of a channel's peers.</summary>
/// <param name="session">The agent's.</param>
/// <param name="endpoint">The channel's end, with its current placement.</param>
internal sealed class PresenceFilters(MqttSession session, ChannelEndpoint endpoint)
{
    // Fifty trainers that all watched their group would receive fifty times fifty notes. For more peers than this, the wildcard brings
    // little else. That of life signs brings the whole fleet, so these are named for as long as the session has room.
    private const int FewPeers = 16;

    private TopicScheme Topics => session.Topics;

    private BrokerProfile Profile => session.Options.Profile;

    // Some brokers bring no retained messages for wildcards, and others hold few subscriptions.
    private int AlwaysNamed =>
        Profile.ExactRetained ? int.MaxValue
        : Profile.FewSubscriptions ? 0
        : FewPeers;

    /// <summary>The filters to hold for the current placement. <see cref="Release"/> ends their use.</summary>
    public string[] Choose()
    {
        Release();
        var peers = endpoint.Placement;
        var agents = peers.Values.Distinct().ToList();
        var namesSigns = agents.Count <= AlwaysNamed || (!Profile.FewSubscriptions && session.NamedSigns.TryHold(this, agents.Count));
        var notes = peers.Count <= AlwaysNamed ? peers.Select(NoteOf) : [Topics.AnyHere(endpoint)];
        var signs = namesSigns ? agents.Select(Topics.Alive) : [Topics.AnyAlive()];
        return [.. notes.Concat(signs).Append(Topics.Here(endpoint, endpoint.Agent, endpoint.Self)).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Leaves the room for named life signs to the session's other channels.</summary>
    public void Release() => session.NamedSigns.Release(this);

    /// <summary>The filters that bring the retained messages of some peers again.</summary>
    /// <param name="peers">The peers.</param>
    /// <param name="held">The channel's filters. A wildcard among them serves if most peers are wanted.</param>
    public string[] Of(IReadOnlyCollection<KeyValuePair<WorkerId, AgentId>> peers, string[] held)
    {
        var takesWildcards = peers.Count > 0 && (Profile.FewSubscriptions || 2 * peers.Count > endpoint.Placement.Count);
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
