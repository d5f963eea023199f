namespace FlameEdge.View.Jobs;

/// <summary>The reasons why parts of a job cannot be shown.</summary>
/// <param name="Plan">Why there is no graph; null if there is one.</param>
/// <param name="Rounds">Why there are no older rounds; null if there are.</param>
internal sealed record JobProblems(string? Plan, string? Rounds);
