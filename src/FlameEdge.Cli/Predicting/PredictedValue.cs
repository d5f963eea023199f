using System.Globalization;

namespace FlameEdge.Cli.Predicting;

/// <summary>A predicted value as people read it: six digits are more than any model is sure of.</summary>
internal static class PredictedValue
{
    /// <summary>The value with six digits.</summary>
    public static double Rounded(float value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
