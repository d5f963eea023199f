using System.Text;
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
        var found = FormFinder.Settle(_columns.ConvertAll(static column => column.HasNumbers ? default : column.Marks));
        return [.. _columns.Select((column, at) => column.HasNumbers ? '.' : stated ?? found[at])];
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

        return column.Kind is null ? column : throw Fault($"the row has '{name}' twice; give each column a name of its own");
    }

    private void Take(Column column, object? value)
    {
        column.Kind = CodeCell.Append(column.Cell, value);
        column.HasNumbers |= column.Kind == CodeCellKind.Number;
        if (column.Kind == CodeCellKind.Unfit)
        {
            var type = value!.GetType().Name; // Null is missing, and not unfit.
            throw Fault($"'{column.Name}' holds a {type:shown}; give a number, a text, a time or null, or leave the column out");
        }

        if (value is not (null or bool or Enum) && column.Kind == CodeCellKind.Text)
        {
            var cell = (value as string ?? column.Cell.ToString()).Trim();
            if (cell.AsSpan().ContainsAny(',', '.') && CsvLayout.IsNumber(cell))
            {
                column.Count(cell);
            }
        }
    }

    private void Write(Column column)
    {
        if (column.Kind == CodeCellKind.Text)
        {
            column.Cell.Replace("\"", "\"\"");
            text.Write('"');
            text.Write(column.Cell);
            text.Write('"');
        }
        else
        {
            text.Write(column.Cell);
        }

        _chars += column.Cell.Length;
        column.Cell.Clear();
        column.Kind = null;
    }

    private DatasetException Fault(DataText message) => SourceFile.Fault($"{dataset}:{_rows + 1}", message);

    private sealed class Column(string name)
    {
        private DecimalMarks _marks;

        public string Name => name;

        public StringBuilder Cell { get; } = new();

        /// <summary>What the present row has; null if it lacks the column.</summary>
        public CodeCellKind? Kind { get; set; }

        /// <summary>True if the program has given a number, and not only texts.</summary>
        public bool HasNumbers { get; set; }

        public DecimalMarks Marks => _marks;

        public void Count(string number) => _marks.Add(number);
    }
}
