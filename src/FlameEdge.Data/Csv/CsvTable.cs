using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>
/// The kept columns of one csv file. Immutable once read; shared by every dataset of a process that reads the same columns.
/// </summary>
internal sealed partial class CsvTable
{
    /// <summary>The maximum number of bytes of numbers and text indices one file may keep.</summary>
    private const long MaxBytes = 1L << 33;

    // The classes and row numbers of this many rows alone fill MaxBytes. An array that grows by doubling also ends at 2^30 items.
    private const int MaxRows = 1_000_000_000;

    // Memory is checked each time this many characters have been read. They add a few megabytes at most.
    private const int CheckedChars = 1 << 18;

    // A file is usually read once. It is read again if later cells show a decimal mark that the first cells left ambiguous.
    private const int MaxReadings = 3;

    private static long s_readings;

    private readonly HashSet<string> _asked = [];
    private readonly Dictionary<string, NumberColumn> _numbers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TextColumn> _texts = new(StringComparer.Ordinal);
    private readonly CsvColumns _columns;
    private readonly CsvForm _form;
    private readonly CsvSpec _spec;
    private readonly MissingMarks _missing;
    private readonly ColumnNames _names;
    private readonly bool _hasOtherForms;
    private RowLines _lines = new();
    private RequiredCells _required;
    private List<DataText> _notes;

    // Reads the cells of the given ascending rows from the file again. Null after the rows have been reordered.
    private Func<int[], IEnumerable<IReadOnlyList<string>>>? _cells;

    private List<int> _worded = [];

    // Threads may compute this twice, and get the same result.
    private HashSet<int>? _sumRows;

    private CsvTable(string path, CsvColumns columns, CsvForm form, CsvSpec spec)
    {
        Path = path;
        _columns = columns;
        _form = form;
        _spec = spec;
        IsAligned = form.Separator == CsvRecords.Blanks;
        _notes = [.. form.Notes];
        _missing = new MissingMarks(spec.Missing);
        Columns = Rules.ComposesNames ? Composed(form.Names) : form.Names;
        _names = new(Columns, Rules.ComposesNames) { Renamed = form.Renamed };
        _hasOtherForms = !Columns.SequenceEqual(form.Names, StringComparer.Ordinal);
        var isAny = columns.Required is ["*"];
        string[] required = [.. columns.Required.Select(NameLike)];
        HashSet<string> ignored = [string.Empty, .. columns.Ignored.Select(NameLike)];
        bool IsRequired(int column) => isAny ? !ignored.Contains(Columns[column]) : required.Contains(Columns[column]);
        _required = new([.. Enumerable.Range(0, Columns.Count).Where(IsRequired)], isAny, _missing);
        Keep(columns, form, ignored);
    }

    private CsvTable(CsvTable table, int[] rows)
    {
        Path = table.Path;
        _columns = table._columns;
        _form = table._form;
        _spec = table._spec;
        Columns = table.Columns;
        IsAligned = table.IsAligned;
        _notes = table._notes;
        _missing = table._missing;
        _names = table._names;
        _hasOtherForms = table._hasOtherForms;
        _required = table._required.Reordered(rows);
        _numbers = table._numbers.ToDictionary(static column => column.Key, column => column.Value.Reordered(rows), StringComparer.Ordinal);
        _texts = table._texts.ToDictionary(static column => column.Key, column => column.Value.Reordered(rows), StringComparer.Ordinal);
        foreach (var row in rows)
        {
            _lines.Add(table._lines[row]);
        }

        // Only the order of the file shows which rows a worded one sums up.
        if (table._worded.Count > 0 && table.SumRows.Count > 0)
        {
            _sumRows = [.. Enumerable.Range(0, rows.Length).Where(place => table.SumRows.Contains(rows[place]))];
        }
    }

    /// <summary>A number that no other table of this process has.</summary>
    public long Reading { get; } = Interlocked.Increment(ref s_readings);

    /// <summary>The rules by which the table was read.</summary>
    public ReadingRules Rules => _columns.Rules;

    /// <summary>True if <see cref="DataRules.Former"/> would give the table other names or numbers.</summary>
    public bool DependsOnRules =>
        _hasOtherForms
        || SumRows.Count > 0
        || _numbers.Values.Any(static column => column.IsYesNo)
        || _texts.Values.Any(static column => column.HasOtherForms);

    /// <summary>True if several blanks count as one separator. A stated blank does not tell this.</summary>
    public bool IsAligned { get; }

    /// <summary>True if rows between those of the table were passed over.</summary>
    public bool IsSample { get; private set; }

    /// <summary>The path of the file.</summary>
    public string Path { get; }

    /// <summary>The file's name for messages.</summary>
    public string Name => System.IO.Path.GetFileName(Path);

    /// <summary>Number of rows.</summary>
    public int Count => _droppedRows + _lines.Count;

    /// <summary>All column names of the file, in its order; empty for a column without one.</summary>
    public IReadOnlyList<string> Columns { get; }

    /// <summary>Notes on the lines that were skipped, and on what a conversion left out.</summary>
    public IReadOnlyList<DataText> Notes => _notes;

    /// <summary>The approximate memory of the table, in bytes.</summary>
    public long Bytes => _numbers.Values.Sum(column => column.Values.Bytes) + AllTexts.Sum(column => column.Bytes) + _lines.Bytes;

    /// <summary>Reads a file from front to back.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file is missing or broken.</exception>
    public static CsvTable Read(DataFolder folder, string path, CsvColumns columns, CsvSpec spec) =>
        Sample(folder, path, columns, spec, step: 1).Table;

    /// <summary>
    /// Reads one of every <paramref name="step"/> rows, starting with the first. The returned form has the decimal marks found in these
    /// rows.
    /// </summary>
    /// <exception cref="Diagnostics.DatasetException">The file is missing or broken.</exception>
    public static (CsvTable Table, CsvForm Form) Sample(DataFolder folder, string path, CsvColumns columns, CsvSpec spec, int step)
    {
        var form = FormOf(folder, path, spec, columns.Numbers.Concat(columns.Texts));
        form = columns.Rules.SkipsTotals ? form : form with { FirstColumn = null };
        for (var reading = 1; ; reading++)
        {
            var table = SourceFile.Read(folder, path, (stream, _) => Read(stream, path, columns, spec, form, step));
            var marks = table.Settled();
            if (reading == MaxReadings || table.HasMarks(marks))
            {
                table._hasFirstMarks = reading == 1;
                table._open = () => new(folder, path, form);
                table._cells = rows => CellReader.Of(table._open, Array.ConvertAll(rows, row => row * step));
                return (table, form);
            }

            form = form with { Marks = marks };
        }
    }

    /// <summary>
    /// Reads a file in tables of at most <paramref name="rows"/> rows, so that memory does not grow with the file's length.
    /// </summary>
    /// <returns>The number of all rows.</returns>
    /// <exception cref="Diagnostics.DatasetException">The file is missing or broken.</exception>
    public static long ReadParts(string path, CsvColumns columns, CsvSpec spec, CsvForm form, int rows, Action<CsvTable> take) =>
        SourceFile.Read(DataFolder.Everywhere, path, (stream, _) =>
        {
            using var text = CsvText.Open(stream, path, form.Encoding);
            using var records = new CsvRecords(text, form.Separator, path);
            for (var count = 0L; ; count += rows)
            {
                var part = new CsvTable(path, columns, form, spec);
                part.ReadRows(records, form, most: rows);
                take(part);
                if (part.Count < rows)
                {
                    return count + part.Count;
                }
            }
        });

    /// <summary>Creates a table from the rows of a JSON file.</summary>
    public static CsvTable Of(string path, JsonRows rows, CsvColumns columns, CsvSpec spec)
    {
        using var reader = rows.Open();
        var table = new CsvTable(path, columns, rows.Form, spec) { _open = rows.Open, _cells = wanted => CellReader.Of(rows.Open, wanted) };
        table.ReadPart(reader, int.MaxValue);
        return table;
    }

    /// <summary>Creates a table from records whose form is known.</summary>
    /// <param name="open">Starts before the first record. It is called again when the cells of rows are needed.</param>
    public static CsvTable Of(string path, CsvForm form, Func<CsvRecords> open, CsvColumns columns, CsvSpec spec)
    {
        using var records = open();
        var table = new CsvTable(path, columns, form, spec);
        table.ReadRows(records, form);
        foreach (var column in table._numbers.Values)
        {
            column.IsSettled = form.Marks[column.Index] is not null;
        }

        table._cells = rows => CellReader.Of(() => new(path, form, open()), rows);
        return table;
    }

    /// <summary>Creates a table from rows that were read before. No row may be blank, but it may lack its last cells.</summary>
    public static CsvTable Of(
        string path,
        IReadOnlyList<string> names,
        IReadOnlyList<(int Line, string[] Cells)> rows,
        CsvColumns columns,
        CsvSpec spec
    )
    {
        string[][] cells =
        [
            .. rows.Select(row => row.Cells.Concat(Enumerable.Repeat(string.Empty, names.Count - row.Cells.Length)).ToArray()),
        ];

        var text = string.Concat(cells.Select(static row => $"{string.Join(',', row.Select(CsvRecords.Quoted))}\n"));
        var marks = FormFinder.Marks(cells, names.Count).Select(mark => spec.DecimalMark ?? mark);
        var form = new CsvForm(',', [.. names], 0, [.. marks], [.. names.Select(static _ => string.Empty)], [], []);
        using var records = new CsvRecords(new StringReader(text), ',', path) { Lines = new(rows.Select(static row => row.Line)) };
        var table = new CsvTable(path, columns, form, spec);
        table.ReadRows(records, form);
        table._cells = wanted => wanted.Select(row => cells[row]);
        return table;
    }

    /// <summary>Detects the layout of a file from its start.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file is missing, or has no header.</exception>
    public static CsvForm FormOf(DataFolder folder, string path, CsvSpec spec, IEnumerable<string>? asked = null) =>
        SourceFile.Read(folder, path, (stream, _) => FormOf(stream, path, spec, asked ?? []));

    /// <summary>The columns that are read as numbers and hold some, in no particular order.</summary>
    public IEnumerable<NumberColumn> NumericColumns => _numbers.Values.Where(column => column.IsNumeric);

    /// <inheritdoc cref="SummaryRows.SumRowsOf"/>
    public IReadOnlySet<int> SumRows => _sumRows ??= Rules.SkipsSumRows ? SummaryRows.SumRowsOf(this, _worded) : [];

    /// <summary>The odd cells that many of these columns have.</summary>
    public SharedCells Shared => field ??= new(this);

    /// <summary>A cache key that differs whenever files are read differently.</summary>
    public static string KeyOf(CsvSpec spec) =>
        $"{spec.Separator}|{spec.DecimalMark}|{spec.Header}{(spec.IsHeaderRemote ? '?' : null)}|{CsvColumns.Joined(spec.Missing)}"
        + (spec.Encoding is null ? string.Empty : $"|{spec.Encoding}");

    /// <summary>A column read as numbers; null if the file has none of this name.</summary>
    public NumberColumn? Numbers(string column) => _numbers.GetValueOrDefault(column) ?? _numbers.GetValueOrDefault(NameLike(column));

    /// <summary>A column of texts; null if the file has none of this name.</summary>
    public TextColumn? Texts(string column) => _texts.GetValueOrDefault(column) ?? _texts.GetValueOrDefault(NameLike(column));

    /// <summary>True if the file has a column of this name.</summary>
    public bool Has(string column) => _names.Has(column);

    /// <summary>The file's column for a job's column: the one with the same name, else the only one that differs in case.</summary>
    public string NameLike(string name) => _names.Like(name);

    /// <summary>The table with some of its rows, in another order. Each row keeps its line.</summary>
    public CsvTable Reordered(int[] rows) => new(this, rows);

    /// <summary>All cells of some rows, in the file's order. They are read from the file again.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<(int Row, IReadOnlyList<string> Cells)> CellsOf(IEnumerable<int> rows)
    {
        var read = _cells ?? throw new InvalidOperationException("The rows are not in the order of the file.");
        int[] wanted = [.. rows.Distinct().Order()];
        return wanted.Length == 0 ? [] : wanted.Zip(read(wanted));
    }

    /// <summary>The line on which a row starts.</summary>
    public int LineOf(int row) => _lines[row];

    /// <summary>True if a row lacks a required field.</summary>
    public bool IsIncomplete(int row) => _required.AreLacking(row);

    /// <summary>The position of a row for messages: <c>file:line</c>.</summary>
    public string Place(int row) => $"{Path}:{_lines[row]}";

    // Keeps the original names if composing them would give two columns the same name.
    private static IReadOnlyList<string> Composed(IReadOnlyList<string> names)
    {
        string[] composed = [.. names.Select(ComposedText.Of)];
        return composed.Distinct(StringComparer.Ordinal).Count() == names.Distinct(StringComparer.Ordinal).Count() ? composed : names;
    }

    private static CsvForm FormOf(Stream stream, string path, CsvSpec spec, IEnumerable<string> asked)
    {
        spec = (stream as ConvertedText)?.Adjust(spec) ?? spec;
        using var text = CsvText.Open(stream, path, spec.Encoding);

        // A new array of this size for each of thousands of small files would cause many full collections.
        using var rented = MemoryPool<char>.Shared.Rent(FormFinder.StartChars);
        var start = rented.Memory.Span[..FormFinder.StartChars];
        var length = text.ReadBlock(start);
        return FormFinder.Find(path, new string(start[..length]), length < start.Length, spec, asked) with { Encoding = spec.Encoding };
    }

    private static CsvTable Read(Stream stream, string path, CsvColumns columns, CsvSpec spec, CsvForm form, int step)
    {
        using var text = CsvText.Open(stream, path, form.Encoding);
        using var records = new CsvRecords(text, form.Separator, path);
        var table = new CsvTable(path, columns, form, spec);
        table.ReadRows(records, form, step);
        if (stream is ConvertedText { Note: { } note })
        {
            table._notes.Add(note);
        }

        return table;
    }

    private void Keep(CsvColumns columns, CsvForm form, HashSet<string> ignored)
    {
        HashSet<string> texts = [.. columns.Texts.Select(NameLike)];
        _asked.UnionWith(columns.Numbers.Select(NameLike));
        for (var index = 0; index < Columns.Count; index++)
        {
            var name = Columns[index];
            if (name.Length == 0)
            {
                continue;
            }

            var isText = texts.Contains(name);
            if (isText)
            {
                _texts.Add(name, new TextColumn(name, index, _missing, Rules.ComposesNames));
            }

            if (_asked.Contains(name) || (columns.FindNumbers && !isText && !ignored.Contains(name)))
            {
                _numbers.Add(
                    name,
                    new NumberColumn(name, index, form.Marks[index] ?? '.', form.Units[index], _missing)
                    {
                        UnitAbove = form.UnitAbove(index),
                    }
                );
            }
        }
    }

    private void ReadRows(CsvRecords records, CsvForm form, int step = 1, int most = int.MaxValue)
    {
        NumberColumn[] numbers = [.. _numbers.Values];
        TextColumn[] texts = [];
        var repeated = new OddCells();
        var summaries = new OddCells();
        IsSample = step > 1;
        var budget = ReadingBudget.Current;
        var nextCheck = 0L;
        var seen = 0L;
        var rowsToHold = RowsToHold;
        while (Count < most && records.Read())
        {
            var isPlain = form.IsPlainRow(records);
            if (!isPlain && !form.IsFilled(records))
            {
                continue;
            }

            if (!isPlain && form.IsHead(records))
            {
                repeated.Add(records[0], records.Line);
                continue;
            }

            if (!isPlain && form.IsSummary(records))
            {
                summaries.Add(records[0], records.Line);
                continue;
            }

            if (records.Count != Columns.Count && !form.MayLackCells)
            {
                RequireWidth(records);
            }

            if (step > 1 && seen++ % step != 0)
            {
                continue;
            }

            if (HeldRows == rowsToHold)
            {
                DropRows();
            }

            if (records.Chars >= nextCheck || (NumberValues.GrowsAfter(HeldRows) && !ReusesMemory))
            {
                nextCheck = records.Chars + (ReusesMemory ? 16 * CheckedChars : CheckedChars);
                texts = RenewTexts(records);
                RequireRoom(budget, numbers.Sum(static column => column.Values.GrowthBytes));
            }

            if (!isPlain)
            {
                NoteWord(records, form);
            }

            _required.Add(records, Count);
            foreach (var column in numbers)
            {
                column.Add(records);
            }

            foreach (var column in texts)
            {
                column.Add(records);
            }

            _lines.Add(records.Line);
            _rowCells?.Add(CellReader.CellsOf(records, form));
        }

        EndRows(budget, summaries, repeated);
    }

    private void EndRows(ReadingBudget budget, OddCells summaries, OddCells repeated)
    {
        if (IsOutline)
        {
            DropRows();
        }

        DropLargeSpares();
        RequireRoom(budget, growthBytes: 0);

        foreach (var column in Rules.ReadsYesNo ? _numbers.Values.ToArray() : [])
        {
            column.ReadYesNo(_asked.Contains(column.Name));
        }

        NoteSkipped(summaries, repeated);
    }

    private void NoteSkipped(OddCells summaries, OddCells repeated)
    {
        if (summaries.Count > 0)
        {
            _notes.Add($"{Name:shown}:{summaries.Line}: this line sums up other rows, and is skipped. Such lines: {summaries.Count}.");
        }

        if (repeated.Count > 0)
        {
            _notes.Add(
                $"{Name:shown}:{repeated.Line}: this line repeats the header, as in files that were joined; "
                    + $"{repeated.Count} such {(repeated.Count == 1 ? "line is" : "lines are"):shown} skipped."
            );
        }
    }

    private void NoteWord(CsvRecords records, CsvForm form)
    {
        if (form.FirstColumn is not null && _worded.Count <= WordedSums.MostRows && SummaryRows.HasWord(records))
        {
            _worded.Add(Count);
        }
    }

    private void RequireRoom(ReadingBudget budget, long growthBytes)
    {
        budget.Hold(Path, "table", Bytes + growthBytes + ((long)HeldRows * ReadingBudget.RowBytes));
        budget.CollectBefore(growthBytes);
        if (Bytes > MaxBytes || Count > MaxRows)
        {
            throw SourceFile.Fault(Path, $"the columns in use need more than {MaxBytes >> 30} GiB; split the file or name fewer features");
        }
    }

    // Programs omit or add separators at the end of a line. Any other difference in width shows that the file was cut or joined.
    private void RequireWidth(CsvRecords records)
    {
        var isSame = true;
        for (var column = Math.Min(records.Count, Columns.Count); column < Math.Max(records.Count, Columns.Count); column++)
        {
            isSame &= column < Columns.Count ? Columns[column].Length == 0 : records[column].IsEmpty;
        }

        if (!isSame)
        {
            throw CsvFaults.OtherWidth(records, Columns.Count);
        }
    }

    private bool HasMarks(IReadOnlyList<char?> marks) => _numbers.Values.All(column => (marks[column.Index] ?? '.') == column.Mark);

    private IReadOnlyList<char?> Settled()
    {
        if (_spec.DecimalMark is not null)
        {
            return _form.Marks;
        }

        NumberColumn[] columns = [.. _numbers.Values];
        var settled = FormFinder.Settle([.. columns.Select(column => column.Marks)]);
        char?[] marks = [.. _form.Marks];
        for (var i = 0; i < columns.Length; i++)
        {
            marks[columns[i].Index] = settled[i];
            columns[i].IsSettled = settled[i] is not null;
        }

        return marks;
    }
}
