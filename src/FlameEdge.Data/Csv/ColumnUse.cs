using System.Globalization;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>Decides which columns can be features if a job names none.</summary>
internal static class ColumnUse
{
    /// <summary>The reasons why a column is not a feature.</summary>
    public const string TimeStamp = "time stamp",
        RowNumber = "row number",
        Identifier = "identifier",
        Text = "text",
        PartlyText = "partly text",
        Empty = "empty",
        NotInAll = "not in all files";

    // In a file with fewer rows, any column may rise evenly by chance.
    private const int MinRowsToCount = 10;

    private static readonly string[] s_partsOfTime =
    [
        "year",
        "quarter",
        "month",
        "week",
        "weekday",
        "day",
        "hour",
        "minute",
        "second",
        "yr",
        "mon",
        "dow",
        "hr",
        "min",
        "sec",
        "jahr",
        "monat",
        "woche",
        "wochentag",
        "tag",
        "stunde",
    ];

    private static readonly string[] s_rowNames =
    [
        "unnamed: 0",
        "index",
        "idx",
        "id",
        "entry_id",
        "entry",
        "row",
        "rowid",
        "row_id",
        "record",
        "nr",
        "no",
        "no.",
        "#",
        "number",
        "seq",
        "sequence",
    ];

    // These must match the whole name, because "rate" also contains "at".
    private static readonly string[] s_shortTimeNames = ["ts", "at", "when"];

    private static readonly string[] s_timeNames = ["time", "date", "epoch", "stamp", "zeit", "datum", "heure", "fecha", "hora"];

    /// <summary>Why a column is not learned from; null if it can be.</summary>
    public static string? WhyNot(NumberColumn column)
    {
        if (column.Numbers == 0)
        {
            return column.Odd.Count == 0 ? Empty
                : IsTime(column.Odd.First) ? TimeStamp
                : HoldsNumber(column.Odd.First) ? PartlyText
                : Text;
        }

        if (!column.IsNumeric)
        {
            return column.Numbers * 10L <= column.Numbers + column.Odd.Count ? Text : PartlyText;
        }

        return Array.Exists(s_partsOfTime, name => name.Equals(column.Name, StringComparison.OrdinalIgnoreCase)) ? null
            : IsTimeStamp(column) ? TimeStamp
            : CountsRows(column) ? RowNumber
            : IdColumn.Is(column) ? Identifier
            : null;
    }

    /// <summary>True for a column with a name such as <c>time</c> or <c>ts</c>.</summary>
    public static bool HasTimeName(NumberColumn column) =>
        s_shortTimeNames.Contains(column.Name, StringComparer.OrdinalIgnoreCase)
        || Array.Exists(s_timeNames, name => column.Name.Contains(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>True for a name that programs give to the number of a row, such as <c>index</c> or <c>Unnamed: 0</c>.</summary>
    public static bool IsRowName(string name) => s_rowNames.Contains(name, StringComparer.OrdinalIgnoreCase);

    // Finds cells such as 147.3k, <0.5, 21.5 ± 0.1, or mixed units. Such a column looks numeric, so users need a warning that it is not.
    private static bool HoldsNumber(string text) =>
        NumberText.TryRead(text.TrimStart('<', '>', '~', '\u2248', ' ').Split('\u00B1')[0].TrimEnd('k', 'M', ' '), '.', out _, out _);

    private static bool IsTime(string text) =>
        DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out _)
        || DateTime.TryParseExact(
            text,
            ["d.M.yyyy", "d.M.yyyy H:m", "d.M.yyyy H:m:s", "d/M/yyyy", "d/M/yyyy H:m", "d/M/yyyy H:m:s"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.AllowWhiteSpaces,
            out _
        );

    // Seconds, milli-, micro- or nanoseconds since 1970, days of a spreadsheet, or dates such as 20250105.
    private static bool IsTimeStamp(NumberColumn column)
    {
        var hasName = HasTimeName(column);
        var first = Values(column).First();
        foreach (var unit in (double[])[1, 1e3, 1e6, 1e9])
        {
            if (IsWithin(first, 946_684_800 * unit, 4_102_444_800 * unit))
            {
                return Values(column).All(value => IsWithin(value, 946_684_800 * unit, 4_102_444_800 * unit))
                    && (hasName || IsRising(column));
            }
        }

        return IsDate(first)
            ? Values(column).All(IsDate)
            : hasName
                && IsWithin(first, 25_569, 73_050)
                && Values(column).All(value => IsWithin(value, 25_569, 73_050))
                && IsRising(column);
    }

    private static bool IsWithin(double value, double least, double most) => value >= least && value <= most;

    private static bool IsDate(double value) =>
        IsWithin(value, 19_000_101, 21_001_231)
        && value == Math.Floor(value)
        && ((int)value / 100 % 100) is >= 1 and <= 12
        && ((int)value % 100) is >= 1 and <= 31;

    private static bool IsRising(NumberColumn column)
    {
        if (column.Numbers < MinRowsToCount)
        {
            return false;
        }

        var last = double.NegativeInfinity;
        foreach (var value in Values(column))
        {
            if (value < last)
            {
                return false;
            }

            last = value;
        }

        return true;
    }

    // True if nearly every row increases by the same step, as row numbers, sequence numbers and clocks do.
    private static bool CountsRows(NumberColumn column)
    {
        if (column.Numbers < MinRowsToCount)
        {
            return false;
        }

        var isWhole = true;
        var rows = 0;
        var others = 0;
        var last = double.NaN;
        var step = double.NaN;
        foreach (var value in Values(column))
        {
            isWhole &= value == Math.Floor(value);
            if (rows > 0)
            {
                var difference = value - last;
                if (rows == 1)
                {
                    step = difference;
                }

                if (difference == 0 || (difference < 0) != (step < 0))
                {
                    return false;
                }

                others += Math.Abs(difference - step) <= Math.Abs(step) * 1e-6 ? 0 : 1;
            }

            last = value;
            rows = rows + 1;
        }

        return others * 10L <= rows || (isWhole && IsRowName(column.Name));
    }

    private static IEnumerable<double> Values(NumberColumn column)
    {
        for (var row = 0; row < column.Values.Count; row++)
        {
            if (!double.IsNaN(column.Values[row]))
            {
                yield return column.Values[row];
            }
        }
    }
}
