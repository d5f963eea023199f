using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Significance;

/// <summary>
/// Scores a unit by |E_c[a] − E_rest[a]|, the difference of its mean activation on the class and on the rest. Needs no gradient.
/// </summary>
internal sealed class ActivationSignificance : ISignificance
{
    public string Name => "activation";

    public float[][] Score(ISiteModel model, ClassSample sample)
    {
        var positive = Means(model, sample.Positives);
        var negative = Means(model, sample.Negatives);
        return [.. positive.Zip(negative, (p, n) => p.Zip(n, (a, b) => Math.Abs(a - b)).ToArray())];
    }

    private static float[][] Means(ISiteModel model, float[] rows)
    {
        var count = rows.Length / model.FeatureCount;
        model.Forward(rows, new float[count * model.ClassCount]);
        return UnitMeans.Activations(model, count);
    }
}
