using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using nietras.SeparatedValues;

namespace FlameEdge.Data.Csv;

/// <summary>Reads the records of a csv text one at a time. The Sep library handles quotes, line ends and line numbers.</summary>
/// <remarks>A stray quote swallows all lines up to the next quote, so all cells of a multi-line record are checked.</remarks>
internal sealed class CsvRecords : IDisposable
{
    /// <summary>Stands for the separator of aligned columns: one or more blanks.</summary>
    public const char Blanks = '\uFFFF';

    /// <summary>Longest record, in characters.</summary>
    private const int MaxRecordChars = 1 << 22;

    private readonly SepReader _reader;
    private readonly string _path;
    private int _nextLine = 1;
    private int _record;

    /// <summary>Starts before the first record.</summary>
    public CsvRecords(TextReader text, char separator, string path)
    {
        _path = path;
        _reader = Sep.New(separator == Blanks ? ' ' : separator)
            .Reader(options => options with { HasHeader = false, DisableColCountCheck = true })
            .From(new FilledText(separator == Blanks ? new AlignedText(text) : text));
    }

    /// <summary>The source lines of the next records if this text is generated from another file; otherwise null.</summary>
    public Queue<int>? Lines { private get; init; }

    /// <summary>True if <see cref="Line"/> is the number of the record, also after cells with line ends.</summary>
    public bool CountsRecords { private get; init; }

    /// <summary>The line on which the current record starts, counted from 1.</summary>
    public int Line { get; private set; }

    /// <summary>Number of cells of the current record.</summary>
    public int Count { get; private set; }

    /// <summary>Number of characters of all records so far.</summary>
    public long Chars { get; private set; }

    /// <summary>The current record as the text has it, without its line end.</summary>
    public ReadOnlySpan<char> Text => _reader.Current.Span;

    /// <summary>
    /// A cell without surrounding quotes and blanks; empty beyond the end of the record. Valid until the next <see cref="Read"/>.
    /// </summary>
    public ReadOnlySpan<char> this[int column]
    {
        get
        {
            var cell = Raw(column).Trim();
            return cell.Contains('"') ? Unquoted(cell, column) : cell;
        }
    }

    /// <summary>A text as a cell in quotes.</summary>
    public static string Quoted(string text) => $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    /// <summary>A cell as the file has it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<char> Raw(int column) => column < Count ? _reader.Current[column].Span : [];

    /// <summary>Moves to the next record; false at the end.</summary>
    /// <exception cref="Diagnostics.DatasetException">The record is too long, or a quote in it is not closed.</exception>
    public bool Read()
    {
        if (!ReadUnchecked())
        {
            return false;
        }

        for (var column = 0; !CountsRecords && _nextLine > Line + 1 && column < Count; column++)
        {
            _ = this[column];
        }

        return true;
    }

    /// <summary>Moves to the next record without checking quotes, for a text that may end in the middle of a record.</summary>
    public bool ReadUnchecked()
    {
        Line = CountsRecords ? ++_record : _nextLine;
        Count = 0;
        if (!MoveNext())
        {
            return false;
        }

        var row = _reader.Current;
        Line = Lines?.Dequeue() ?? Line;
        Count = row.ColCount;
        _nextLine = row.LineNumberToExcl;
        Chars += row.Span.Length + 1;
        return row.Span.Length <= MaxRecordChars ? true : throw TooLong();
    }

    /// <summary>True if no cell holds anything.</summary>
    public bool IsBlank()
    {
        for (var column = 0; column < Count; column++)
        {
            if (!Raw(column).IsWhiteSpace() && !this[column].IsEmpty)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>The error of the current record.</summary>
    public DatasetException Fault(DataText message) => SourceFile.Fault($"{_path}:{Line}", message);

    /// <inheritdoc/>
    public void Dispose() => _reader.Dispose();

    private bool MoveNext()
    {
        try
        {
            return _reader.MoveNext();
        }
        catch (NotSupportedException)
        {
            throw TooLong();
        }
    }

    private DatasetException TooLong() =>
        Fault($"the line is longer than {MaxRecordChars} characters; is this a text file with line ends, and is every quote closed?");

    private ReadOnlySpan<char> Unquoted(ReadOnlySpan<char> cell, int column)
    {
        if (cell is ['=', '"', ..])
        {
            cell = cell[1..]; // Some programs write ="00715", so that Excel keeps the text as it is.
        }

        if (cell[0] != '"')
        {
            throw Fault($"field {column + 1} has a quote in its middle; quote the whole field and double the quotes inside");
        }

        var inner = cell.Length > 1 && cell[^1] == '"' ? cell[1..^1] : default;
        var quotes = inner.Count('"');
        if (cell.Length == 1 || cell[^1] != '"' || quotes % 2 != 0)
        {
            throw Fault($"the quote that opens field {column + 1} is never closed; the file may be cut");
        }

        if (quotes == 0)
        {
            return inner.Trim();
        }

        var text = inner.ToString().Replace("\"\"", "\"", StringComparison.Ordinal);
        return text.Count(next => next == '"') == quotes / 2
            ? text.AsSpan().Trim()
            : throw Fault($"field {column + 1} has a single quote in its middle; double the quotes inside");
    }
}
