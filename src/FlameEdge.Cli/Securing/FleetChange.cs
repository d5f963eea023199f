namespace FlameEdge.Cli.Securing;

/// <summary>The changes that a call of <c>fleet init</c> requests.</summary>
/// <param name="Agents">Agents to add.</param>
/// <param name="Controllers">Controllers to add.</param>
/// <param name="Operators">Operators to add.</param>
/// <param name="Members">Sensors, people and filters to add.</param>
/// <param name="Removed">Sensors, people and filters to remove.</param>
internal sealed record FleetChange(
    IReadOnlyList<string> Agents,
    IReadOnlyList<string> Controllers,
    IReadOnlyList<string> Operators,
    FleetMembers Members,
    IReadOnlyList<string> Removed
);
