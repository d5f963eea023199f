using System.Globalization;
using System.Text.RegularExpressions;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Joins a date and a time of day from several cells into one text.</summary>
internal static partial class JoinedTime
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant | RegexOptions.IgnoreCase;

    // No date or time of day is longer, and the limit keeps the regular expressions fast.
    private const int LongestCell = 60;

    /// <summary>The names of a column of hours.</summary>
    public static string[] HourNames { get; } = "hour hr hh he hourending hourbeginning hourofday stunde heure hora ora uur".Split(' ');

    /// <summary>True if a column has one of these names. Only its letters before any bracket count.</summary>
    public static bool IsNamed(string column, string[] names) =>
        names.Contains(string.Concat(column.Split('(', '[')[0].Where(char.IsLetter)), StringComparer.OrdinalIgnoreCase);

    /// <summary>True for a time of day without a date, such as <c>13:30</c>, <c>1 PM</c> or <c>13:00 - 14:00</c>.</summary>
    public static bool IsClock(string cell) => cell.Length <= LongestCell && Clock().IsMatch(cell);

    /// <summary>True for <c>13.30.00</c>, which may also be a date.</summary>
    public static bool IsDottedClock(string cell) => TimeOnly.TryParseExact(cell, "H.mm.ss", CultureInfo.InvariantCulture, default, out _);

    /// <summary>True if all numbers are times of day in one <see cref="ClockForm"/>.</summary>
    public static bool AreClock(IEnumerable<double> numbers) =>
        numbers.All(static number => number is >= 0 and <= 24)
        || numbers.All(static number =>
            double.IsInteger(number) && number is >= 0 and <= 240_000 && number % 100 < 60 && number % 10_000 < 6000
        );

    /// <summary>The form of the time of day in the last of a time's columns. All its cells decide, because 30 may mean 00:30.</summary>
    public static ClockForm FormOf(TextColumn[] columns)
    {
        string[] cells = [.. columns is [_, .., var last] ? last.Distinct.Where(static cell => cell is [>= '0' and <= '9', ..]) : []];
        if (cells.Length == 0 || Array.Exists(cells, static cell => double.IsNaN(NumberOf(cell))))
        {
            return ClockForm.Text;
        }

        if (Array.TrueForAll(cells, IsDigits))
        {
            return cells.Max(static cell => cell.Length) switch
            {
                <= 2 => ClockForm.Hours,
                <= 4 => ClockForm.HourMinute,
                <= 6 => ClockForm.HourMinuteSecond,
                _ => ClockForm.Text,
            };
        }

        // 13.25 and 13.50 alone are quarters of an hour.
        var areMinutes =
            Array.TrueForAll(cells, static cell => cell is [.., '.' or ',', < '6', _])
            && Array.Exists(cells, static cell => cell[^2..] is not ("00" or "25" or "50"));
        return areMinutes ? ClockForm.Dotted
            : cells.Max(NumberOf) <= 1 && !IsNamed(columns[^1].Name, HourNames) ? ClockForm.ShareOfDay
            : ClockForm.Hours;
    }

    /// <summary>The text of a row's time.</summary>
    /// <param name="cells">The row's cells in two or more columns.</param>
    public static string Of(string[] cells, ClockForm form)
    {
        var isParts = cells is [{ Length: 2 or 4 } year, _, { Length: 1 or 2 } day, _, ..] && IsDigits(year) && IsDigits(day);
        var date = isParts ? $"{YearOf(NumberOf(cells[0]))}-{cells[1]}-{cells[2]}" : cells[0];
        var clock = cells[(isParts ? 3 : 1)..] switch
        {
            [var only] => ClockOf(only, form),
            var parts => Array.TrueForAll(parts, IsDigits) ? string.Join(':', parts.Select(static part => part.PadLeft(2, '0'))) : null,
        };

        // .NET would complete a time of day with today's date.
        return date.Length == 0 ? string.Empty
            : clock is not null && DayOf(date) is { } bare ? $"{bare} {clock}"
            : clock is not null && date.Contains(':', StringComparison.Ordinal) && !IsClock(date) ? date
            : string.Join(' ', cells);
    }

    /// <summary>The date of a cell that names only a day, or its midnight; null for other cells.</summary>
    public static string? DayOf(string cell)
    {
        if (IsDigits(cell))
        {
            return cell.Length == "yyyyMMdd".Length ? $"{cell[..4]}-{cell[4..6]}-{cell[6..]}"
                : TimeNumbers.IsDay(NumberOf(cell))
                    ? DateTime.FromOADate(NumberOf(cell)).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
                : null;
        }

        return cell.Length <= LongestCell && Day().Match(cell) is { Success: true } found ? found.Groups["day"].Value : null;
    }

    /// <summary>The full year for one such as 26.</summary>
    public static double YearOf(double year) => year is >= 0 and < 70 ? year + 2000 : year;

    private static string? ClockOf(string cell, ClockForm form)
    {
        if (form == ClockForm.Text)
        {
            return cell.Length <= LongestCell && Clock().Match(cell) is { Success: true } found ? found.Groups["clock"].Value
                : IsDottedClock(cell) ? cell.Replace('.', ':')
                : null;
        }

        var number = NumberOf(cell);
        var seconds = Math.Round(
            form switch
            {
                ClockForm.Hours => number * TimeSpan.SecondsPerHour,
                ClockForm.ShareOfDay => number * TimeSpan.SecondsPerDay,
                ClockForm.Dotted => SecondsOf(Math.Round(number * 10_000)),
                ClockForm.HourMinute => SecondsOf(number * 100),
                _ => SecondsOf(number),
            }
        );
        return seconds is >= 0 and <= TimeSpan.SecondsPerDay
            ? FormattableString.Invariant($"{(int)seconds / 3600:00}:{(int)seconds / 60 % 60:00}:{seconds % 60:00}")
            : null;
    }

    private static double SecondsOf(double digits) =>
        (Math.Floor(digits / 10_000), Math.Floor(digits / 100) % 100, digits % 100) is (var hour, < 60 and var minute, < 60 and var second)
            ? (hour * 3600) + (minute * 60) + second
            : double.NaN;

    private static bool IsDigits(string cell) => cell.Length > 0 && !cell.AsSpan().ContainsAnyExceptInRange('0', '9');

    private static double NumberOf(string cell) =>
        double.TryParse(cell.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    // Spreadsheets and databases put their first day before a time of day.
    [GeneratedRegex(
        @"^((1899-12-3[01]|1900-01-01|30[./]12[./]1899|12/30/1899)[ T])?"
            + @"(?<clock>[0-9]{1,2}((:[0-9]{2}){1,2}([.,][0-9]+)?( ?[AP]M)?| ?[AP]M)"
            + @"(Z| ?[-+\u2013] ?[0-9]{1,2}(:?[0-9]{2}){0,2})?( [A-Z]{2,5})?)$",
        Options,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Clock();

    [GeneratedRegex(
        @"^(?<day>(\p{L}+[.,]? )?\w+[-./ ]+\w+[-./, ]+[0-9]+\.?)([ T](0?0:00(:00(\.0+)?)?|12:00(:00)? AM))?$",
        Options,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Day();
}
