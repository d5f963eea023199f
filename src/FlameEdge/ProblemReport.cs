using FlameEdge.Control.Fleet;

namespace FlameEdge;

/// <summary>The problems of a fleet, as a reader sees them.</summary>
/// <param name="Problems">A dead controller, then at most 50 problems of the controller's list, the oldest first.</param>
/// <param name="Count">The number of all problems, also of those that are not listed.</param>
/// <param name="Doubt">Why further problems may exist that the reader cannot see; null if the controller's list is current.</param>
public sealed record ProblemReport(IReadOnlyList<FleetProblem> Problems, int Count, string? Doubt);
