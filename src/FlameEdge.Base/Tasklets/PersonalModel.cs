using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;

namespace FlameEdge.Tasklets;

/// <summary>A trainer's own model at the end of a job.</summary>
/// <param name="Kind">How the model was made.</param>
/// <param name="Model">Its parameters.</param>
/// <param name="Shared">The last shared model's score on the trainer's held-out rows; null if it has none.</param>
/// <param name="Own">The score of the trainer's own model on the same rows.</param>
/// <param name="Exporter">
/// Exports the model for other programs, only during the call of the observer; null if the engine cannot export.
/// </param>
public sealed record PersonalModel(
    string Kind,
    ParameterSet Model,
    EvaluationResult? Shared,
    EvaluationResult? Own,
    IModelExporter? Exporter
)
{
    /// <summary>Classes, features and preprocessing of the rows that it was learned from; null if the workers agreed on none.</summary>
    public DataDescription? Description { get; init; }

    /// <summary>The last round in which the trainer trained; 0 if it has not trained since it started.</summary>
    public int Round { get; init; }
}
