using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Reads a long file to predict in parts that hold the partners of their rows. The times of each series must rise.</summary>
internal sealed class TimedParts
{
    // The arrays of such a part stay below the size of large objects.
    private const int CheckedRows = 1 << 13;

    // Two parts have read their times in the same way if they agree on so many rows on each side of their border.
    private const int ComparedRows = 64;

    private readonly CsvTable _outline;
    private readonly CsvColumns _columns;
    private readonly DataDescription _description;
    private readonly IReadOnlyList<string> _time;
    private readonly RisingTimes _rising;
    private DateOrder? _order;
    private string? _guess;

    private TimedParts(CsvTable outline, CsvColumns columns, DataDescription description, DateOrder? order)
    {
        _outline = outline;
        _time = description.Time ?? [];

        // It takes long to find that a text is no number.
        var texts = _time.Select(outline.Numbers).OfType<NumberColumn>().Where(static one => !one.IsNumeric).Select(static one => one.Name);
        _columns = columns with { Numbers = [.. columns.Numbers.Except(texts, StringComparer.Ordinal)] };
        _description = description;
        _rising = new(ReachOf(description));
        _order = order;
    }

    /// <summary>Checks the times of a file. Returns null if only all rows can show which are partners, or what is wrong.</summary>
    /// <param name="columns">The columns of the outline, and the texts of the time.</param>
    public static TimedParts? Of(CsvTable outline, CsvColumns columns, DataDescription description)
    {
        try
        {
            // A later part may be the first to show that the day comes first.
            var order = TimedFile.LearnedOrderOf(description);
            var parts = new TimedParts(outline, columns, description, order);
            return parts.Check() ? parts
                : parts._order != order && new TimedParts(outline, columns, description, parts._order) is var other && other.Check() ? other
                : null;
        }
        catch (DatasetException)
        {
            return null;
        }
    }

    /// <summary>The parts, each with its own rows and its time line. The first line has the notes of the file.</summary>
    /// <param name="batch">A part has a multiple of this number of own rows.</param>
    /// <exception cref="DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<(CsvTable Table, int First, int Count, TimeLine Times)> Read(int batch, OtherSeries others)
    {
        var margin = (int)Math.Min(_outline.Count, Math.Max(_rising.Margin, CheckedRows / 2));
        var rows = (int)Math.Min(_outline.Count, (((2L * margin) / batch) + 1) * batch);
        var tolerance = _rising.Tolerance;
        foreach (var (table, first, count) in _outline.Overlapping(rows, margin, _columns))
        {
            var stamps = TimeStamps.Of(table, _time, _order) with { Guess = _guess };
            yield return (table, first, count, TimedFile.Of(_description, _time, table, others, stamps) with { Tolerance = tolerance });
        }
    }

    private static double ReachOf(DataDescription model)
    {
        var ages = model.Features.Where(static one => one.IsOlder).Select(static one => Math.Abs(one.Offset ?? 0));
        var lastWeek = model.Ahead is { } ahead ? ChangeFeatures.AgeOfLastWeek(TimeSpan.FromSeconds(ahead)).TotalSeconds : 0;
        return ages.Append(model.Ahead ?? 0).Append(lastWeek).Max() + (model.Hold ?? 0);
    }

    private bool Check()
    {
        string[] time = [.. _time.Select(_outline.NameLike)];
        string[] series = [.. (_description.Series ?? []).Where(_outline.Has).Select(_outline.NameLike)];
        var hasCalendar = _description.Features.Any(static one => one.IsCalendar);
        var hasBothOrders = true;
        (double[] Seconds, bool? IsUtc) border = ([], null);
        var start = 0;

        // Only all rows can show whether a sensor that joins in a later part takes turns with the first.
        string[] sensors =
        [
            .. _outline.Columns.Where(name => series.Length == 0 && SeriesTurns.NamesSensors(name) && !IsNumberInput(name)),
        ];
        HashSet<(string Column, string Name)> seen = [];
        var columns = new CsvColumns([.. time.Intersect(_columns.Numbers)], [.. time, .. series, .. sensors], [], FindNumbers: false);
        foreach (var (table, first, count) in _outline.Overlapping(CheckedRows, ComparedRows, columns))
        {
            var stamps = TimeStamps.Of(table, time, _order);
            var isUtc = hasCalendar && WrittenClock.For(_description, table, time, stamps).IsUtc;
            var fits = start == 0 || (stamps.Order == _order && isUtc == border.IsUtc && stamps.Seconds.StartsWith(border.Seconds));
            TextColumn[] names = [.. series.Select(table.Texts).OfType<TextColumn>()];
            var rows = Enumerable.Range(first, count).Select(row => (NameOf(names, row), start + row - first, stamps.Seconds[row]));
            _order = stamps.Order;
            seen.UnionWith(sensors.SelectMany(column => table.Texts(column)?.Distinct ?? [], static (column, name) => (column, name)));
            if (!fits || seen.Count > sensors.Length || !_rising.TryAdd(rows))
            {
                return false;
            }

            hasBothOrders &= stamps.HasBothOrders;
            _guess = hasBothOrders ? _guess ?? stamps.Guess : null;
            border = (stamps.Seconds[Math.Max(0, first + count - ComparedRows)..], isUtc);
            start += count;
        }

        return true;
    }

    // A column such as 'meter' may hold the measured values.
    private bool IsNumberInput(string name) => _columns.Numbers.Contains(name, StringComparer.Ordinal);

    private static string NameOf(TextColumn[] series, int row) =>
        series switch
        {
            [] => string.Empty,
            [var only] => only.Distinct[only.Code(row)],
            _ => CsvColumns.Joined([.. series.Select((column, at) => $"{at} {column.Distinct[column.Code(row)]}")]),
        };
}
