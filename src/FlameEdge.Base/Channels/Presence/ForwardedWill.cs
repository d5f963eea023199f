namespace FlameEdge.Channels.Presence;

/// <summary>A copy of an agent's last will.</summary>
/// <param name="Agent">Name of the lost agent.</param>
/// <param name="Alive">Its life sign.</param>
internal sealed record ForwardedWill(string Agent, AliveNote Alive);
