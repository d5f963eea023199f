using System.Globalization;

namespace FlameEdge.Rounds;

/// <summary>The limits and the text of the numbers that a user's own loop gives for a model.</summary>
internal static class OwnMetrics
{
    /// <summary>The most numbers beside loss and accuracy. They must fit a retained message.</summary>
    public const int MaxCount = 16;

    /// <summary>The most characters of a name.</summary>
    public const int LongestName = 40;

    /// <summary>True for a name that is safe to show, such as <c>dice</c> or <c>mAP@0.5</c>.</summary>
    public static bool IsName(string name) =>
        name.Length is > 0 and <= LongestName && name.All(static letter => char.IsLetterOrDigit(letter) || letter is >= ' ' and <= '~');

    /// <summary>The valid numbers, sorted by name; null if there are none.</summary>
    public static IReadOnlyDictionary<string, double>? Checked(IEnumerable<KeyValuePair<string, double>>? metrics)
    {
        var valid = (metrics ?? [])
            .Where(static metric => IsName(metric.Key) && double.IsFinite(metric.Value))
            .OrderBy(static metric => metric.Key, StringComparer.Ordinal)
            .Take(MaxCount)
            .ToDictionary(StringComparer.Ordinal);
        return valid.Count > 0 ? new SortedDictionary<string, double>(valid, StringComparer.Ordinal) : null;
    }

    /// <summary>The names of the numbers that any of these rounds has, sorted.</summary>
    public static IEnumerable<string> NamesIn(IEnumerable<RoundResult> rounds) =>
        rounds
            .SelectMany(static round => round.Metrics?.Keys ?? [])
            .Where(IsName)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Take(MaxCount);

    /// <summary>A round's number of this name; null if it has none.</summary>
    public static double? ValueOf(RoundResult round, string name) => round.Metrics?.TryGetValue(name, out var value) == true ? value : null;

    /// <summary>All numbers that are given, such as <c>loss 0.1804, dice 0.8196</c>.</summary>
    public static string TextOf(double? accuracy, double? loss, IReadOnlyDictionary<string, double>? metrics)
    {
        IEnumerable<(string Name, double? Value)> all =
        [
            ("accuracy", accuracy),
            ("loss", loss),
            .. metrics?.Select(static metric => (metric.Key, (double?)metric.Value)) ?? [],
        ];
        return string.Join(", ", all.Where(static one => one.Value is not null).Select(static one => $"{one.Name} {TextOf(one.Value)}"));
    }

    /// <summary>A number with four decimals, unless these would hide it.</summary>
    public static string TextOf(double? value) =>
        value?.ToString(Math.Abs(value.Value) is 0 or (>= 1e-3 and < 1e9) ? "0.0000" : "0.000e0", CultureInfo.InvariantCulture) ?? "-";
}
