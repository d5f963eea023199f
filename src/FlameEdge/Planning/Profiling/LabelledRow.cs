using System.Globalization;

namespace FlameEdge.Planning.Profiling;

/// <summary>A row of a file that has a label.</summary>
/// <param name="Row">Its place in the file.</param>
/// <param name="Class">Empty for a measured label.</param>
/// <param name="Value">The measured label; 1 for a class.</param>
/// <param name="IsHeld">True in the last fifth of its class, which a made job holds out.</param>
internal readonly record struct LabelledRow(int Row, string Class, double Value, bool IsHeld = false)
{
    /// <summary>The class of a cell: 1 and 1.0 are one class.</summary>
    public static string ClassOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : text;
}
