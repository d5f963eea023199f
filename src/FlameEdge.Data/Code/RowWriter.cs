using System.Buffers;
using System.Globalization;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Code;

/// <summary>Writes named rows as csv records without a header. A record lacks the cells of columns that later rows add.</summary>
/// <param name="text">Receives the records.</param>
/// <param name="dataset">The dataset's name, for messages.</param>
internal sealed class RowWriter(TextWriter text, string dataset)
{
    // As many as a job can name.
    private const int MaxColumns = 65_536;

    // A table in memory has this limit too. It ends a stream that has no end, before the disk is full.
    private const long MaxChars = 1L << 33;

    // Such a whole number is written as 1.5E+15.
    private const double LeastWithExponent = 1e15;

    private static readonly SearchValues<char> s_quoted = SearchValues.Create(",\"\r\n");

    private readonly List<Column> _columns = [];
    private readonly Dictionary<string, Column> _byName = new(StringComparer.Ordinal);
    private long _chars;
    private long _rows;

    /// <summary>The number of rows so far. Any thread may read it.</summary>
    public long Rows => Volatile.Read(ref _rows);

    /// <summary>The names of the columns, in the order of their first use.</summary>
    public IReadOnlyList<string> Names => _columns.ConvertAll(static column => column.Name);

    /// <summary>The decimal mark of each column; null if its texts can be read in two ways.</summary>
    /// <param name="stated">The mark that the dataset states for texts; null to find it.</param>
    public char?[] Marks(char? stated)
    {
        var found = FormFinder.Settle(_columns.ConvertAll(static column => column.HasPoints ? default : column.Marks));
        return [.. _columns.Select((column, at) => column.HasPoints ? '.' : stated ?? found[at])];
    }

    /// <exception cref="DatasetException">A value is no number or text, or there are too many.</exception>
    /// <exception cref="IOException">The text cannot be written.</exception>
    public void Add(IReadOnlyDictionary<string, object?> row)
    {
        foreach (var (name, value) in row)
        {
            Take(ColumnOf(name), value);
        }

        for (var at = 0; at < _columns.Count; at++)
        {
            if (at > 0)
            {
                text.Write(',');
            }

            Write(_columns[at]);
        }

        text.Write('\n');
        _chars += _columns.Count + 1;
        Volatile.Write(ref _rows, _rows + 1);
        if (_chars > MaxChars)
        {
            throw Fault($"the rows have more than {MaxChars >> 30} GiB; give fewer rows or columns, and let the stream end");
        }
    }

    private Column ColumnOf(string given)
    {
        var name = given.Trim();
        if (!_byName.TryGetValue(name, out var column))
        {
            if (_columns.Count == MaxColumns)
            {
                throw Fault($"the rows have more than {MaxColumns} columns; give all rows the same names");
            }

            column = new(name);
            _byName.Add(name, column);
            _columns.Add(column);
        }

        return !column.IsGiven ? column : throw Fault($"the row has '{name}' twice; give each column a name of its own");
    }

    private void Take(Column column, object? given)
    {
        var value = RowValues.Unwrapped(column.Name, given);
        column.IsGiven = true;
        if (value is double number)
        {
            // Most cells are these, and need no text of their own.
            column.Number = number;
            column.HasPoints |= double.IsFinite(number) && (!double.IsInteger(number) || Math.Abs(number) >= LeastWithExponent);
            return;
        }

        column.Cell = RowValues.CellOf(value)
            ?? throw Fault(
                $"'{column.Name}' holds a {value?.GetType().Name:shown}; give a number, a text, a time or null, or leave the column out"
            );
        if (value is not null && column.Cell.Length > 0 && RowValues.IsNumber(value))
        {
            column.HasPoints |= column.Cell.Contains('.', StringComparison.Ordinal);
        }
        else if (column.Cell.AsSpan().ContainsAny(',', '.') && CsvLayout.IsNumber(column.Cell))
        {
            column.Count(column.Cell);
        }
    }

    private void Write(Column column)
    {
        if (column is { HasPoints: true, Marks: { Commas: > 0 } or { EitherComma: > 0 } })
        {
            throw Fault($"'{column.Name}' has both numbers and texts with a comma; give all its values as numbers, or all as texts");
        }

        Span<char> digits = stackalloc char[32];
        ReadOnlySpan<char> cell =
            !double.IsNaN(column.Number) && column.Number.TryFormat(digits, out var length, provider: CultureInfo.InvariantCulture)
                ? digits[..length]
            : column.Cell.AsSpan().ContainsAny(s_quoted) ? CsvRecords.Quoted(column.Cell)
            : column.Cell;
        text.Write(cell);
        _chars += cell.Length;
        column.Clear();
    }

    private DatasetException Fault(DataText message) => SourceFile.Fault($"{dataset}:{_rows + 1}", message);

    private sealed class Column(string name)
    {
        private DecimalMarks _marks;

        public string Name => name;

        /// <summary>True if the present row has the column.</summary>
        public bool IsGiven { get; set; }

        /// <summary>The present row's value if it is a double; else NaN.</summary>
        public double Number { get; set; } = double.NaN;

        /// <summary>The present row's cell for any other value.</summary>
        public string Cell { get; set; } = string.Empty;

        /// <summary>True if the program has given a number, and not a text, whose cell has a decimal point.</summary>
        public bool HasPoints { get; set; }

        public DecimalMarks Marks => _marks;

        public void Count(string number) => _marks.Add(number);

        public void Clear()
        {
            IsGiven = false;
            Number = double.NaN;
            Cell = string.Empty;
        }
    }
}
