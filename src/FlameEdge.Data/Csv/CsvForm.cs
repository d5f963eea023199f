using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>The layout of one csv file.</summary>
/// <param name="Separator">The field separator, or <see cref="CsvRecords.Blanks"/>.</param>
/// <param name="Names">The names of its columns, without blanks around them; empty for a column without one.</param>
/// <param name="FirstLine">The line on which its rows start.</param>
/// <param name="Marks">The decimal mark of each column; null for one whose cells can be read in two ways.</param>
/// <param name="Units">The unit after most numbers of each column, such as <c>°C</c>; empty for none.</param>
/// <param name="Heads">The header and the lines of units below it, as the file has them. Joined files repeat these lines.</param>
/// <param name="Notes">Readable notes on the lines that were skipped.</param>
internal sealed record CsvForm(
    char Separator,
    IReadOnlyList<string> Names,
    int FirstLine,
    IReadOnlyList<char?> Marks,
    IReadOnlyList<string> Units,
    string[][] Heads,
    IReadOnlyList<DataText> Notes
)
{
    // A longer text below a column's name describes the column.
    private const int LongestUnit = 12;

    /// <inheritdoc cref="Topology.CsvSpec.Encoding"/>
    public string? Encoding { get; init; }

    /// <summary>False if the columns are named by their position.</summary>
    public bool HasHeader { get; init; } = true;

    /// <summary>The cells of a first line that looks like a row. It is a header only for a caller who asks for one of them.</summary>
    public IReadOnlyList<string> DoubtfulHeader { get; init; } = [];

    /// <summary>The names by position, for the header's numbers that could be a row's values; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Renamed { get; init; }

    /// <summary>True if a record may lack its last cells, because later rows have added columns.</summary>
    public bool MayLackCells { get; init; }

    /// <summary>A column's unit in the one line between the header and the rows; empty for none.</summary>
    public string UnitAbove(int column) =>
        Heads is [_, var units]
        && units.ElementAtOrDefault(column)?.Trim('[', ']', '(', ')', ' ') is { Length: <= LongestUnit } unit
        && unit.Any(static one => char.IsLetter(one) || one is '%' or '°' or '℃' or '℉')
        && !unit.Any(char.IsControl)
        && !new MissingMarks([]).IsNumberMissing(unit)
            ? unit
            : string.Empty;

    /// <summary>What the first column holds; null for rows that no spreadsheet has written.</summary>
    public FirstColumn? FirstColumn { get; init; }

    /// <summary>True if one of these columns is named in the line.</summary>
    public static bool IsNamedIn(IEnumerable<string> line, IEnumerable<string> asked) =>
        asked.Intersect(line, StringComparer.OrdinalIgnoreCase).Any(static name => name.Length > 0);

    /// <summary>True if a caller who asks for these columns finds this form too.</summary>
    public bool Serves(IEnumerable<string> asked) => DoubtfulHeader.Count == 0 || IsNamedIn(DoubtfulHeader, asked) == HasHeader;

    /// <summary>True for a record whose first character shows that it is neither blank, nor a header, nor a summary.</summary>
    public bool IsPlainRow(CsvRecords records)
    {
        if (records.Line < FirstLine || records.Raw(0) is not [(>= '0' and <= '9' or '-') and var first, ..])
        {
            return false;
        }

        foreach (var head in Heads)
        {
            if (head[0].StartsWith(first))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>True for a line of totals, averages or the like.</summary>
    public bool IsSummary(CsvRecords records) => FirstColumn is { } first && SummaryRows.IsOne(records, first);

    /// <summary>True for a record below the header that is not blank.</summary>
    public bool IsFilled(CsvRecords records) => records.Line >= FirstLine && !(records.Raw(0).IsWhiteSpace() && records.IsBlank());

    /// <summary>True for a line that repeats the header or its units.</summary>
    public bool IsHead(CsvRecords records)
    {
        foreach (var head in Heads)
        {
            var column = MayStartWith(records.Raw(0), head[0]) ? 0 : int.MaxValue;
            while (column < head.Length && records[column].SequenceEqual(head[column]))
            {
                column++;
            }

            if (column == head.Length)
            {
                return true;
            }
        }

        return false;
    }

    // Compares only one character, because this runs for every row.
    private static bool MayStartWith(ReadOnlySpan<char> raw, string cell) =>
        raw.IsEmpty ? cell.Length == 0 : raw[0] is '"' or <= ' ' || (cell.Length > 0 && raw[0] == cell[0]);
}
