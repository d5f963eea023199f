using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Federated;

/// <summary>Writes scores into the records of rounds.</summary>
internal static class RoundScores
{
    /// <summary>The record with its model's score on the evaluation data, under the names of the job's classes.</summary>
    /// <remarks>A model that is not complete scores no rows, and its record gets no score.</remarks>
    public static RoundResult With(this RoundResult round, EvaluationResult score, DataDescription? description) =>
        score.Samples == 0
            ? round
            : round with
            {
                Accuracy = score.Numbers is null ? score.Accuracy : null,
                Loss = HeldScore.Finite(score.Loss),
                EvaluationRows = score.Samples,
                Matrix = MatrixOf(score.Matrix, description)?.Within(score.Samples, (long)Math.Round(score.Accuracy * score.Samples)),
                Numbers = score.Numbers,
            };

    /// <summary>The record with its model's score on the rows that trainers hold out.</summary>
    public static RoundResult With(this RoundResult round, HeldScore score, DataDescription? description)
    {
        var total = score.ToSite();
        return round with
        {
            Accuracy = total.Accuracy,
            Loss = total.Loss,
            EvaluationRows = (int)Math.Min(score.Rows, int.MaxValue),
            NonFiniteRows = score.NonFiniteRows > 0 ? (int)Math.Min(score.NonFiniteRows, int.MaxValue) : null,
            Matrix = MatrixOf(score.Matrix, description)?.Within(score.Rows, score.Right),
            Sites = score.Sites is { Count: > 1 } ? score.Sites : null,
            Numbers = score.Numbers is null ? null : NumberSums.ScoresOf(score.Numbers, description?.ScoredLabels ?? []),
            Metrics = score.Named is null ? null : NamedSum.MeansOf(score.Named).Metrics,
        };
    }

    private static ConfusionMatrix? MatrixOf(ConfusionMatrix? matrix, DataDescription? description) =>
        matrix is null or { Rows: 0 } ? null : matrix.Named(description?.Classes);
}
