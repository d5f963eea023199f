namespace FlameEdge.Topology;

/// <summary>The format of a CSV file. A null setting is detected from the file.</summary>
public sealed record CsvSpec
{
    /// <summary>The character that separates the fields.</summary>
    public char? Separator { get; init; }

    /// <summary>The decimal mark, <c>.</c> or <c>,</c>.</summary>
    public char? DecimalMark { get; init; }

    /// <summary>
    /// The line with the column names, counted from 1. With 0 there is no header, and the columns are called <c>column1</c>,
    /// <c>column2</c>….
    /// </summary>
    public int? Header { get; init; }

    /// <summary>
    /// The name or number of the files' code page, such as <c>windows-1252</c>. Null means UTF-8: an encoding is never detected. A file
    /// with a byte-order mark is read as its mark says. <c>b.csv=windows-1252,old/*=windows-1251</c> names the code pages of single files.
    /// </summary>
    public string? Encoding { get; init; }

    /// <summary>Texts and numbers that mean a missing value, in addition to the usual ones.</summary>
    public IReadOnlyList<string> Missing { get; init; } = [];

    /// <summary>The zone to which the times of a file to predict are converted; null to take them as written.</summary>
    internal TimeZoneInfo? Zone { get; init; }

    /// <summary>True if the dataset came through the broker. Column names are sent, so the values of a row must not become names.</summary>
    internal bool IsHeaderRemote { get; init; }
}
