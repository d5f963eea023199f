using System.Globalization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>When the rows of a file were measured, in seconds from a moment that all of them share.</summary>
internal static class TimeStamps
{
    // Seconds since 1970 of the years 2000 to 2100, and days of a spreadsheet from 1970 to 2100.
    private const double FirstSecond = 946_684_800, LastSecond = 4_102_444_800, FirstDay = 25_569, LastDay = 73_050, DaySeconds = 86_400;

    private static readonly string[] s_days = [.. from date in (string[])["d.M.yyyy", "d/M/yyyy", "d-M-yyyy", "d.M.yy", "d/M/yy"] from time in (string[])["", " H:m", " H:m:s", " H:m:s.FFFFFFF", " h:m tt", " h:m:s tt"] select date + time];

    /// <summary>The column with time stamps, where a file has only one.</summary>
    /// <exception cref="DatasetException">There is none, or there are several.</exception>
    public static string Find(CsvTable table)
    {
        string[] found = [.. table.Columns.Where(column => column.Length > 0 && table.Numbers(column) is { } numbers && ColumnUse.WhyNot(numbers) == ColumnUse.TimeStamp)];
        return found is [var only] ? only : throw SourceFile.Fault(table.Path, found.Length == 0
            ? (DataText)$"no column holds time stamps, and 'ahead' and 'lags' need them; name the columns, such as time: at, or time: [year, month, day, hour]"
            : $"several columns hold time stamps ({string.Join(", ", found):shown}); name one, such as time: {found[0]:shown}");
    }

    /// <summary>The time of each row, NaN where it is missing.</summary>
    /// <param name="table">The file; its columns were kept as numbers and as texts.</param>
    /// <param name="columns">One with time stamps, a date and a time of day, or year, month, day, hour, minute and second as far as there are any.</param>
    /// <exception cref="DatasetException">A column is missing or holds no times.</exception>
    public static double[] Of(CsvTable table, IReadOnlyList<string> columns)
    {
        foreach (var column in columns.Where(column => !table.Has(column)))
        {
            throw CsvFaults.NoColumn(table, column);
        }

        NumberColumn[] numbers = [.. columns.Select(column => table.Numbers(column)).OfType<NumberColumn>().Where(static column => column.IsNumeric)];
        return numbers.Length < columns.Count ? OfTexts(table, columns)
            : numbers is [var only] ? OfNumbers(only)
            : [.. Enumerable.Range(0, table.Count).Select(row => OfParts(numbers, row))];
    }

    private static double[] OfNumbers(NumberColumn column)
    {
        double[] values = [.. Enumerable.Range(0, column.Values.Count).Select(row => column.Values[row])];
        var first = Array.Find(values, double.IsFinite);
        if (first is > 19_000_101 and < 21_001_231 && Array.TrueForAll(values, static value => double.IsNaN(value) || DateOf(value) is not null))
        {
            return Array.ConvertAll(values, static value => DateOf(value) ?? double.NaN);
        }

        foreach (var unit in (double[])[1e3, 1e6, 1e9])
        {
            if (first >= FirstSecond * unit && first <= LastSecond * unit)
            {
                return Array.ConvertAll(values, value => value / unit);
            }
        }

        // Days of a spreadsheet have a time of day behind the point; a counter of seconds has none.
        var isDays = Array.TrueForAll(values, static value => double.IsNaN(value) || value is >= FirstDay and <= LastDay) && Array.Exists(values, static value => value != Math.Floor(value) && !double.IsNaN(value));
        return isDays ? Array.ConvertAll(values, static value => Math.Round(value * DaySeconds, 3)) : values;
    }

    // Such as 20250105.
    private static double? DateOf(double value) => double.IsNaN(value) ? null : Seconds(value / 10_000, value / 100 % 100, value % 100, 0, 0, 0);

    private static double OfParts(NumberColumn[] parts, int row)
    {
        double Part(int at, double missing) => at < parts.Length ? parts[at].Values[row] : missing;
        return Seconds(Part(0, 0), Part(1, 1), Part(2, 1), Part(3, 0), Part(4, 0), Part(5, 0)) ?? double.NaN;
    }

    private static double? Seconds(double year, double month, double day, double hour, double minute, double second)
    {
        try
        {
            return (new DateTime((int)year, (int)month, (int)day, 0, 0, 0, DateTimeKind.Utc) - DateTime.UnixEpoch).TotalSeconds + (hour * 3600) + (minute * 60) + second;
        }
        catch (ArgumentOutOfRangeException)
        {
            return null; // NaN becomes no year either.
        }
    }

    private static double[] OfTexts(CsvTable table, IReadOnlyList<string> columns)
    {
        TextColumn[] texts = [.. columns.Select(column => table.Texts(column)!)]; // Of has looked for them.
        var known = new Dictionary<string, (double Month, double Day)>(StringComparer.Ordinal);
        var (monthFirst, dayFirst) = (new double[table.Count], new double[table.Count]);
        for (var row = 0; row < table.Count; row++)
        {
            var text = texts.Length == 1 ? texts[0].Distinct[texts[0].Code(row)] : string.Join(' ', texts.Select(column => column.Distinct[column.Code(row)]));
            if (!known.TryGetValue(text, out var times))
            {
                known.Add(text, times = (MonthFirst(text), DayFirst(text)));
            }

            (monthFirst[row], dayFirst[row]) = times;
        }

        // 3/4/2025 is read as the whole column makes sense: all of it are times, they rise, and else lie nearer together.
        var best = Fit(dayFirst).CompareTo(Fit(monthFirst)) < 0 ? dayFirst : monthFirst;
        return Array.FindAll(best, double.IsNaN).Length * 2 <= best.Length ? best
            : throw SourceFile.Fault(table.Place(Array.FindIndex(best, double.IsNaN)), $"'{string.Join("' and '", columns):shown}' holds no time stamps that can be read; write them like 2025-01-31 14:05, or name other columns under 'time'");
    }

    private static double MonthFirst(string text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces, out var time) ? (time - DateTimeOffset.UnixEpoch).TotalSeconds : double.NaN;

    private static double DayFirst(string text) =>
        DateTimeOffset.TryParseExact(text, s_days, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces, out var time) ? (time - DateTimeOffset.UnixEpoch).TotalSeconds : double.NaN;

    // Cells that are no times or go back, and the seconds between the first and the last: the less, the better.
    private static (int Faults, double Span) Fit(double[] times)
    {
        var (faults, first, last) = (0, double.NaN, double.NegativeInfinity);
        foreach (var time in times)
        {
            faults += double.IsNaN(time) || time < last ? 1 : 0;
            (first, last) = double.IsNaN(time) ? (first, last) : (double.IsNaN(first) ? time : first, time);
        }

        return (faults, last - first);
    }
}
