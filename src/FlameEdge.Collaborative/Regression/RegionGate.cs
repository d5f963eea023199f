using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;

namespace FlameEdge.Collaborative.Regression;

/// <summary>Tests a received region specialist before use, by its error on local rows that it has not seen (our design).</summary>
internal static class RegionGate
{
    private const int FewRows = 4;
    private const double MaxOutside = 0.5;

    /// <summary>
    /// Returns null if the specialist may be used. It must be finite and fire on at most half of the other rows. It must also reduce the
    /// error in its region without raising the total error.
    /// </summary>
    public static Refusal? Judge(RegionStage stage, RegionEnsemble ensemble, IReadOnlyList<float[]> inside, IReadOnlyList<float[]> outside)
    {
        if (!TensorPrimitives.IsFiniteAll(stage.Network.Parameters))
        {
            return Refusal.NotFinite;
        }

        if (inside.Count == 0 || outside.Count == 0)
        {
            return Refusal.Untested;
        }

        var firing = stage.Outputs(RegionTraining.Features(outside)).Where((score, i) => i % 2 == 0 && score > 0).Count();
        if (firing > MaxOutside * outside.Count)
        {
            return Refusal.FiresOnOthers;
        }

        var before = Error(ensemble, inside);
        var outsideBefore = Error(ensemble, outside);
        ensemble.Add(stage);
        var after = Error(ensemble, inside);
        var outsideAfter = Error(ensemble, outside);
        ensemble.Remove(stage);
        if (after < before && after + outsideAfter <= before + outsideBefore)
        {
            return null;
        }

        return inside.Count < FewRows ? Refusal.Untested : Refusal.DoesNotSeparate;
    }

    // Mean absolute error over rows [features…, value].
    private static double Error(RegionEnsemble ensemble, IReadOnlyList<float[]> rows) =>
        ensemble.Predict(RegionTraining.Features(rows)).Zip(rows, (value, row) => Math.Abs((double)value - row[^1])).Average();
}
