using FlameEdge.Control.Fleet;

namespace FlameEdge;

/// <summary>The status of an agent in a fleet.</summary>
/// <param name="Name">The agent's name.</param>
/// <param name="Condition">
/// The agent's condition in one word, such as <c>ready</c>, <c>busy</c>, <c>lost</c> or <c>disconnected</c>.
/// </param>
/// <param name="IsUp">True while the agent is connected.</param>
/// <param name="IsDrained">True if the controller gives the agent no work.</param>
/// <param name="Birth">The agent's hardware, datasets and programs.</param>
/// <param name="State">The agent's work; null if it has reported none.</param>
public sealed record AgentStatus(string Name, string Condition, bool IsUp, bool IsDrained, AgentBirth Birth, AgentState? State);
