namespace FlameEdge.View.Agents;

/// <summary>A log line of an agent.</summary>
/// <param name="Time">When the agent logged it.</param>
/// <param name="Text">The line.</param>
/// <param name="IsProblem">True for a warning or an error.</param>
internal sealed record LogRow(DateTimeOffset Time, string Text, bool IsProblem);
