using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>The workers that take part in one round.</summary>
/// <param name="Cohort">The workers that get a verdict in the round.</param>
/// <param name="Choice">The workers that should send an update; null for all.</param>
internal sealed record Participants(IReadOnlyList<WorkerId> Cohort, Choice? Choice = null);
