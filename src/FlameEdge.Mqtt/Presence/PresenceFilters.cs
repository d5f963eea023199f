using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Presence;

/// <summary>Chooses the filters for the presence and the last wills of a channel's peers.</summary>
/// <param name="session">The agent's session.</param>
/// <param name="endpoint">The channel's end, with its current placement.</param>
internal sealed class PresenceFilters(MqttSession session, ChannelEndpoint endpoint)
{
    // The wildcard matches the heartbeats of the whole fleet. So this many are always named, and more while the session has room.
    private const int FewAgents = 16;

    private TopicScheme Topics => session.Topics;

    private bool HasFewSubscriptions => session.Options.Profile.FewSubscriptions;

    // The controller, which reports refusals, needs its few subscriptions for many jobs.
    private int AlwaysNamed =>
        !HasFewSubscriptions ? FewAgents
        : endpoint.ReportsRefusals ? 0
        : 1;

    /// <summary>The filters to hold for the current placement. <see cref="Release"/> ends their use.</summary>
    public string[] Choose()
    {
        Release();
        var agents = endpoint.Placement.Values.Distinct().ToList();
        var namesSigns = agents.Count <= AlwaysNamed || (!HasFewSubscriptions && session.NamedSigns.TryHold(this, agents.Count));
        var signs = namesSigns ? agents.Select(Topics.Alive) : [Topics.AnyAlive()];

        // The wildcard covers the sign of a bridge. A controller runs at the fleet's broker.
        string[] bridge = endpoint.ReportsRefusals || !namesSigns ? [] : [Topics.Alive(TopicScheme.Bridge)];
        string[] record = HasFewSubscriptions ? [] : [Topics.Record(endpoint)];
        return [.. bridge, Topics.HereFilter(endpoint), .. signs, .. record];
    }

    /// <summary>Frees this channel's share of named heartbeat subscriptions for the session's other channels.</summary>
    public void Release() => session.NamedSigns.Release(this);
}
