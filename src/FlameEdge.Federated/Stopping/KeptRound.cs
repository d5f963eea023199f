using FlameEdge.Rounds;

namespace FlameEdge.Federated.Stopping;

/// <summary>A round whose model stays in the store.</summary>
/// <param name="Record">The round with all its scores, and without verdicts.</param>
/// <param name="Blob">The blob of its checkpoint; null until that is stored.</param>
internal sealed record KeptRound(RoundResult Record, string? Blob = null)
{
    /// <summary>Leaves out the lists of workers, which would make each checkpoint of a large fleet long.</summary>
    public static KeptRound Of(RoundResult round, string? blob) => new(round with { Verdicts = [], WorkerTraffic = null }, blob);

    /// <summary>The record of another round, with the model and the scores of this one.</summary>
    public RoundResult Into(RoundResult round) =>
        round with
        {
            Model = Record.Model,
            Norm = Record.Norm,
            Accuracy = Record.Accuracy,
            Loss = Record.Loss,
            EvaluationRows = Record.EvaluationRows,
            Coverage = Record.Coverage,
            WasPercent = Record.WasPercent,
            NonFiniteRows = Record.NonFiniteRows,
            Matrix = Record.Matrix,
            Sites = Record.Sites,
            Numbers = Record.Numbers,
            Metrics = Record.Metrics,
            BestRound = null,
        };
}
