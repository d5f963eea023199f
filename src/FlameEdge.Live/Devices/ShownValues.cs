using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>Chooses the values of a window that a device's state shows.</summary>
internal static class ShownValues
{
    public const int MaxCount = 8;
    private const int Digits = 4;
    private const int DigitsOfReading = 6;
    private const int DigitsOfFloat = 7;

    /// <summary>Chooses a changed value first, then values outside their usual range, then the first feature of each field.</summary>
    /// <param name="terms">Names the values.</param>
    /// <param name="window">The last window.</param>
    /// <param name="usual">The usual ranges of the values, as far as they are known.</param>
    /// <param name="changed">The index of a value that people were asked about; null for none.</param>
    public static IReadOnlyDictionary<string, double> Of(MonitorRules terms, float[] window, IReadOnlyList<UsualRange> usual, int? changed)
    {
        var distances = usual.ToDictionary(static range => range.Value, AlarmReasons.DistanceOf);
        var widths = usual.ToDictionary(static range => range.Value, static range => (double)(range.High - range.Low));
        return Enumerable
            .Range(0, Math.Min(window.Length, terms.Values.Count))
            .Where(value => float.IsFinite(window[value]))
            .OrderByDescending(value => value == changed)
            .ThenByDescending(value => double.MaxNumber(0, distances.GetValueOrDefault(value)))
            .ThenBy(value => value % Math.Max(1, terms.ValuesOfField))
            .DistinctBy(value => terms.Values[value], StringComparer.Ordinal)
            .Take(MaxCount)
            .ToDictionary(
                value => terms.Values[value],
                value => Round(window[value], widths.GetValueOrDefault(value)),
                StringComparer.Ordinal
            );
    }

    /// <summary>Rounds a value to a hundredth of its usual range. Without a range, a short reading stays as it was sent.</summary>
    /// <param name="width">The width of the usual range; 0 if it is not known.</param>
    public static double Round(double value, double width)
    {
        var sent = NumberWords.Round(value, DigitsOfReading);
        var whole = Math.Floor(Math.Log10(Math.Abs(value))) + 1;
        var needed =
            width > 0 ? whole - Math.Floor(Math.Log10(width / 100))
            : (float?)sent == (float)value ? DigitsOfReading
            : whole + 2;
        return NumberWords.Round(value, (int)Math.Clamp(needed, Digits, DigitsOfFloat)) ?? 0;
    }
}
