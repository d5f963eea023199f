using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Finds columns whose values are so large, relative to their deviation, that a predictor's float32 inputs lose precision. Training reads
/// the columns as doubles.
/// </summary>
internal static class InputPrecision
{
    // RelativeError is half a unit in the last place of a float32. Tolerable is the error in a standardized value that should not affect a
    // network.
    private const double RelativeError = 6e-8;
    private const double Tolerable = 1e-3;

    // A column whose values are all equal gets this deviation.
    private const double OfConstant = 1;

    /// <summary>Returns one warning for each column that loses precision. The list is usually empty.</summary>
    public static IReadOnlyList<string> Warnings(DataDescription description) =>
        [
            .. description
                .Features.Where(feature => ErrorOf(feature, description.Scale) > Tolerable)
                .Select(feature =>
                    $"column '{feature.Input}' is around {feature.Mean?[0] / description.Scale ?? feature.Offset:G3}: "
                    + "predictor.onnx reads float32, which loses its small changes. "
                    + "Subtract a constant from the column before learning."
                ),
        ];

    private static double ErrorOf(DescribedFeature feature, double scale) =>
        feature switch
        {
            // A constant has no changes to lose. It only harms if float32 cannot hold it.
            { Kind: "value" or "lag", Mean: [var mean], Deviation: [OfConstant] } => Math.Abs(((float)(mean / scale) * scale) - mean),
            { Kind: "value" or "lag", Mean: [var mean], Deviation: [var deviation] } => RelativeError * Math.Abs(mean) / deviation,
            { Kind: "cycle", Offset: { } offset, Period: { } period } => RelativeError * 2 * Math.PI * Math.Abs(offset) / period,
            _ => 0,
        };
}
