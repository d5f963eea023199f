using System.Runtime.CompilerServices;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>The rows that a source selects in each of its files, numbered consecutively across the files.</summary>
internal sealed class SelectedRows
{
    // An entry is null if all rows of the file are selected, so the usual case needs no memory.
    private readonly int[]?[] _rows;
    private readonly int[] _starts;

    private SelectedRows(int[]?[] rows, IReadOnlyList<CsvTable> tables)
    {
        _rows = rows;
        _starts = new int[rows.Length];
        for (var table = 0; table < rows.Length; table++)
        {
            _starts[table] = Count;
            Count = checked(Count + (rows[table]?.Length ?? tables[table].Count));
        }
    }

    /// <summary>Number of rows.</summary>
    public int Count { get; }

    /// <summary>The table of a row, and its row there.</summary>
    public (int Table, int Row) this[int row]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            // The last table that starts at or before the row. A table without rows starts where the next one does.
            var table = 0;
            for (var count = _starts.Length; count > 1; count -= count / 2)
            {
                table += _starts[table + (count / 2)] <= row ? count / 2 : 0;
            }

            row -= _starts[table];
            return (table, _rows[table] is { } rows ? rows[row] : row);
        }
    }

    /// <summary>Number of selected rows of a table.</summary>
    public int CountOf(int table) => (table + 1 < _starts.Length ? _starts[table + 1] : Count) - _starts[table];

    /// <summary>The number of a table's first selected row.</summary>
    public int StartOf(int table) => _starts[table];

    /// <summary>The selected rows of a table, ascending; null if all are selected.</summary>
    public int[]? SomeOf(int table) => _rows[table];

    /// <summary>The first and the last selected row of a table; an empty range if none is selected.</summary>
    public (int First, int Last) RangeOf(int table)
    {
        var end = table + 1 < _starts.Length ? _starts[table + 1] : Count;
        return end == _starts[table] ? (0, -1) : (this[_starts[table]].Row, this[end - 1].Row);
    }

    /// <summary>Some of the rows, by their ascending numbers.</summary>
    public SelectedRows Of(ReadOnlySpan<int> places, IReadOnlyList<CsvTable> tables) => new(Among(places), tables);

    /// <summary>
    /// Applies the conditions on columns, then those on the index. The index counts over all files, or over the files of each gateway.
    /// </summary>
    /// <exception cref="Diagnostics.DatasetException">No row is left, or a condition is invalid.</exception>
    public static SelectedRows Of(SourceSpec source, string name, IReadOnlyList<CsvTable> tables)
    {
        int[]?[] rows = [.. tables.Select(table => Passing(source, table))];
        var together = source.FilesPerDevice is > 0 and var files ? files : tables.Count;
        for (var first = 0; first < rows.Length; first += together)
        {
            var end = Math.Min(rows.Length, first + together);
            var selected = new SelectedRows(rows[first..end], [.. tables.Take(first..end)]);
            if (selected.Count == 0 || source.Rows is not { First: 0, Count: null, Every: 1 })
            {
                selected.Among(RowSelection.Indices(name, selected.Count, source.Rows)).CopyTo(rows, first);
            }
        }

        return new SelectedRows(rows, tables);
    }

    // Null if all rows pass.
    private static int[]? Passing(SourceSpec source, CsvTable table)
    {
        var condition = new RowCondition(source, table);
        if (condition.HoldsAlways && table.SumRows.Count == 0)
        {
            return null;
        }

        List<int> rows = [];
        for (var row = 0; row < table.Count; row++)
        {
            if (!table.SumRows.Contains(row) && condition.Holds(row))
            {
                rows.Add(row);
            }
        }

        return [.. rows];
    }

    // The rows at ascending places, by table.
    private int[][] Among(ReadOnlySpan<int> places)
    {
        var taken = new int[_rows.Length][];
        var at = 0;
        for (var table = 0; table < taken.Length; table++)
        {
            var from = at;
            while (at < places.Length && this[places[at]].Table == table)
            {
                at++;
            }

            taken[table] = places[from..at].ToArray();
            foreach (ref var place in taken[table].AsSpan())
            {
                place = this[place].Row;
            }
        }

        return taken;
    }
}
