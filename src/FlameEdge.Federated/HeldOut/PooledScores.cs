using System.Runtime.CompilerServices;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Scores a model for a message. The rows of small classes and bins count in the totals, but in no table.</summary>
internal static class PooledScores
{
    // Trees keep their outputs for each dataset, so every round must score the same one.
    private static readonly ConditionalWeakTable<Dataset, Dataset> s_ofLargeClasses = [];

    /// <summary>Scores the loaded model, as far as the floor allows.</summary>
    public static EvaluationResult Evaluate(this ITrainer trainer, Dataset rows, RowFloor floor, CancellationToken cancellationToken)
    {
        var score = trainer.Evaluate(rows, cancellationToken);
        if (floor.IsSet && score.Sums is { } all)
        {
            NumberSums[] sums = [.. all.Select(one => WithoutSmallBins(one, floor))];
            return all.Any(static one => one.Matrix is not null)
                ? score with
                {
                    Sums = sums,
                    Numbers = NumberSums.ScoresOf(sums, rows.ScoredLabels),
                }
                : score;
        }

        if (score.Matrix?.Classes is not { } classes || !classes.Any(one => floor.Withholds(one.Rows)))
        {
            return score;
        }

        var large = s_ofLargeClasses.GetValue(rows, _ =>
            rows.Of([.. Enumerable.Range(0, rows.Count).Where(row => !floor.Withholds(classes[rows.Labels.Span[row]].Rows))])
        );

        // An empty table can still be added to those of other workers.
        var table = large.Count > 0 ? trainer.Evaluate(large, cancellationToken) : null;
        return score with { Matrix = table?.Matrix ?? new ClassCounter(classes.Count).ToMatrix() };
    }

    private static NumberSums WithoutSmallBins(NumberSums sums, RowFloor floor) =>
        sums with
        {
            Matrix = sums.Matrix is { } bins ? WithoutSmallBins(bins, floor) : null,
            Week = floor.Withholds(sums.Week?.Errors.Count ?? 0) ? null : sums.Week,
        };

    private static ConfusionMatrix WithoutSmallBins(ConfusionMatrix bins, RowFloor floor) =>
        ConfusionMatrix.Of([
            .. from measured in Enumerable.Range(0, bins.Classes.Count)
            from predicted in Enumerable.Range(0, bins.Classes.Count)
            select floor.Withholds(bins.Classes[measured].Rows) ? 0 : bins[measured, predicted],
        ]);
}
