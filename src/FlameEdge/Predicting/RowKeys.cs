using FlameEdge.Data.Code;
using FlameEdge.Models.Description;

namespace FlameEdge.Predicting;

/// <summary>
/// Finds a model's columns in a row. As in files, a name may differ in case or Unicode form if only one key matches. Thread-safe.
/// </summary>
internal sealed class RowKeys(string[] columns)
{
    // A program's rows nearly always have the same keys, and matching them takes longer than a prediction.
    private volatile Match? _last;

    /// <summary>Stands in <see cref="Find"/> for a column that the row lacks.</summary>
    public static object Absent { get; } = new();

    /// <summary>Writes each column's <see cref="RowValues.Unwrapped"/> value, or <see cref="Absent"/>.</summary>
    public void Find(IReadOnlyDictionary<string, object?> row, Span<object?> values)
    {
        Match? match = null;
        for (var at = 0; at < columns.Length; at++)
        {
            if (!row.TryGetValue(columns[at], out var value))
            {
                match ??= MatchOf(row);
                value = match.Places[at] is >= 0 and var place ? row[match.Keys[place]] : Absent;
            }

            values[at] = RowValues.Unwrapped(columns[at], value);
        }
    }

    private static bool HasOnly(IReadOnlyDictionary<string, object?> row, string[] keys)
    {
        var isSame = row.Count == keys.Length;
        for (var at = 0; isSame && at < keys.Length; at++)
        {
            isSame = row.ContainsKey(keys[at]);
        }

        return isSame;
    }

    private Match MatchOf(IReadOnlyDictionary<string, object?> row)
    {
        if (_last is { } last && HasOnly(row, last.Keys))
        {
            return last;
        }

        string[] keys = [.. row.Keys];
        var match = new Match(keys, ColumnPlaces.Of(columns, Array.ConvertAll(keys, static key => key.Trim())));
        _last = match;
        return match;
    }

    private sealed record Match(string[] Keys, int[] Places);
}
