using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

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

    /// <summary>The record with the trainers' score, and whom it covers. A partial score never replaces a whole one.</summary>
    /// <param name="context">The top aggregator, or the member of a ring.</param>
    /// <param name="isPercent">True if the run's own loops are known to give their accuracy in per cent.</param>
    public static RoundResult WithReceived(this RoundResult round, HeldScore score, RoleContext context, bool isPercent = false)
    {
        var coverage = ScoringTrainers.CoverageOf(context, score.Trainers, score.WithoutRows);
        if (score.Rows == 0 || (coverage.IsPartial && round is { EvaluationRows: not null, Coverage: not { IsPartial: true } }))
        {
            return round;
        }

        var scored = round.With(score, context.Description) with
        {
            Coverage = coverage,
            WasPercent = null,
            Sites = score.Sites is { Count: > 1 } || coverage.IsPartial ? score.Sites : null,
        };
        return score.Named is null ? scored : PercentAccuracy.Read(scored, isPercent);
    }

    /// <summary>The record with the figures of a score on the rows that trainers hold out.</summary>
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
            Numbers = score.Numbers is null ? null : NumberSums.ScoresOf(score.Numbers, description?.ScoredLabels ?? []),
            Metrics = score.Named is null ? null : NamedSum.MeansOf(score.Named).Metrics,
        };
    }

    private static ConfusionMatrix? MatrixOf(ConfusionMatrix? matrix, DataDescription? description) =>
        matrix is null or { Rows: 0 } ? null : matrix.Named(description?.Classes);
}
