using System.Text.Json.Serialization;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>The usual range of each value as it was when the value was last at its first level. Gross changes are measured from it.</summary>
/// <remarks>The modes follow a value wherever it goes slowly enough. These ranges do not, so small steps add up.</remarks>
/// <param name="Homes">The first level of each value; NaN while it has none.</param>
/// <param name="Lows">The lower end of its lowest mode.</param>
/// <param name="Highs">The upper end of its highest mode.</param>
/// <param name="Widths">The width of its widest mode.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record HomeRanges(float[] Homes, float[] Lows, float[] Highs, float[] Widths)
{
    // A range counts as at least this part of its value wide.
    private const double LeastWidth = 0.01;

    // An answer about a swing, such as an open door, makes a wide mode. It counts as at most this part of its value wide.
    private const double MostAnsweredWidth = 0.2;

    // The width of a mode with fewer than this part of the windows does not count.
    private const double RareMode = 0.1;

    /// <summary>Ranges of values that are not known yet.</summary>
    public static HomeRanges Unknown(int count) => new HomeRanges([], [], [], []).Pick([.. Enumerable.Repeat(-1, count)]);

    /// <summary>A copy with the values of these places; -1 is a new value.</summary>
    public HomeRanges Pick(int[] places) => new(Pick(Homes, places), Pick(Lows, places), Pick(Highs, places), Pick(Widths, places));

    /// <summary>Takes the learned modes as the range of each value that is new, or is at its first level in this window.</summary>
    public void Follow(IEnumerable<OperatingMode> modes, ReadOnlySpan<float> window)
    {
        var learned = modes.Where(static mode => !mode.IsKept).OrderByDescending(static mode => mode.Windows).ToList();
        for (var value = 0; value < Homes.Length; value++)
        {
            if (float.IsNaN(Homes[value]) || (value < window.Length && Math.Abs(window[value] - Homes[value]) <= Widths[value]))
            {
                Follow(learned, value);
            }
        }
    }

    /// <summary>How many widths a number lies outside its range, and outside the modes that people have called usual.</summary>
    /// <returns>NaN if that is not known.</returns>
    public double WidthsOutside(int value, double number, ReadOnlySpan<OperatingMode> modes)
    {
        var above = (number - Highs[value]) / Widths[value];
        var below = (Lows[value] - number) / Widths[value];
        foreach (var mode in modes)
        {
            if (mode.IsKept && (mode.Lows[value], mode.Highs[value]) is (not float.NaN and var low, var high))
            {
                var width = Math.Max(Widths[value], Math.Min((double)high - low, MostAnsweredWidth * Math.Abs(((double)low + high) / 2)));
                above = Math.Min(above, (number - high) / width);
                below = Math.Min(below, (low - number) / width);
            }
        }

        return Math.Max(above, below);
    }

    private static float[] Pick(float[] row, int[] places) =>
        Array.ConvertAll(places, place => place >= 0 && place < row.Length ? row[place] : float.NaN);

    private void Follow(List<OperatingMode> modes, int value)
    {
        var known = modes.FindAll(mode => !float.IsNaN(mode.Lows[value]));
        if (known is not [var common, ..])
        {
            return;
        }

        var fewest = RareMode * known.Sum(static mode => mode.Windows);
        var width = known.Where(mode => mode.Windows >= fewest).Max(mode => (double)mode.Highs[value] - mode.Lows[value]);
        Homes[value] = float.IsNaN(Homes[value]) ? (common.Lows[value] / 2) + (common.Highs[value] / 2) : Homes[value];
        Lows[value] = known.Min(mode => mode.Lows[value]);
        Highs[value] = known.Max(mode => mode.Highs[value]);
        var least = Math.Max(LeastWidth * Math.Abs(Homes[value]), SensorStep.OfConstant(Lows[value], Highs[value]));
        Widths[value] = (float)Math.Min(Math.Max(width, least), float.MaxValue);
    }
}
