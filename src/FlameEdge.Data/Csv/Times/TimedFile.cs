using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Times;

/// <summary>A file in the order of its times, as 'ahead' and 'lags' need it.</summary>
/// <param name="Ordered">
/// The table with each series sorted by time and without repeated rows; null if the file already has this form.
/// </param>
/// <param name="Line">The time line of the ordered rows.</param>
internal sealed record TimedFile(CsvTable? Ordered, TimeLine Line)
{
    /// <summary>The advice for a file in which many rows have no partner.</summary>
    public const string HoldAdvice = "If the file has a row only when the value changes, add 'hold' to the dataset, such as hold: 12h";

    /// <summary>The approximate memory in bytes.</summary>
    public long Bytes => (Ordered?.Bytes ?? 0) + Line.Bytes;

    /// <summary>Sorts a training file by time, and builds its time line.</summary>
    /// <param name="source">Names times and labels.</param>
    /// <param name="table">One of its files.</param>
    /// <param name="partColumn">The column that names the device; null if the file has one device.</param>
    /// <exception cref="DatasetException">A column is missing or holds no times, or the file mixes several series.</exception>
    public static TimedFile Of(SourceSpec source, CsvTable table, string? partColumn)
    {
        var stamps = TimeStamps.Of(table, source.Time);
        string[] parts = partColumn is not null && table.Texts(partColumn) is not null ? [partColumn] : [];
        string[] labels = [.. source.Numbers.Select(static label => label.Column)];
        var rows = RowsOf(table, stamps, source.Time, labels, [.. parts, .. source.Rows.Where.Keys]);
        var series = rows.SeriesBy(parts.Select(table.Texts).OfType<TextColumn>());
        if (!table.Rules.SortsByTime)
        {
            return new(null, LineOf(rows, series, [.. series.SelectMany(one => Stretches.Runs(rows.Times, one))], source.Hold));
        }

        var chosen = ChooseSeries(source, rows, series);
        var (line, moved) = Order(rows, source.Time, series, source.Hold, isPredicted: false);
        line = line with
        {
            Series = [.. parts.Union(chosen, StringComparer.Ordinal)],
            Chosen = chosen,
            Clock = source.Calendar.Count > 0 ? ClockOf(table, source.Time, stamps) : null,
            Notes = [.. Guesses(table, stamps), .. line.Notes],
            DependsOnRules = stamps.DependsOnRules || chosen.Count > 0 || !series.TrueForAll(rows.AreRising),
        };
        if (moved.Count + line.Twins.Count == 0)
        {
            return new(null, line);
        }

        var places = Enumerable.Range(0, table.Count).Where(row => !line.Twins.ContainsKey(row));
        int[] order = [.. places.Select(row => moved.GetValueOrDefault(row, row))];
        if (moved.Count > 0 && line.LineOfStepBack is { } back)
        {
            DataText note = $"{table.Name:shown}:{back}: time steps back; the rows are put in the order of their times.";
            line = line with { Notes = [note, .. line.Notes] };
        }

        return new(table.Reordered(order), line.Reordered(order));
    }

    /// <summary>Builds the time line of a file for prediction. Its rows keep their order.</summary>
    /// <param name="description">The data that the model has learned from.</param>
    /// <param name="time">The columns with the time of each row.</param>
    /// <param name="others">The file's rows that are not predicted.</param>
    /// <param name="stamps">The times; null to read them.</param>
    /// <exception cref="DatasetException">The columns hold no times, or the file mixes several series.</exception>
    public static TimeLine Of(
        DataDescription description,
        IReadOnlyList<string> time,
        CsvTable table,
        OtherSeries others,
        TimeStamps? stamps = null
    )
    {
        var parts = description.Series ?? [];
        string[] labels = [.. (description.Measured ?? []).Select(static label => label.Column)];
        stamps ??= TimeStamps.Of(table, time, LearnedOrderOf(description));
        var rows = RowsOf(table, stamps, time, labels, parts);
        TimeSpan? hold = description.Hold is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
        var series = rows.SeriesBy(parts.Select(table.Texts).OfType<TextColumn>());
        series.RemoveAll(one => one is [var row, ..] && others.Contains(row));
        var line = Order(rows, time, series, hold, isPredicted: true).Line;
        if (description.Features.Any(static feature => feature.IsCalendar))
        {
            var clock = WrittenClock.For(description, table, time, stamps);
            line = line with { Clock = clock, Notes = [.. clock.Differences(description, table), .. line.Notes] };
        }

        return line with
        {
            Notes = [.. Guesses(table, stamps), .. line.Notes],
        };
    }

    /// <summary>The order of day and month that a model has learned. The rows of a single day do not show it.</summary>
    public static DateOrder? LearnedOrderOf(DataDescription description) =>
        Enum.TryParse<DateOrder>(description.Features.FirstOrDefault(static one => one.IsCalendar)?.DateOrder, out var order)
            ? order
            : null;

    private static WrittenClock ClockOf(CsvTable table, IReadOnlyList<string> time, TimeStamps stamps) =>
        WrittenClock.Of(table, time, stamps) ?? throw WrittenClock.Lack(table, time);

    private static IEnumerable<DataText> Guesses(CsvTable table, TimeStamps stamps)
    {
        if (stamps.Guess is { } guess)
        {
            yield return $"{table.Name:shown}: {guess}. If that is wrong, write dates like 2025-01-31.";
        }
    }

    private static TimedRows RowsOf(
        CsvTable table,
        TimeStamps stamps,
        IReadOnlyList<string> time,
        string[] labels,
        IReadOnlyList<string> parts
    )
    {
        var values = labels.Select(table.Numbers).OfType<NumberColumn>().Select(static column => column.Values);
        return new(table, stamps.Seconds, [.. values], [.. time, .. labels, .. parts]);
    }

    // Rows that fail a condition which chooses no series are kept, because their values were known when the later rows were measured.
    private static List<string> ChooseSeries(SourceSpec source, TimedRows rows, List<int[]> series)
    {
        List<string> chosen = [];
        foreach (var (name, text) in source.Rows.Where.OrderBy(static pair => pair.Key, StringComparer.Ordinal))
        {
            var column = rows.Table.Texts(name) ?? throw CsvFaults.NoColumn(rows.Table, name);
            if (!series.Exists(one => SeriesColumn.IsChosenBy(rows, one, column, text)))
            {
                continue;
            }

            chosen.Add(name);
            var matching = column.Matching(text);
            for (var at = 0; at < series.Count; at++)
            {
                series[at] = Array.FindAll(series[at], row => matching[column.Code(row)]);
            }
        }

        return chosen;
    }

    private static (TimeLine Line, Dictionary<int, int> Moved) Order(
        TimedRows rows,
        IReadOnlyList<string> time,
        List<int[]> series,
        TimeSpan? hold,
        bool isPredicted
    )
    {
        var order = new TimeOrder(rows, holds: hold is not null, isPredicted);
        if (Array.FindIndex(rows.Times, double.IsNaN) is >= 0 and var odd)
        {
            var count = rows.Times.Count(double.IsNaN);
            DataText lost = $"{count} of {rows.Times.Length} rows have none, and are not used for 'ahead' and 'lags'";
            order.Notes.Add($"{rows.Place(odd):shown}: {TimeStamps.Fault(rows.Table, time, odd)}; {lost}.");
        }

        order.Add(series);
        var line = LineOf(rows, series, order.All, hold) with
        {
            Doubled = order.Doubled,
            Twins = order.Twins,
            MixedBy = order.MixedBy,
            Notes = order.Notes,
        };
        line.Passed.UnionWith(order.Passed);
        return (line, order.Moved);
    }

    private static TimeLine LineOf(TimedRows rows, List<int[]> series, List<int[]> stretches, TimeSpan? hold)
    {
        var steps = Stretches.SortedSteps(rows.Times, stretches);
        var stepsBack = series.Where(one => !rows.AreRising(one)).SelectMany(one => Stretches.Runs(rows.Times, one).Skip(1).Take(1));
        return new(rows.Table.Path, rows.Times, stretches)
        {
            Tolerance = steps.Count == 0 ? 0 : steps[steps.Count / 2] / 2,
            Hold = hold,
            Passed = hold is null ? [] : [.. Enumerable.Range(0, rows.Times.Length).Where(row => !rows.HasValues(row))],
            LineOfStepBack = stepsBack.Min(run => (int?)rows.Table.LineOf(run[0])),
        };
    }
}
