using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Times;

/// <summary>The times at which the rows of a file were measured, in seconds from a common origin.</summary>
/// <param name="Seconds">The time of each row, NaN if it has none.</param>
/// <param name="DependsOnRules">True if <see cref="DataRules.Former"/> may give other times.</param>
internal sealed record TimeStamps(double[] Seconds, bool DependsOnRules)
{
    private const DateTimeStyles Styles = DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces;

    // A longer step is a wrong time, and is no evidence for the order of day and month.
    private const double LongestStep = 400.0 * TimeSpan.SecondsPerDay;

    private static readonly string[] s_days =
    [
        .. from date in (string[])["d.M.yyyy", "d/M/yyyy", "d-M-yyyy", "d.M.yy", "d/M/yy"]
        from time in (string[])["", " H:m", " H:m:s", " H:m:s.FFFFFFF", " h:m tt", " h:m:s tt"]
        select date + time,
    ];

    /// <summary>The order of day, month and year with which text dates were read.</summary>
    public DateOrder Order { get; init; }

    /// <summary>True if the texts are ranges, of which the start counts.</summary>
    public bool AreRanges { get; init; }

    /// <summary>How the last of several columns writes the time of day; null to join their cells with blanks.</summary>
    public ClockForm? Clock { get; init; }

    /// <summary>How a date was read, if all rows also allow another order of day and month; otherwise null.</summary>
    public string? Guess { get; init; }

    /// <summary>True if each row has a time both with its day first and with its month first.</summary>
    public bool HasBothOrders { get; init; }

    /// <summary>True if all texts have the form of <see cref="IsoTime"/>, which has no offset.</summary>
    public bool AreIso { get; init; }

    /// <summary>Reads the times. The tables of one file share those of its texts, so the caller must not change them.</summary>
    /// <param name="table">The file; its columns were kept as numbers and as texts.</param>
    /// <param name="columns">
    /// One column with time stamps; or a date and a time of day; or year, month and so on, down to the second.
    /// </param>
    /// <param name="usual">The order of day and month to take if no other fits better; null if none is known.</param>
    /// <exception cref="DatasetException">A column is missing or holds no times.</exception>
    public static TimeStamps Of(CsvTable table, IReadOnlyList<string> columns, DateOrder? usual = null)
    {
        foreach (var column in columns.Where(column => !table.Has(column)))
        {
            throw CsvFaults.NoColumn(table, column);
        }

        NumberColumn[] numbers = [.. columns.Select(table.Numbers).OfType<NumberColumn>()];
        return AreTexts(table, columns)
                ? table.Stamps.GetOrAdd($"{usual} {string.Join('\n', columns)}", _ => OfTexts(table, columns, usual))
            : numbers is [var only] ? OfNumbers(table, only)
            : new([.. Enumerable.Range(0, table.Count).Select(row => OfParts(numbers, row))], DependsOnRules: false);
    }

    /// <summary>False if the time is one number, or if it is year, month and so on as numbers.</summary>
    public static bool AreTexts(CsvTable table, IReadOnlyList<string> columns)
    {
        // 20260302 is a whole date, and 1330 is a whole time of day. Only its name tells 46083 from a count of seconds.
        return !columns.All(column => table.Numbers(column) is { IsNumeric: true })
            || (columns is [var only] && table.Rules.ReadsAllTimeForms && JoinedTime.IsNamed(only, ["date", "datum"]) && AreWholeDays(only))
            || (columns.Count > 1 && AreMostAbove(columns[0], 9999))
            || (columns.Count == 4 && AreMostAbove(columns[^1], 24));

        bool AreWholeDays(string column) =>
            table
                .Numbers(column)
                ?.Values.ToArray()
                .Where(double.IsFinite)
                .All(static day => double.IsInteger(day) && TimeNumbers.IsDay(day)) == true;

        bool AreMostAbove(string column, double limit) =>
            table.Numbers(column) is { } numbers && numbers.Values.ToArray().Count(value => value > limit) * 2L > numbers.Numbers;
    }

    /// <summary>
    /// Reads the times of further rows of the same file with the same date order. A few rows alone might fit another order of day and
    /// month.
    /// </summary>
    public double[] OfMore(CsvTable table, IReadOnlyList<string> columns)
    {
        TextColumn[] texts = [.. columns.Select(table.Texts).OfType<TextColumn>()];
        return [.. Enumerable.Range(0, table.Count).Select(row => SecondsOf(TextOf(texts, row, Clock), Order))];
    }

    /// <summary>Converts a text of this file to seconds, using the given date order. Returns NaN if the text is not a time.</summary>
    public double SecondsOf(string text, DateOrder order)
    {
        var (plain, more) = TimeTexts.Plain(text, AreRanges);
        return more
            + order switch
            {
                DateOrder.MonthFirst => MonthFirst(plain),
                DateOrder.YearFirst => MonthFirst(TimeTexts.WithYearFirst(plain)),
                _ => DayFirst(plain) is not double.NaN and var day ? day : MonthFirst(TimeTexts.WithDayFirst(plain) ?? plain),
            };
    }

    /// <summary>The seconds by which a text of this file is ahead of UTC; 0 if it names no offset or zone.</summary>
    public double OffsetOf(string text)
    {
        if (IsoTime.Of(text) is not null)
        {
            return 0;
        }

        var (plain, _, zone) = TimeTexts.Parts(text, AreRanges);
        var ordered = Order switch
        {
            DateOrder.MonthFirst => plain,
            DateOrder.YearFirst => TimeTexts.WithYearFirst(plain),
            _ => TimeTexts.WithDayFirst(plain),
        };
        return zone + (DateTimeOffset.TryParse(ordered, CultureInfo.InvariantCulture, Styles, out var time) ? time.Offset.TotalSeconds : 0);
    }

    /// <summary>True for a text that can be read as a time.</summary>
    public static bool IsTime(string text) =>
        TimeTexts.Plain(text, isRange: false).Text is var plain
        && !(double.IsNaN(MonthFirst(plain)) && double.IsNaN(DayFirst(plain)) && double.IsNaN(MonthFirst(TimeTexts.WithDayFirst(plain))));

    /// <summary>Names the cell of a row that has no time.</summary>
    public static DataText Fault(CsvTable table, IReadOnlyList<string> columns, int row)
    {
        var name = string.Join("' and '", columns);
        return TextOf([.. columns.Select(table.Texts).OfType<TextColumn>()], row).Trim() is { Length: > 0 } text
            ? (DataText)$"column '{name:shown}' holds \"{PlainText.Short(text)}\", which is not a time"
            : $"column '{name:shown}' holds no time";
    }

    /// <summary>A row's cells in the columns of its time, as one text.</summary>
    /// <param name="clock">The form of the time of day; null for the cells as they are, with blanks between them.</param>
    public static string TextOf(TextColumn[] texts, int row, ClockForm? clock = null)
    {
        if (texts is [var only])
        {
            var cell = only.Distinct[only.Code(row)];
            return clock is not null && cell.Length == "46083".Length ? JoinedTime.DayOf(cell) ?? cell : cell;
        }

        var cells = Array.ConvertAll(texts, column => column.Distinct[column.Code(row)]);
        return clock is { } form ? JoinedTime.Of(cells, form) : string.Join(' ', cells);
    }

    private static TimeStamps OfNumbers(CsvTable table, NumberColumn column)
    {
        var values = column.Values.ToArray();
        var former = TimeNumbers.OfFormer(values);
        var seconds = table.Rules.ReadsAllTimeForms ? TimeNumbers.Of(values) : former;
        return new(seconds, !seconds.AsSpan().SequenceEqual(former));
    }

    private static double OfParts(NumberColumn[] parts, int row)
    {
        double Part(int at, double missing) => at < parts.Length ? parts[at].Values[row] : missing;
        var day = TimeNumbers.OfDay(JoinedTime.YearOf(Part(0, 0)), Part(1, 1), Part(2, 1));
        return day + (Part(3, 0) * 3600) + (Part(4, 0) * 60) + Part(5, 0);
    }

    private static TimeStamps OfTexts(CsvTable table, IReadOnlyList<string> columns, DateOrder? usual)
    {
        // The method Of has checked that the table has these columns.
        TextColumn[] texts = [.. columns.Select(column => table.Texts(column)!)];
        ClockForm? clock = table.Rules.ReadsAllTimeForms ? JoinedTime.FormOf(texts) : null;
        var isRange = TimeTexts.AreRanges(Enumerable.Range(0, table.Count).Select(row => TextOf(texts, row, clock)).Distinct());
        var monthFirst = new double[table.Count];
        var isRewritten = false;
        List<int> others = [];
        for (var row = 0; row < table.Count; row++)
        {
            var text = TextOf(texts, row, clock);
            if (IsoTime.Of(text) is { } usualForm)
            {
                monthFirst[row] = SecondsOf(usualForm);
                isRewritten = isRewritten || (texts.Length > 1 && text != TextOf(texts, row));
            }
            else
            {
                others.Add(row);
            }
        }

        if (others.Count == 0)
        {
            RequireWholeDays(table, monthFirst);
            return new(monthFirst, isRewritten) { Clock = clock, AreIso = true };
        }

        var known = new Dictionary<string, (double Month, double Day, double Year)>(StringComparer.Ordinal);
        double[] dayFirst = [.. Enumerable.Repeat(double.NaN, table.Count)];
        double[] yearFirst = [.. dayFirst];
        foreach (var row in others)
        {
            var text = TextOf(texts, row, clock);
            if (!known.TryGetValue(text, out var times))
            {
                var (plain, more) = table.Rules.ReadsAllTimeForms ? TimeTexts.Plain(text, isRange) : (TimeTexts.Former(text), 0);
                var day = DayFirst(plain);
                if (double.IsNaN(day) && table.Rules.ReadsAllTimeForms && !StartsWithYear(plain))
                {
                    day = MonthFirst(TimeTexts.WithDayFirst(plain));
                    isRewritten |= !double.IsNaN(day);
                }

                isRewritten |= plain != TextOf(texts, row);
                known.Add(text, times = (MonthFirst(plain) + more, day + more, MonthFirst(TimeTexts.WithYearFirst(plain)) + more));
            }

            (monthFirst[row], dayFirst[row], yearFirst[row]) = times;
        }

        return InBestOrder(
            table,
            columns,
            usual,
            [monthFirst, dayFirst, yearFirst],
            new(monthFirst, isRewritten) { AreRanges = isRange, Clock = clock }
        );
    }

    private static TimeStamps InBestOrder(CsvTable table, IReadOnlyList<string> columns, DateOrder? usual, double[][] all, TimeStamps form)
    {
        TextColumn[] texts = [.. columns.Select(table.Texts).OfType<TextColumn>()];
        var (monthFirst, dayFirst, yearFirst) = (all[0], all[1], all[2]);

        // The order in 3/4/2025 is chosen for the whole column. The best order makes all cells valid, then keeps one direction, then has
        // the smallest steps.
        var former = FormerFit(dayFirst).CompareTo(FormerFit(monthFirst)) < 0 ? dayFirst : monthFirst;
        var best = table.Rules.ReadsAllTimeForms ? all.MinBy(Fit) ?? former : former;
        var asUsual = usual switch
        {
            DateOrder.MonthFirst => monthFirst,
            DateOrder.DayFirst => dayFirst,
            DateOrder.YearFirst => yearFirst,
            _ => null,
        };
        best = asUsual is not null && Fit(asUsual).CompareTo(Fit(best)) <= 0 ? asUsual : best;
        RequireWholeDays(table, best);
        if (best.Count(double.IsNaN) * 2L <= best.Length)
        {
            var order =
                best == monthFirst ? DateOrder.MonthFirst
                : best == dayFirst ? DateOrder.DayFirst
                : DateOrder.YearFirst;
            var guess = GuessOf(texts, best, dayFirst) ?? GuessOf(texts, best, monthFirst);
            return form with
            {
                Seconds = best,
                DependsOnRules = form.DependsOnRules || best != former,
                Order = order,
                Guess = guess,
                HasBothOrders = Array.TrueForAll(monthFirst, double.IsFinite) && Array.TrueForAll(dayFirst, double.IsFinite),
            };
        }

        var odd = Array.FindIndex(best, double.IsNaN);
        throw SourceFile.Fault(
            table.Place(odd),
            $"{Fault(table, columns, odd)}; write times like 2025-01-31 14:05, or name other columns under 'time'"
        );
    }

    private static void RequireWholeDays(CsvTable table, double[] times)
    {
        if (table.Rules.ReadsAllTimeForms && FirstAfternoon(times) is >= 0 and var afternoon)
        {
            throw SourceFile.Fault(
                table.Place(afternoon),
                "the hours run from 1 to 12 and start again on the same day; export the times with AM and PM, or with hours from 0 to 23"
            );
        }
    }

    // The first row at which a clock of twelve hours without AM and PM steps from 12 back to 1; -1 for other clocks.
    private static int FirstAfternoon(double[] times)
    {
        static double HoursOf(double time) => Math.Floor(time / TimeSpan.SecondsPerHour);

        // Recordings of several machines may each last from 1 to 12 on one day.
        var known = times.Where(double.IsFinite).Select(HoursOf);
        var isTwelve =
            known.All(static hours => hours % 24 is >= 1 and <= 12) && known.DefaultIfEmpty().Max() - known.FirstOrDefault() >= 12;
        return Enumerable
            .Range(0, isTwelve ? times.Length : 0)
            .FirstOrDefault(row => row > 0 && HoursOf(times[row]) % 24 == 1 && HoursOf(times[row - 1]) == HoursOf(times[row]) + 11, -1);
    }

    private static string? GuessOf(TextColumn[] texts, double[] best, double[] other)
    {
        var rows = Enumerable.Range(0, best.Length).Where(row => double.IsFinite(best[row]));
        var last = SecondsOf(DateTimeOffset.MaxValue) - 1;
        return
            rows.All(row => double.IsFinite(other[row]))
            && rows.FirstOrDefault(row => other[row] != best[row] && best[row] >= 0 && best[row] < last, -1) is >= 0 and var at
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{TextOf(texts, at)} is read as {DateTimeOffset.UnixEpoch.AddSeconds(best[at]):d MMMM yyyy}"
            )
            : null;
    }

    private static double MonthFirst(string? text) =>
        IsoTime.Of(text) is { } usual ? SecondsOf(usual)
        : DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, Styles, out var time) ? SecondsOf(time)
        : double.NaN;

    // Trying all forms is slow, and none of them starts with a year.
    private static double DayFirst(string text) =>
        !StartsWithYear(text) && DateTimeOffset.TryParseExact(text, s_days, CultureInfo.InvariantCulture, Styles, out var time)
            ? SecondsOf(time)
            : double.NaN;

    private static bool StartsWithYear(string text) => text is [_, _, _, _, '-', _, _, '-', ..];

    private static double SecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).TotalSeconds;

    // Lower is better. Faults are cells that are not times, and steps against the direction of the file.
    private static (int Faults, bool IsFalling, double Way, double Span) Fit(double[] times)
    {
        var missing = 0;
        var rises = 0;
        var falls = 0;
        var way = 0.0;
        var first = double.NaN;
        var last = double.NaN;
        foreach (var time in times)
        {
            if (double.IsNaN(time))
            {
                missing++;
                continue;
            }

            rises += time > last ? 1 : 0;
            falls += time < last ? 1 : 0;
            way += double.IsNaN(last) ? 0 : Math.Min(Math.Abs(time - last), LongestStep);
            first = double.IsNaN(first) ? time : first;
            last = time;
        }

        return (missing + Math.Min(rises, falls), falls > rises, way, Math.Abs(last - first));
    }

    private static (int Faults, double Span) FormerFit(double[] times)
    {
        var faults = 0;
        var first = double.NaN;
        var last = double.NegativeInfinity;
        foreach (var time in times)
        {
            faults += double.IsNaN(time) || time < last ? 1 : 0;
            if (!double.IsNaN(time))
            {
                (first, last) = (double.IsNaN(first) ? time : first, time);
            }
        }

        return (faults, last - first);
    }
}
