using FlameEdge.Data.Csv;

namespace FlameEdge.Cli.TableFiles;

/// <summary>What the first rows show about a table: where it lies, and which columns hold days.</summary>
internal sealed class TableStart
{
    /// <summary>The number of filled rows that are examined. The reader of CSV looks for the header in as many.</summary>
    public const int Rows = 200;

    private readonly bool[] _hasClock;

    /// <summary>Examines rows, of which at least one is filled.</summary>
    public TableStart(List<object?[]> rows)
    {
        var filled = rows.FindAll(static row => Array.Exists(row, static cell => cell is not null));
        First = filled.Min(static row => Array.FindIndex(row, static cell => cell is not null));
        End = filled.Max(static row => row.Length);
        var usual = filled.CountBy(static row => row.Length).MaxBy(static width => (width.Value, width.Key)).Key;
        var header = filled.FindIndex(row => row.Length >= usual);
        var hasNames = Array.TrueForAll(filled[header], static cell => cell is null or string && !IsNumber(cell));
        Titles = hasNames ? rows.IndexOf(filled[header]) : 0;
        _hasClock =
        [
            .. Enumerable
                .Range(0, End)
                .Select(column => filled.Skip(header).Any(row => row.ElementAtOrDefault(column) is DateTime { TimeOfDay.Ticks: > 0 })),
        ];
    }

    /// <summary>The index of the first filled column.</summary>
    public int First { get; }

    /// <summary>The index after the last filled column.</summary>
    public int End { get; }

    /// <summary>The number of short or empty rows above the first full row, if that row holds names.</summary>
    public int Titles { get; }

    /// <summary>True for a sheet's number, also if it is stored as text.</summary>
    public static bool IsNumber(object? cell) => cell is double or int || (cell is string text && CsvLayout.IsNumber(text));

    /// <summary>True if the dates of a column have times of day. Otherwise these may be in the next column.</summary>
    public bool HasClock(int column) => _hasClock[column];
}
