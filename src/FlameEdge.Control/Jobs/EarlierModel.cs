namespace FlameEdge.Control.Jobs;

/// <summary>The model of a job's earlier run. The controller keeps it until the present run has a model.</summary>
/// <param name="Document">SHA-256 of that run's document.</param>
/// <param name="Checkpoint">SHA-256 of its last checkpoint.</param>
internal sealed record EarlierModel(string Document, string Checkpoint);
