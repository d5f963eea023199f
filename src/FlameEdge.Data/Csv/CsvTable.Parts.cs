namespace FlameEdge.Data.Csv;

// How a long file is read in memory that does not grow with it: first for its outline, and then in parts.
internal sealed partial class CsvTable
{
    // An outline drops its rows whenever it holds about this many cells.
    private const int HeldCells = 1 << 18;
    private const int MostHeldRows = 1 << 13;

    private int _droppedRows;
    private Func<CellReader>? _open;
    private List<IReadOnlyList<string>>? _rowCells;

    /// <summary>
    /// True if the table has the counts, notes and distinct texts of its file, but no rows. <see cref="Parts"/> reads them again.
    /// </summary>
    public bool IsOutline => _droppedRows > 0;

    /// <summary>The number of rows whose values are in memory.</summary>
    public int HeldRows => _lines.Count;

    /// <summary>The cells of each row of a part; null for other tables.</summary>
    public IReadOnlyList<IReadOnlyList<string>>? RowCells => _rowCells;

    // Only the distinct texts of such a table still grow, so its memory needs few checks.
    private bool ReusesMemory => IsOutline || _rowCells is not null;

    private int RowsToHold => _columns.MayDropRows ? Math.Clamp(HeldCells / Columns.Count, 1, MostHeldRows) : int.MaxValue;

    /// <summary>Reads a file, of which a long one gives only an outline.</summary>
    /// <param name="read">Reads the file with the given columns.</param>
    /// <exception cref="Diagnostics.DatasetException">The file is missing or broken.</exception>
    public static CsvTable ReadOutline(CsvColumns columns, Func<CsvColumns, CsvTable> read)
    {
        var table = read(columns with { MayDropRows = true });
        if (!table.IsOutline)
        {
            return table;
        }

        // Only all rows can show whether a line sums up others.
        if (table._worded.Count is > 0 and <= WordedSums.MostRows || table.NumericColumns.Any(static one => one.Dropped.MayEndWithSum))
        {
            return read(columns);
        }

        table._sumRows = [];
        return table;
    }

    /// <summary>Starts to read the cells of the file's rows again.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public CellReader OpenCells() => _open?.Invoke() ?? throw new InvalidOperationException("The rows are not those of a file.");

    /// <summary>The rows of an outline in tables of this length, each valid until the next. Another table is its own only part.</summary>
    /// <param name="some">Takes the outline's columns, and returns those that are needed; null for all and <see cref="RowCells"/>.</param>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<CsvTable> Parts(int rows, Func<CsvColumns, CsvColumns>? some = null)
    {
        if (!IsOutline)
        {
            yield return this;
            yield break;
        }

        var part = NewPart(some?.Invoke(_columns) ?? _columns);
        part._rowCells = some is null ? [] : null;
        using var reader = OpenCells();

        // Rows that were appended since the outline are left out, because nothing has checked them.
        for (var rest = Count; rest > 0; rest -= rows)
        {
            part.ClearRows();
            part._notes.Clear();
            part._worded.Clear();
            if (part.ReadPart(reader, Math.Min(rows, rest)) == 0)
            {
                yield break;
            }

            yield return part;
        }
    }

    /// <summary>The rows of an outline in parts with the rows around their own. Only the first has <see cref="CellsOf"/>.</summary>
    /// <param name="rows">The number of a part's own rows; at least twice the margin.</param>
    /// <param name="margin">The number of rows before and after them, if the file has so many.</param>
    /// <param name="columns">Its columns of numbers are among those of the outline.</param>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<(CsvTable Table, int First, int Count)> Overlapping(int rows, int margin, CsvColumns columns)
    {
        // Every second part starts after the end of the one before, so two readers take turns.
        using var even = OpenCells();
        using var odd = OpenCells();
        int[] ends = [0, 0];
        for (var own = 0; own < Count; own += rows)
        {
            var turn = own / rows % 2;
            var reader = turn == 0 ? even : odd;
            var start = Math.Max(0, own - margin);
            if (start > ends[turn])
            {
                reader.Read(skipped: start - ends[turn] - 1);
            }

            ends[turn] = (int)Math.Min(Count, (long)own + rows + margin);
            var part = NewPart(columns);
            part._cells = own == 0 ? _cells : static _ => [];
            var count = Math.Min(rows, part.ReadPart(reader, ends[turn] - start) - (own - start));
            if (count <= 0)
            {
                yield break;
            }

            yield return (part, own - start, count);
        }
    }

    private CsvTable NewPart(CsvColumns columns)
    {
        var part = new CsvTable(Path, columns with { MayDropRows = false }, _form, _spec) { _sumRows = [] };
        foreach (var numbers in part._numbers.Values)
        {
            numbers.Whole = _numbers[numbers.Name];
        }

        return part;
    }

    private int ReadPart(CellReader reader, int rows) => SourceFile.Guarded(Path, () =>
        {
            ReadRows(reader.Records, _form, most: rows);
            return Count;
        });

    private void DropRows()
    {
        _droppedRows += HeldRows;
        int[] rows = [.. Enumerable.Range(0, HeldRows)];
        var values = new double[rows.Length];
        foreach (var column in _numbers.Values)
        {
            column.Values.Read(rows, values, stride: 1);
            column.Dropped.Add(values);
        }

        ClearRows();
    }

    private void ClearRows()
    {
        _lines = new();
        _rowCells?.Clear();
        Stamps.Clear();
        foreach (var column in _numbers.Values)
        {
            column.ClearRows();
        }

        foreach (var column in _texts.Values)
        {
            column.ClearRows();
        }
    }
}
