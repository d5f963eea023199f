using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Joins rows to the columns of a chart. A column keeps the least and the greatest of its rows.</summary>
internal static class HistoryColumns
{
    /// <summary>Divides rows into at most so many stretches of equal time, without the empty ones. Few rows stay alone.</summary>
    /// <param name="rows">The rows, oldest first.</param>
    public static List<HistoryRow[]> Of(IReadOnlyList<HistoryRow> rows, int most)
    {
        if (rows.Count <= most)
        {
            return [.. rows.Select(static row => new[] { row })];
        }

        // The newest row shows the present value, so it stays alone.
        var ticks = ((rows[^2].Time - rows[0].Time).Ticks / (most - 1)) + 1;
        var columns = rows.SkipLast(1).GroupBy(row => (row.Time - rows[0].Time).Ticks / ticks);
        return [.. columns.Select(static column => column.ToArray()), [rows[^1]]];
    }

    /// <summary>A column as one row, with the time and the mode of its last one.</summary>
    public static HistoryRow RowOf(HistoryRow[] column) => column is [var only] ? only : column[^1] with { Spread = RowSum.Of(column) };

    /// <summary>For each column, the ranges that hold those of all its modes. Columns with the same modes share an object.</summary>
    public static List<ValueRanges?> UsualOf(List<HistoryRow[]> columns, OperatingMode[] modes)
    {
        var bands = UsualBands.Of(modes, [.. columns.SelectMany(static column => column)]);
        List<ValueRanges?> known = [.. bands.Distinct()];
        var joined = new Dictionary<string, ValueRanges?>(StringComparer.Ordinal);
        var usual = new List<ValueRanges?>();
        var first = 0;
        foreach (var column in columns)
        {
            List<ValueRanges> own = [.. bands[first..(first + column.Length)].OfType<ValueRanges>().Distinct()];
            var key = string.Join(' ', own.Select(one => known.IndexOf(one)).Order());
            if (!joined.TryGetValue(key, out var ranges))
            {
                joined[key] = ranges = own.Count > 1 ? ValueRanges.Around(own, own[0].Lows.Length) : own.FirstOrDefault();
            }

            usual.Add(ranges);
            first += column.Length;
        }

        return usual;
    }
}
