using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>
/// For each class and each of <see cref="Steps"/>: the rows whose probability of the class is at least that step. The steps are fixed, so
/// the counts of several workers can be added before the share of each class is known. Not thread-safe.
/// </summary>
internal sealed class ThresholdCounts
{
    // Workers of all releases exchange counts for these steps. Other steps need another key in their messages.
    private static readonly double[] s_steps = [0.001, 0.002, 0.003, 0.005, 0.01, 0.02, 0.03, 0.04, 0.05, 0.07, 0.1, 0.15, 0.2, 0.3, 0.4];

    // [class, step, 2]: the rows of the class, then the rows of other classes.
    private readonly long[] _counts;

    private ThresholdCounts(long[] counts) => _counts = counts;

    /// <summary>The thresholds, in rising order.</summary>
    public static IReadOnlyList<double> Steps => s_steps;

    /// <summary>The counts as they are sent.</summary>
    public IReadOnlyList<long> Values => _counts;

    /// <summary>Counts without rows; null for one class, and for more classes than a matrix has pairs of.</summary>
    public static ThresholdCounts? For(int classCount) =>
        classCount is >= 2 and <= ConfusionMatrix.LargestTable ? new(new long[classCount * s_steps.Length * 2]) : null;

    /// <summary>The counts that a worker has sent; null if there are none, or if they cannot be those of the matrix's rows.</summary>
    public static ThresholdCounts? Of(IReadOnlyList<long>? values, ConfusionMatrix? matrix)
    {
        if (values is null || matrix is null || values.Count != matrix.Classes.Count * s_steps.Length * 2)
        {
            return null;
        }

        for (var at = 0; at < values.Count; at++)
        {
            var own = matrix.Classes[at / (s_steps.Length * 2)].Rows;
            if (values[at] < 0 || values[at] > (at % 2 == 0 ? own : matrix.Rows - own))
            {
                return null;
            }
        }

        return new([.. values]);
    }

    /// <summary>Counts one row by the probabilities that a predictor makes of these outputs.</summary>
    public void Add(LossKind loss, ReadOnlySpan<float> logits, int label)
    {
        var logSum = loss == LossKind.CrossEntropy ? Scoring.CrossEntropy(logits, label) + logits[label] : 0;
        for (var index = 0; index < logits.Length; index++)
        {
            var probability = loss switch
            {
                LossKind.CrossEntropy => Math.Exp(logits[index] - logSum),
                LossKind.BinaryCrossEntropy => 1 / (1 + Math.Exp(-logits[index])),
                _ => logits[index],
            };

            // A predictor gives float32. A forest's 0.1 must reach the step 0.1 here as it does there.
            for (var step = 0; step < s_steps.Length && (float)probability >= (float)s_steps[step]; step++)
            {
                _counts[PlaceOf(index, step) + (index == label ? 0 : 1)]++;
            }
        }
    }

    /// <summary>The scores of a class at one of <see cref="Steps"/>.</summary>
    public ThresholdScore At(int index, int step) =>
        new(s_steps[step], _counts[PlaceOf(index, step)] + _counts[PlaceOf(index, step) + 1], _counts[PlaceOf(index, step)]);

    /// <summary>A copy that later rows do not change.</summary>
    public ThresholdCounts Copy() => new([.. _counts]);

    private static int PlaceOf(int index, int step) => ((index * s_steps.Length) + step) * 2;
}
