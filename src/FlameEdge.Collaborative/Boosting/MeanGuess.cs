using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>Guesses where a borrowed class lies at this site: as far from each known class as it lies at the helper (our design).</summary>
/// <param name="covariance">The site's covariance within classes.</param>
/// <param name="known">The classes that both sites know; at least one.</param>
internal sealed class MeanGuess(Cholesky covariance, IReadOnlyList<MeanGuess.Known> known)
{
    // Keeps the weight of a class finite that the helper cannot tell from the guessed one.
    private const double LeastDistance = 1e-9;

    /// <summary>The guessed mean of the borrowed class.</summary>
    public double[] Mean => Guess(new double[known[0].Mean.Length], known);

    /// <summary>
    /// Below 1 if a known class fits the helper's borrowed class better than the helper's class of its own name. It is the least ratio of
    /// the squared errors of both guesses for a known class, and infinite with only one known class.
    /// </summary>
    public double SwapRatio => known.Count < 2 ? double.PositiveInfinity : known.Min(RatioOf);

    private double RatioOf(Known tested)
    {
        Known[] others = [.. known.Where(one => !ReferenceEquals(one, tested))];
        var ifSwapped = Distance(tested.Mean, Guess(new double[tested.Mean.Length], others));
        return (ifSwapped + LeastDistance) / (Distance(tested.Mean, Guess(tested.Offset, others)) + LeastDistance);
    }

    // Sites differ least among similar classes, so the weights fall with the fourth power of the distance at the helper.
    private double[] Guess(double[] offset, IReadOnlyList<Known> from)
    {
        double[] weights = [.. from.Select(one => Distance(one.Offset, offset) + LeastDistance).Select(static one => 1 / (one * one))];
        var total = weights.Sum();
        return
        [
            .. offset.Select((own, at) => from.Zip(weights, (one, weight) => weight * (one.Mean[at] + one.Offset[at] - own)).Sum() / total),
        ];
    }

    // The squared Mahalanobis distance.
    private double Distance(double[] one, double[] other) =>
        PortableSums.SumOfSquares<double>(covariance.Whiten([.. one.Zip(other, static (from, to) => from - to)]));

    /// <summary>A class that both sites know.</summary>
    /// <param name="Mean">Its mean at this site.</param>
    /// <param name="Offset">At the helper: the mean of the borrowed class, minus the mean of this one.</param>
    internal sealed record Known(double[] Mean, double[] Offset);
}
