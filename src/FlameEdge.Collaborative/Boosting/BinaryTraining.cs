using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>Trains and measures a network with one output on positive and negative rows, with logistic loss.</summary>
internal static class BinaryTraining
{
    /// <summary>
    /// Makes one training step on <paramref name="rows"/> [rows, inputs]. The size of each value in <paramref name="weights"/> weights a
    /// row's loss, and its sign is the row's label.
    /// </summary>
    public static void Step(
        DenseNetwork network,
        ReadOnlyMemory<float> rows,
        ReadOnlySpan<float> weights,
        float pull = 0,
        ReadOnlySpan<float> anchor = default
    )
    {
        var slopes = new float[weights.Length];
        network.Forward(rows, slopes);
        for (var row = 0; row < slopes.Length; row++)
        {
            var target = weights[row] > 0 ? 1 : 0;
            slopes[row] = Math.Abs(weights[row]) * (Logits.Sigmoid(slopes[row]) - target);
        }

        network.Backward(slopes);
        network.Descend(pull, anchor);
    }

    /// <summary>
    /// Returns the area under the ROC curve: the probability that a positive scores above a negative. Ties count half. Returns 0.5 if one
    /// side is empty.
    /// </summary>
    public static double Auc(ReadOnlySpan<float> positives, ReadOnlySpan<float> negatives)
    {
        if (positives.IsEmpty || negatives.IsEmpty)
        {
            return 0.5;
        }

        var sorted = negatives.ToArray();
        Array.Sort(sorted);
        var wins = 0.0;
        foreach (var score in positives)
        {
            var below = LowerBound(sorted, score);
            wins += below + (0.5 * (LowerBound(sorted, MathF.BitIncrement(score)) - below));
        }

        return wins / positives.Length / negatives.Length;
    }

    /// <summary>Share of scores above 0.</summary>
    public static double PositiveRate(ReadOnlySpan<float> scores)
    {
        var positive = 0;
        foreach (var score in scores)
        {
            positive += score > 0 ? 1 : 0;
        }

        return scores.IsEmpty ? 0 : (double)positive / scores.Length;
    }

    /// <summary>Joins rows into one array [rows, width].</summary>
    public static float[] Stack(IReadOnlyList<float[]> rows)
    {
        var stacked = new float[rows.Sum(static row => row.Length)];
        var at = 0;
        foreach (var row in rows)
        {
            row.CopyTo(stacked, at);
            at += row.Length;
        }

        return stacked;
    }

    private static int LowerBound(float[] sorted, float value)
    {
        var low = 0;
        var high = sorted.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = sorted[middle] < value ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
