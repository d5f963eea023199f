namespace FlameEdge.Federated;

/// <summary>The tables in which a top aggregator counts for each worker. Checkpoints copy them, and a resume fills them.</summary>
/// <param name="Samples">The sample count that each worker announced.</param>
/// <param name="Taken">The last counted update of each worker; null if the round number is enough.</param>
internal readonly record struct MemberCounts(Dictionary<string, long> Samples, Dictionary<string, long>? Taken);
