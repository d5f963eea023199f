using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Gives each column that never changes a deviation with which its value stays 0, in training and in predictions.</summary>
internal static class ConstantColumns
{
    // The rounded mean of millions of equal values leaves a deviation below this share of it.
    private const double RoundingShare = 1e-10;

    // The deviation of a column whose values are all equal.
    private const double OfConstant = 1;

    // An error of this size in a standardized value does not affect a network.
    private const double Tolerable = 1e-3;

    /// <summary>The description with such deviations. Figures that the job gives stay as they are.</summary>
    public static DataDescription Mend(DataDescription description) =>
        description.Standardize == "given"
            ? description
            : description with
            {
                Features = [.. description.Features.Select(feature => Mended(feature, description.Scale))],
            };

    // A predictor reads float32, which moves a constant such as 1000000007 by 7.
    private static DescribedFeature Mended(DescribedFeature feature, double scale) =>
        feature is { Kind: "value" or "lag", Mean: [var mean], Deviation: [var deviation] }
        && (deviation == OfConstant || deviation < RoundingShare * Math.Abs(mean))
            ? feature with
            {
                Deviation = [Math.Abs(((float)(mean / scale) * scale) - mean) > Tolerable ? Math.Abs(mean) : OfConstant],
            }
            : feature;
}
