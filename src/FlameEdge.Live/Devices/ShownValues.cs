using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>Chooses the values of a window that a device's state shows.</summary>
internal static class ShownValues
{
    public const int MaxCount = 8;
    public const int Digits = 4;

    /// <summary>Chooses a changed value first, then values outside their usual range, then the first feature of each field.</summary>
    /// <param name="terms">Names the values.</param>
    /// <param name="window">The last window.</param>
    /// <param name="usual">The usual ranges of the values, as far as they are known.</param>
    /// <param name="changed">The index of a value that people were asked about; null for none.</param>
    public static IReadOnlyDictionary<string, double> Of(MonitorRules terms, float[] window, IReadOnlyList<UsualRange> usual, int? changed)
    {
        var distances = usual.ToDictionary(static range => range.Value, AlarmReasons.DistanceOf);
        return Enumerable
            .Range(0, Math.Min(window.Length, terms.Values.Count))
            .Where(value => float.IsFinite(window[value]))
            .OrderByDescending(value => value == changed)
            .ThenByDescending(value => double.MaxNumber(0, distances.GetValueOrDefault(value)))
            .ThenBy(value => value % Math.Max(1, terms.ValuesOfField))
            .DistinctBy(value => terms.Values[value], StringComparer.Ordinal)
            .Take(MaxCount)
            .ToDictionary(value => terms.Values[value], value => NumberWords.Round(window[value], Digits) ?? 0, StringComparer.Ordinal);
    }
}
