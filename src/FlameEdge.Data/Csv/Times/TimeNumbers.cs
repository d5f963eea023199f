namespace FlameEdge.Data.Csv.Times;

/// <summary>
/// Reads times that are written as one number. The majority of a column's cells decides the format, so a wrong cell does not affect the
/// others.
/// </summary>
internal static class TimeNumbers
{
    // Seconds since 1970 of the years 2000 to 2100, and days of a spreadsheet from 1970 to 2100.
    private const double FirstSecond = 946_684_800,
        LastSecond = 4_102_444_800,
        FirstDay = 25_569,
        LastDay = 73_050;

    // A spreadsheet writes a day of its first year for a missing date.
    private const double LastWrongDay = 366;

    // A day number with five decimals moves in steps of 0.864 s.
    private const double LeastStep = 0.8;

    private static readonly double[] s_units = [1, 1e3, 1e6, 1e9];

    // The factors that extend yyyyMMdd, yyyyMMddHH, yyyyMMddHHmm and yyyyMMddHHmmss to the longest form.
    private static readonly double[] s_lacking = [1e6, 1e4, 1e2, 1];

    /// <summary>Converts each number to seconds. Numbers of no known format are taken as seconds.</summary>
    public static double[] Of(double[] values) => OfStamps(values) ?? OfRoundedDays(values);

    /// <summary>The seconds of dates such as 2026020213, and of times since 1970; null for other numbers.</summary>
    public static double[]? OfStamps(double[] values) => OfDates(values) ?? OfEpoch(values);

    /// <summary>True if <see cref="OfStamps"/> cannot read a column, because over a fifth of it is below the first date.</summary>
    public static bool AreTooSmall(NumberValues values)
    {
        var small = 0L;
        for (var row = 0; row < values.Count && small * 5 <= values.Count; row++)
        {
            small += values[row] < 19_000_101 ? 1 : 0;
        }

        return small * 5 > values.Count;
    }

    /// <summary>The clock of numbers that stand for dates; null for other numbers.</summary>
    public static WrittenClock? ClockOf(double[] values) =>
        OfDates(values) is { } dates ? new(dates)
        : OfEpoch(values) is { } seconds ? new(seconds, IsUtc: true) { Offsets = [0] }
        : OfRoundedDays(values) is var days && days != values
            ? new(Array.ConvertAll(days, static time => time - (FirstDay * TimeSpan.SecondsPerDay)))
        : null;

    /// <summary>The seconds by <see cref="Models.Description.DataRules.Former"/>: the first cell decides on the form.</summary>
    public static double[] OfFormer(double[] values)
    {
        var first = Array.Find(values, double.IsFinite);
        if (first is > 19_000_101 and < 21_001_231 && Array.TrueForAll(values, static v => double.IsNaN(v) || !double.IsNaN(OfDate(v))))
        {
            return Array.ConvertAll(values, OfDate);
        }

        return UnitOf(first) is > 1 and var unit ? Array.ConvertAll(values, value => value / unit) : OfDays(values, double.NaN);
    }

    /// <summary>The seconds since 1970 at which a day starts; NaN if there is no such day.</summary>
    public static double OfDay(double year, double month, double day) =>
        year is >= 1 and < 10_000 && month is >= 1 and < 13 && day >= 1 && (int)day <= DateTime.DaysInMonth((int)year, (int)month)
            ? (new DateTime((int)year, (int)month, (int)day, 0, 0, 0, DateTimeKind.Utc) - DateTime.UnixEpoch).TotalSeconds
            : double.NaN;

    /// <summary>True for a spreadsheet's number of a day from 1970 to 2100.</summary>
    public static bool IsDay(double value) => value is >= FirstDay and <= LastDay;

    private static double[]? OfDates(double[] values)
    {
        foreach (var factor in s_lacking)
        {
            if (AreMost(values, value => value == Math.Floor(value) && !double.IsNaN(OfDigits(value * factor))))
            {
                return Array.ConvertAll(values, value => OfDigits(value * factor));
            }
        }

        return null;
    }

    private static double[]? OfEpoch(double[] values)
    {
        if (!AreMost(values, static value => UnitOf(value) > 0))
        {
            return null;
        }

        // A logger may change its unit. A time before 2000 does not reveal its unit, so it gets the first unit found.
        var usual = values.Select(UnitOf).First(static unit => unit > 0);
        return Array.ConvertAll(values, value => value / (UnitOf(value) is > 0 and var unit ? unit : usual));
    }

    private static double OfDate(double value) => OfDay(value / 10_000, value / 100 % 100, value % 100);

    private static double OfDigits(double value)
    {
        if (value is not (>= 19_000_101e6 and < 21_010_101e6))
        {
            return double.NaN;
        }

        var (date, time) = Math.DivRem((long)value, 1_000_000);
        var hour = time / 10_000;
        var minute = time / 100 % 100;
        var second = time % 100;
        return time <= 240_000 && minute < 60 && second < 60 ? OfDate(date) + (hour * 3600) + (minute * 60) + second : double.NaN;
    }

    // Spreadsheet days have the time of day as a fraction. A counter of seconds has no fraction.
    private static double[] OfDays(double[] values, double lastWrong)
    {
        var isDays =
            Array.TrueForAll(values, value => double.IsNaN(value) || IsDay(value) || value <= lastWrong)
            && AreMost(values, IsDay)
            && Array.Exists(values, static value => IsDay(value) && value != Math.Floor(value));
        return isDays ? Array.ConvertAll(values, static value => Math.Round(value * TimeSpan.SecondsPerDay, 3)) : values;
    }

    // With five or six decimals, 06:00 may be 05:59:59.97. Only rows that are less than a second apart keep their fractions.
    private static double[] OfRoundedDays(double[] values)
    {
        var seconds = OfDays(values, LastWrongDay);
        return
            seconds == values || seconds.Zip(seconds.Skip(1)).Any(static pair => Math.Abs(pair.Second - pair.First) is > 0 and < LeastStep)
            ? seconds
            : Array.ConvertAll(seconds, Math.Round);
    }

    // Returns the units per second of a time since 1970, or 0 if the number is not such a time.
    private static double UnitOf(double value)
    {
        foreach (var unit in s_units)
        {
            if (value >= FirstSecond * unit && value <= LastSecond * unit)
            {
                return unit;
            }
        }

        return 0;
    }

    // True if four of five cells fit. Seconds since 1970 can look like dates, but in far fewer cells.
    private static bool AreMost(double[] values, Func<double, bool> fits)
    {
        var filled = 0L;
        var others = 0L;
        foreach (var value in values)
        {
            filled += double.IsNaN(value) ? 0 : 1;
            if (!double.IsNaN(value) && !fits(value) && ++others * 5 > values.Length)
            {
                return false;
            }
        }

        return filled > 0 && others * 5 <= filled;
    }
}
