using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Models.Description;

/// <summary>Compares the units of columns. Nothing is converted, and numbers without a unit fit any.</summary>
internal static class ColumnUnits
{
    /// <summary>What to do about files that have a column in different units.</summary>
    public const string Remedy = "Convert its values, and write the same unit in all files. Or ignore the column";

    /// <summary>True if two units differ by more than their spelling, as <c>°C</c> and <c>deg C</c> do not.</summary>
    public static bool Differ(string? learned, ReadOnlySpan<char> given) =>
        learned is not null && !given.IsEmpty && !given.SequenceEqual(learned) && Plain(learned) != Plain(given.ToString());

    /// <summary>The unit in which a model has learned a column; null if it is not known.</summary>
    public static string? Of(DataDescription description, string column) =>
        description.Units?.GetValueOrDefault(column)
        ?? description
            .Units?.FirstOrDefault(one => ComposedText.Of(one.Key).Equals(ComposedText.Of(column), StringComparison.OrdinalIgnoreCase))
            .Value;

    /// <summary>Names a column that the data have in another unit than the model; null if there is none.</summary>
    public static string? Lack(DataDescription known, DataDescription present) =>
        present
            .Units?.Where(one => Differ(Of(known, one.Key), one.Value))
            .Select(one => $"the column '{Excerpt.Of(one.Key)}' in {one.Value}, only in {Of(known, one.Key)}")
            .FirstOrDefault();

    /// <summary>The units on which the reports agree, by column; null for none.</summary>
    public static IReadOnlyDictionary<string, string>? Merge(IEnumerable<DataReport> reports)
    {
        var agreed = reports
            .SelectMany(static report => report.Units?.AsEnumerable() ?? [])
            .GroupBy(static one => one.Key, static one => one.Value, StringComparer.OrdinalIgnoreCase)
            .Where(static units => !units.Any(unit => Differ(units.First(), unit)))
            .ToDictionary(static units => units.Key, static units => units.First(), StringComparer.Ordinal);
        return agreed.Count == 0 ? null : new SortedDictionary<string, string>(agreed, StringComparer.Ordinal);
    }

    /// <summary>One spelling of a unit. Letter case counts only for a leading m, which is milli or mega.</summary>
    public static string Plain(string unit)
    {
        var lower = unit.ToLowerInvariant();
        (string Spelling, string Plain)[] spellings =
        [
            (" ", ""),
            ("°", ""),
            ("º", ""),
            ("degrees", ""),
            ("deg", ""),
            ("^", ""),
            ("²", "2"),
            ("³", "3"),
            ("µ", "u"),
            ("μ", "u"),
            ("℃", "c"),
            ("℉", "f"),
            ("celsius", "c"),
            ("fahrenheit", "f"),
            ("kelvin", "k"),
            ("percent", "%"),
            ("1/min", "rpm"),
        ];
        var plain = spellings.Aggregate(lower, static (text, one) => text.Replace(one.Spelling, one.Plain, StringComparison.Ordinal));
        return unit is ['M', ..] && plain is "mw" or "mwh" or "mpa" or "mhz" or "mv" or "mj" or "mn" ? $"M{plain[1..]}" : plain;
    }
}
