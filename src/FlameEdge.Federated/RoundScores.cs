using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Federated;

/// <summary>Writes scores into the records of rounds.</summary>
internal static class RoundScores
{
    /// <summary>The record with its model's score on the evaluation data, under the names of the job's classes.</summary>
    public static RoundResult With(this RoundResult round, EvaluationResult score, DataDescription? description) =>
        round with
        {
            Accuracy = score.Numbers is null ? score.Accuracy : null,
            Loss = HeldScore.Finite(score.Loss),
            EvaluationRows = score.Samples,
            Matrix = score.Matrix?.Named(description?.Classes),
            Numbers = score.Numbers,
        };

    /// <summary>The record with its model's score on the rows that trainers hold out.</summary>
    public static RoundResult With(this RoundResult round, HeldScore score, DataDescription? description) =>
        score.Named is { } named
            ? round.With(named, score.Rows)
            : round with
            {
                Accuracy = score.Numbers is null ? (double)score.Right / score.Rows : null,
                Loss = score.Loss / score.Rows,
                EvaluationRows = (int)Math.Min(score.Rows, int.MaxValue),
                Matrix = score.Matrix?.Named(description?.Classes),
                Sites = score.Sites is { Count: > 1 } ? score.Sites : null,
                Numbers = score.Numbers is null ? null : NumberSums.ScoresOf(score.Numbers, description?.ScoredLabels ?? []),
            };

    private static RoundResult With(this RoundResult round, IReadOnlyDictionary<string, NamedSum> named, long rows)
    {
        var (accuracy, loss, metrics) = NamedSum.MeansOf(named);
        return round with { Accuracy = accuracy, Loss = loss, Metrics = metrics, EvaluationRows = (int)Math.Min(rows, int.MaxValue) };
    }
}
