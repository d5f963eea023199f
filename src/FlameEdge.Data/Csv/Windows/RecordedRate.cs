using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The sample rate that the first times of a file show.</summary>
/// <param name="Time">The columns with the times.</param>
internal sealed record RecordedRate(SampleRate Rate, IReadOnlyList<string> Time)
{
    // These rows show which columns hold the time.
    private const int FirstRows = 32;

    // Times that are rounded to seconds may change only once in thousands of rows.
    private const int MaxRows = 1 << 16;

    // So many steps average a jitter of half a step to less than 1 %.
    private const int MaxTicks = 512;

    /// <summary>Reads the start of a file again. Null if it has no times, or if they show no clear rate.</summary>
    /// <param name="rows">The rows in use, in ascending order; null for all.</param>
    /// <param name="series">The column that distinguishes several signals, of which the first is taken; null for one signal.</param>
    public static RecordedRate? Of(CsvTable table, int[]? rows, string? series)
    {
        var cells = table.CellsOf(rows?.Take(MaxRows) ?? Enumerable.Range(0, Math.Min(table.Count, MaxRows)));
        var place = series is null ? -1 : PlaceOf(table, series);
        string? first = null;
        var own = cells.Select(static row => row.Cells).Where(row => place < 0 || row[place] == (first ??= row[place]));
        try
        {
            return Of(table, own);
        }
        catch (DatasetException)
        {
            return null; // Windows need no times, so a column that only looks like a time is no fault.
        }
    }

    /// <summary>Refuses a file whose times show another rate than the model has learned.</summary>
    /// <exception cref="DatasetException">They do.</exception>
    public static void Require(CsvTable table, string? series, DescribedWindow window)
    {
        if (SampleRate.Of(window).Count > 0 && Of(table, rows: null, series) is { } own && own.Rate.Against(window) is { } learned)
        {
            var unit = own.Rate.HasUnit ? string.Empty : " if they count seconds";
            throw SourceFile.Fault(
                table.Path,
                $"the times in '{string.Join("' and '", own.Time):shown}' show {own.Rate.Text:shown} samples a second{unit:shown}, "
                    + $"but the model has learned from {learned:shown}; record at that rate, or learn the model again with such a file. "
                    + $"If only the times are wrong, remove them"
            );
        }
    }

    private static RecordedRate? Of(CsvTable table, IEnumerable<IReadOnlyList<string>> rows)
    {
        using var reader = rows.GetEnumerator();
        List<(int Line, string[] Cells)> start = [];
        while (start.Count < FirstRows && reader.MoveNext())
        {
            start.Add((start.Count + 1, [.. reader.Current]));
        }

        if (
            start.Count == 0
            || TimeOf(CsvTable.Of(table.Path, table.Columns, start, new([], [], [], FindNumbers: true), new())) is not { } time
        )
        {
            return null;
        }

        // A tick is a row with another time than the row before it. Its line counts the rows of the signal.
        int[] places = [.. time.Select(column => PlaceOf(table, column))];
        List<(int Line, string[] Cells)> ticks = [];
        for (var row = 0; ticks.Count <= MaxTicks && (row < start.Count || reader.MoveNext()); row++)
        {
            var all = row < start.Count ? start[row].Cells : reader.Current;
            var cells = Array.ConvertAll(places, place => all[place]);
            if (
                Array.Exists(cells, static cell => cell.Length > 0)
                && (ticks.Count == 0 || !cells.SequenceEqual(ticks[^1].Cells, StringComparer.Ordinal))
            )
            {
                ticks.Add((row + 1, cells));
            }
        }

        return OfTicks(CsvTable.Of(table.Path, time, ticks, new(time, time, [], FindNumbers: false), new()), time);
    }

    private static RecordedRate? OfTicks(CsvTable ticks, IReadOnlyList<string> time)
    {
        var stamps = TimeStamps.Of(ticks, time);
        var hasUnit = TimeStamps.AreTexts(ticks, time) || WrittenClock.Of(ticks, time, stamps) is not null;
        var known = stamps.Seconds.Select((seconds, tick) => (Row: ticks.LineOf(tick), Seconds: seconds));
        return TickRate.Of([.. known.Where(static tick => double.IsFinite(tick.Seconds))]) is { } rate
            ? new(rate with { HasUnit = hasUnit }, time)
            : null;
    }

    // The search takes a number only if all its steps are equal, which rounding and jitter prevent.
    private static IReadOnlyList<string>? TimeOf(CsvTable start) =>
        TimeColumns.Find(start, used: [])?.Names
        ?? start
            .Columns.Select(start.Numbers)
            .OfType<NumberColumn>()
            .Where(static column => column.IsNumeric && TimeSearch.MayCountSeconds(column))
            .Select(static column => (IReadOnlyList<string>)[column.Name])
            .FirstOrDefault();

    private static int PlaceOf(CsvTable table, string column) => table.Columns.ToList().IndexOf(table.NameLike(column));
}
