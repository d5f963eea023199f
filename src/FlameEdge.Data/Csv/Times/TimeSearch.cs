namespace FlameEdge.Data.Csv.Times;

/// <summary>Examines the columns of one table for dates and times of day.</summary>
internal sealed class TimeSearch
{
    /// <summary>The number of first rows whose texts are examined.</summary>
    public const int RowsLookedAt = 200;

    // A number is a part of the time only under one of these names. 'hours' and 'cycle time' are measurements.
    private static readonly string[] s_years = ["year", "yr", "yyyy", "yy", "jahr"];
    private static readonly string[] s_months = ["month", "mon", "mo", "mm", "monat"];
    private static readonly string[] s_days = ["day", "dy", "dd", "tag"];
    private static readonly string[] s_minutes = ["minute", "mn", "mi"];
    private static readonly string[] s_seconds = ["second", "sec", "sekunde"];
    private static readonly string[] s_clocks = ["time", "timeofday", "hhmm", "hhmmss", "hrmn", "zeit", "uhrzeit"];

    private readonly CsvTable _table;
    private readonly List<IReadOnlyList<string>> _start;

    /// <param name="table">The file or a sample of it, with all columns as numbers.</param>
    /// <param name="used">Columns that have another meaning.</param>
    public TimeSearch(CsvTable table, IEnumerable<string> used)
    {
        _table = table;
        _start = [.. table.CellsOf(Enumerable.Range(0, Math.Min(table.Count, RowsLookedAt))).Select(static row => row.Cells)];
        Columns = [.. table.Columns.Except([string.Empty, .. used.Select(table.NameLike)]).Select(table.Numbers).OfType<NumberColumn>()];
        Dates = [.. Columns.Where(HasDates)];
    }

    /// <summary>The columns that are examined, in the file's order.</summary>
    public IReadOnlyList<NumberColumn> Columns { get; }

    /// <summary>The columns with dates, which may have a time of day.</summary>
    public IReadOnlyList<NumberColumn> Dates { get; }

    /// <summary>The columns that give the most exact time; null if there are none.</summary>
    /// <remarks>Other dates may be the day on which a machine was built, the time of the export, or a meter that looks like one.</remarks>
    public NumberColumn[]? Best() =>
        Dates
            .Select(date => (NumberColumn[])[date, .. HasHours(date) ? [] : ClockFor([date])])
            .Append(Parts())
            .Where(static time => time.Length > 0)
            .OrderByDescending(static time => time.Length > 1 || !time[0].IsNumeric || ColumnUse.HasTimeName(time[0]))
            .ThenByDescending(time => time.Any(column => CellsOf(column).Distinct(StringComparer.Ordinal).Skip(1).Any()))
            .ThenByDescending(time => time is [var only] ? HasHours(only) : time.Length > 3 || Dates.Contains(time[0]))
            .FirstOrDefault()
        ?? ((Columns.FirstOrDefault(HasClock) ?? Columns.FirstOrDefault(CountsSeconds)) is { } alone ? [alone] : null);

    /// <summary>True if a column has the name of a time since some start.</summary>
    public static bool MayCountSeconds(NumberColumn column) => ColumnUse.HasTimeName(column) || column.Name is "t" or "seconds";

    private static bool CountsSeconds(NumberColumn column) => MayCountSeconds(column) && ColumnUse.WhyNot(column) == ColumnUse.RowNumber;

    private static bool HasStamps(NumberColumn column)
    {
        if (!ColumnUse.HasTimeName(column) && TimeNumbers.AreTooSmall(column.Values))
        {
            return false;
        }

        var values = column.Values.ToArray();
        if (TimeNumbers.OfStamps(values) is not { } times)
        {
            // A counter can look like the day numbers of a spreadsheet, so such a column must also have a name like "time".
            return ColumnUse.HasTimeName(column) && TimeNumbers.Of(values) != values;
        }

        var (rises, falls) = Stretches.StepsOf(times, ChosenRows.All(times.Length));
        return ColumnUse.HasTimeName(column) || (rises + falls > 0 && Math.Min(rises, falls) * 10L <= rises + falls);
    }

    private static IEnumerable<double> NumbersOf(NumberColumn column) => column.Values.ToArray().Where(double.IsFinite);

    private static bool IsWhole(NumberColumn column, int most) =>
        column.IsNumeric && NumbersOf(column).All(value => double.IsInteger(value) && value >= 0 && value <= most);

    private IEnumerable<string> CellsOf(NumberColumn column) =>
        _start.Select(row => row[column.Index]).Where(static cell => cell.Length > 0);

    private bool AreMost(NumberColumn column, Func<string, bool> fits) => CellsOf(column).Count(fits) * 2 > CellsOf(column).Count();

    private bool HasClock(NumberColumn column) => !column.IsNumeric && AreMost(column, JoinedTime.IsClock);

    private bool HasDates(NumberColumn column) =>
        column.IsNumeric
            ? ColumnUse.WhyNot(column) == ColumnUse.TimeStamp || HasStamps(column)
            : !HasClock(column) && AreMost(column, static cell => cell.Any(char.IsAsciiDigit) && TimeStamps.IsTime(cell));

    private bool HasHours(NumberColumn date) => !CellsOf(date).All(static cell => JoinedTime.DayOf(cell) is not null);

    private NumberColumn? Named(string[] names, int most) =>
        Columns.FirstOrDefault(column => JoinedTime.IsNamed(column.Name, names) && IsWhole(column, most));

    private NumberColumn[] Parts() =>
        Named(s_years, 9999) is { } year && Named(s_months, 12) is { } month && Named(s_days, 31) is { } day
            ? [year, month, day, .. ClockFor([year, month, day])]
            : [];

    private NumberColumn[] ClockFor(NumberColumn[] date)
    {
        if (Columns.Where(HasClock).OrderByDescending(ColumnUse.HasTimeName).FirstOrDefault() is { } clock)
        {
            return [clock];
        }

        // In a file with a row a day, an hour is a measurement, such as the hour of the peak. A sample may have one row of each day.
        if (!_table.IsSample && _start.DistinctBy(row => string.Join(' ', date.Select(part => row[part.Index]))).Count() == _start.Count)
        {
            return [];
        }

        if (Named(JoinedTime.HourNames, 24) is { } hour)
        {
            NumberColumn?[] parts = [hour, Named(s_minutes, 59), Named(s_seconds, 59)];
            return [.. parts.TakeWhile(static part => part is not null).OfType<NumberColumn>()];
        }

        return
        [
            .. Columns
                .Where(column => !date.Contains(column) && JoinedTime.IsNamed(column.Name, [.. s_clocks, .. JoinedTime.HourNames]))
                .Where(column => column.IsNumeric ? JoinedTime.AreClock(NumbersOf(column)) : AreMost(column, JoinedTime.IsDottedClock))
                .Take(1),
        ];
    }
}
