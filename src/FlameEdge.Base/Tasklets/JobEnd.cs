using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Tasklets;

/// <summary>How a job ended.</summary>
/// <param name="Run">The name of the run. It stays the same after a resume.</param>
/// <param name="State"><c>completed</c> or <c>failed</c>.</param>
/// <param name="Reason">Why the job failed or ended early, followed by <see cref="Doubts"/>; null if there is neither.</param>
/// <param name="Rounds">Every round, those before a resume included.</param>
/// <param name="Model">The last model.</param>
/// <param name="Exporter">Writes the last model for other programs, during the call only; null if the engine cannot.</param>
public sealed record JobEnd(
    string Run,
    string State,
    string? Reason,
    IReadOnlyList<RoundResult> Rounds,
    ParameterSet Model,
    IModelExporter? Exporter
)
{
    /// <summary>
    /// Classes, features and preprocessing of the rows that the model was learned from; null if the workers agreed on none.
    /// </summary>
    public DataDescription? Description { get; init; }

    /// <summary>The description with a summary of each reported dataset; null if the workers agreed on no description.</summary>
    public DescribedData? Data { get; init; }

    /// <summary>True if the run has failed because its learning diverged. Its model must not become a predictor.</summary>
    internal bool HasDiverged { get; init; }

    /// <summary>The score of the learned model that the run started from; null if it started from the seed.</summary>
    internal StartScore? Start { get; init; }

    /// <summary>Why the model may be of no use, or why its score means little. Empty for a job that failed.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];

    /// <summary>The workers that delayed the rounds, the worst first; null if there are none.</summary>
    public IReadOnlyList<WorkerDelay>? Delays { get; init; }

    /// <summary>All features, ranked by their share of the gains of boosted trees, the largest first; null for other models.</summary>
    public IReadOnlyList<FeatureShare>? Importance { get; init; }
}
