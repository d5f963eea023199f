using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>
/// Finds an odd cell that many columns of a table have, as when a logger was off. All these columns get the same warning, which is
/// reported once.
/// </summary>
internal sealed class SharedCells(CsvTable table)
{
    // Up to this many columns get a line each, with their own counts.
    private const int MaxSingle = 3;

    private Dictionary<string, DataText> Odd =>
        field ??= Lines(
            static column => column.Odd.Count > 0 ? column.Odd.First : null,
            columns =>
                $"{table.Name:shown}:{columns[0].Odd.Line}: {Listed(columns)} hold \"{columns[0].Odd.First}\"; "
                + $"{columns.Sum(static one => (long)one.Odd.Count)} of their cells are no number and count as missing."
        );

    private Dictionary<string, DataText> Marked =>
        field ??= Lines(
            static column => column.Marked.Count > 0 ? column.Marked.First : null,
            columns =>
                $"{table.Name:shown}:{columns[0].Marked.Line}: {Listed(columns)} hold \"{columns[0].Marked.First}\"; "
                + $"{columns.Sum(static one => (long)one.Marked.Count)} of their cells count as missing."
        );

    /// <summary>The shared warning for a column with cells that are no number; null if few columns have its text.</summary>
    public DataText? OfOdd(NumberColumn column) => Odd.GetValueOrDefault(column.Odd.First);

    /// <summary>The shared warning for a column with marks of missing values; null if few columns have its mark.</summary>
    public DataText? OfMarked(NumberColumn column) => Marked.GetValueOrDefault(column.Marked.First);

    private static DataText Listed(List<NumberColumn> columns) =>
        $"{columns.Count} columns from '{columns[0].Name:shown}' to '{columns[^1].Name:shown}'";

    private Dictionary<string, DataText> Lines(Func<NumberColumn, string?> cellOf, Func<List<NumberColumn>, DataText> lineOf) =>
        table
            .NumericColumns.OrderBy(static column => column.Index)
            .GroupBy(cellOf, StringComparer.Ordinal)
            .Where(static columns => columns.Key is not null && columns.Count() > MaxSingle)
            .ToDictionary(static columns => columns.Key!, columns => lineOf([.. columns]), StringComparer.Ordinal);
}
