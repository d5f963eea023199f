using FlameEdge.Models;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Finds the rare classes of a score, and a threshold for each at which the model finds more of its rows.</summary>
internal static class RareClasses
{
    // A class is rare if its rows are fewer than this fraction of the mean rows per class.
    private const double RareShare = 0.5;

    // The threshold is a multiple of the class's share. A search for the best threshold would fit the few scored rows.
    private const double TimesShare = 2;

    // A model that has learned few rounds, or from balanced batches, gives all rows a high probability. It gets a higher threshold.
    private const double MostMarked = 0.25;

    // The recall must exceed the share of other rows that are marked by this much. For two classes that is a mean recall of 0.55.
    private const double LeastGain = 0.1;

    // How often a model that marks rows at random may get a threshold.
    private const double Chance = 0.05;

    /// <summary>The rare classes that have enough scored rows to be judged.</summary>
    public static IEnumerable<ClassScore> Of(ConfusionMatrix matrix)
    {
        var limit = LimitOf(matrix);
        return matrix.Classes.Where(one => IsRare(one, limit));
    }

    /// <summary>The matrix with a <see cref="ClassScore.Lowered"/> for each rare class that gains from it.</summary>
    /// <param name="counts">The counts of the same rows; null if a worker has sent none.</param>
    public static ConfusionMatrix WithThresholds(ConfusionMatrix matrix, ThresholdCounts? counts)
    {
        var limit = LimitOf(matrix);
        return counts is null
            ? matrix
            : matrix.WithLowered([.. matrix.Classes.Select((one, index) => IsRare(one, limit) ? Lowered(matrix, counts, index) : null)]);
    }

    private static double LimitOf(ConfusionMatrix matrix) => RareShare * matrix.Rows / matrix.Classes.Count(static one => one.Rows > 0);

    private static bool IsRare(ClassScore one, double limit) => one.Rows >= ClassDoubts.MinRows && one.Rows < limit;

    private static ThresholdScore? Lowered(ConfusionMatrix matrix, ThresholdCounts counts, int index)
    {
        var one = matrix.Classes[index];
        var wanted = TimesShare * one.Rows / matrix.Rows;
        var nearest = ThresholdCounts.Steps.Index().MinBy(step => Math.Abs(Math.Log(step.Item / wanted))).Index;
        var score = Enumerable
            .Range(nearest, ThresholdCounts.Steps.Count - nearest)
            .Select(step => counts.At(index, step))
            .FirstOrDefault(at => Marked(at) <= MostMarked);
        return
            score is not null
            && score.Right > one.Right
            && ((double)score.Right / one.Rows) - Marked(score) > LeastGain
            && ChanceOf(score.Right, one.Rows, (double)score.Predicted / matrix.Rows) < Chance
            ? score
            : null;

        double Marked(ThresholdScore at) => (double)(at.Predicted - at.Right) / (matrix.Rows - one.Rows);
    }

    // The probability that at least `found` of the rows are marked, if each is marked with the probability `share`.
    private static double ChanceOf(long found, long rows, double share)
    {
        // With this many rows, LeastGain is several deviations. Below it, the first term does not underflow.
        const int Certain = 500;
        if (rows > Certain)
        {
            return 0;
        }

        var term = Math.Pow(1 - share, rows);
        var fewer = 0.0;
        for (var count = 0; count < found; count++)
        {
            fewer += term;
            term *= (rows - count) / (count + 1.0) * share / (1 - share);
        }

        return 1 - fewer;
    }
}
