using FlameEdge.Data.Csv;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>A column with marks of quality. Its marks are judged like those in messages.</summary>
/// <param name="Name">The column.</param>
/// <param name="Key">The end of its name, such as <c>quality</c>.</param>
/// <param name="HasCodes">True if it holds the good code of its kind, so that other numbers can be judged.</param>
internal sealed record QualityColumn(string Name, string Key, bool HasCodes)
{
    private static readonly char[] s_separators = [' ', '_', '.', '-', ':'];

    /// <summary>The column whose values it marks; null for all.</summary>
    public string? Field { get; private init; }

    /// <summary>A column that is known to hold marks.</summary>
    public static QualityColumn Of(CsvTable sample, string name, string key)
    {
        // In other files, qc is a flag for which 0 means good. A Siemens connector writes 3 for good.
        var good = key.Equals("qc", StringComparison.OrdinalIgnoreCase) ? 3 : QualityMarks.GoodCode;
        var texts = sample.Texts(name);
        var goodRows = texts is null
            ? 0
            : Enumerable.Range(0, sample.Count).Count(row => ReadingValue.Of(texts.Distinct[texts.Code(row)]) == good);
        return new(name, key, HasCodes: goodRows > 0 && (key.Length > 1 || 2 * goodRows >= sample.Count));
    }

    /// <summary>
    /// The columns of a plain table that mark a whole row, such as <c>quality</c>, or one column, such as <c>oil_quality</c>.
    /// </summary>
    public static List<QualityColumn> AllIn(CsvTable sample, IEnumerable<string> free) =>
        [
            .. from name in free
            let end = name.LastIndexOfAny(s_separators)
            let key = name[(end + 1)..]
            where QualityMarks.IsKey(key) && (end < 0 || sample.Has(name[..end]))
            let column = Of(sample, name, key) with
            {
                Field = end < 0 ? null : sample.NameLike(name[..end]),
            }
            where IsSure(sample, column)
            select column,
        ];

    /// <summary>True if a cell makes its value missing.</summary>
    public bool IsBad(string cell) =>
        QualityMarks.Of(Key, cell) switch
        {
            Quality.OtherCode => HasCodes,
            Quality.Bad => HasCodes || cell != "0",
            _ => false,
        };

    // A column "quality" with good and bad may judge the products, and a status is a state of the machine.
    private static bool IsSure(CsvTable sample, QualityColumn column) =>
        sample.Texts(column.Name)?.Distinct is { } texts
        && (
            (
                column.HasCodes
                && texts.Count <= QualityMarks.MostCodes
                && !column.Key.StartsWith("status", StringComparison.OrdinalIgnoreCase)
            ) || (column.Field is not null && texts.Any(static text => text.StartsWith("good", StringComparison.OrdinalIgnoreCase)))
        );
}
