using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Significance;

/// <summary>
/// Scores a unit by I(u) = |E_c[a ∂m/∂a] − E_rest[a ∂m/∂a]| (§4.2, our design). This is the first-order loss of the class's margin without
/// the unit, beyond the loss on other classes.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1611.06440">Molchanov et al. 2017, for the first-order criterion in pruning</seealso>
internal sealed class TaylorSignificance : ISignificance
{
    public string Name => "taylor";

    public float[][] Score(ISiteModel model, ClassSample sample)
    {
        var positive = Products(model, sample.Positives, sample.Label);
        var negative = Products(model, sample.Negatives, sample.Label);
        return [.. positive.Zip(negative, (p, n) => p.Zip(n, (a, b) => Math.Abs(a - b)).ToArray())];
    }

    private static float[][] Products(ISiteModel model, float[] rows, int label)
    {
        ClassMargin.Pass(model, rows, label);
        return UnitMeans.Products(model, rows.Length / model.FeatureCount);
    }
}
