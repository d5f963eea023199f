using System.Globalization;

namespace FlameEdge.Cli.Predicting;

/// <summary>Rounds predicted values for display. Six digits exceed the precision of any model.</summary>
internal static class PredictedValue
{
    /// <summary>The value with six digits.</summary>
    public static double Rounded(float value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
