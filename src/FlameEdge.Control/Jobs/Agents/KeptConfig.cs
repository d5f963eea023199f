namespace FlameEdge.Control.Jobs.Agents;

/// <summary>The message that was on the <c>config</c> topic of a retired agent.</summary>
/// <param name="Agent">The retired agent.</param>
/// <param name="Hash">The name of the message in the controller's content.</param>
/// <param name="Bytes">The size of the message.</param>
internal sealed record KeptConfig(string Agent, string Hash, int Bytes);
