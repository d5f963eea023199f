using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Finds the column that names the machine of each row: by its name, or because it gives each machine its own times.</summary>
internal sealed class DeviceColumn
{
    // A column with more texts names devices only if --device chooses it.
    private const int MaxDevices = 256;

    // Enough rows to see each of that many devices several times.
    private const int RowsLookedAt = 2048;
    private const int MaxColumns = 32;

    // The rows that still share a time, as at the end of summer time, may be a tenth of those that a column tells apart.
    private const int Tenth = 10;

    private static readonly HashSet<string> s_machines = Words.Set(
        "device machine sensor asset unit tag host line station pump press motor turbine meter node"
    );
    private static readonly HashSet<string> s_keys = Words.Set("name id no nr number");

    // These number the rows within a second or a day.
    private static readonly HashSet<string> s_counts = Words.Set(
        "ms msec millis millisecond sample hour minute second period interval slot"
    );

    private readonly NumberColumn[] _columns;
    private readonly RecordedTimes _times;
    private readonly DateTimeOffset _from;
    private readonly PriorityQueue<Row, long> _rows = new();

    private DeviceColumn(NumberColumn[] columns, RecordedTimes times, CsvTable sample)
    {
        _columns = columns;
        _times = times;
        var known = times.Of(sample).OfType<DateTimeOffset>().Order().ToList();
        _from = known.Count > RowsLookedAt ? known[known.Count / 2] : DateTimeOffset.MinValue;
    }

    /// <summary>The column's name; null if the file has one device.</summary>
    /// <param name="sample">Rows from all over the file, with all columns as numbers and as texts.</param>
    /// <param name="free">The columns that have no other meaning.</param>
    /// <param name="read">Reads these columns of all rows, a part at a time.</param>
    public static string? Find(CsvTable sample, IEnumerable<string> free, RecordedTimes times, Action<CsvColumns, Action<CsvTable>> read)
    {
        NumberColumn[] columns =
        [
            .. free.Where(name => sample.Texts(name)?.Distinct.Count is > 1 and <= MaxDevices)
                .Select(sample.Numbers)
                .OfType<NumberColumn>()
                .Where(MayName)
                .OrderByDescending(HasName)
                .ThenBy(static column => column.IsNumeric),
        ];
        var key = Array.Find(columns, static column =>
            DeviceKeys.IsKey(column.Name) && (!column.IsNumeric || column.Name.EndsWith("id", StringComparison.OrdinalIgnoreCase))
        );
        if (key is not null || columns.Length == 0)
        {
            return key?.Name;
        }

        var search = new DeviceColumn([.. columns.Take(MaxColumns)], times, sample);
        read(
            new([.. times.Columns, .. free], [.. times.Columns, .. search._columns.Select(static one => one.Name)], [], false),
            search.Add
        );
        return search.Best()?.Name;
    }

    private static bool MayName(NumberColumn column) =>
        !column.IsYesNo
        && !s_counts.Contains(column.Name)
        && (column.IsNumeric ? column.Values.ToArray().Where(double.IsFinite).All(double.IsInteger) : !TimeStamps.IsTime(column.Odd.First));

    // The last word counts, because 'motor_speed' and 'sensor_1' are measurements.
    private static bool HasName(NumberColumn column) =>
        !char.IsAsciiDigit(column.Name[^1])
        && Words.Of(column.Name) is [.., var last]
        && (s_machines.Contains(last) || s_keys.Contains(last));

    // One machine may take turns in 'recipe_id' or 'step_no'.
    private static bool NamesMachines(NumberColumn column) => HasName(column) && Words.Of(column.Name).Exists(s_machines.Contains);

    // Keeps rows that follow each other in time, wherever they stand. A file may list one machine after the other.
    private void Add(CsvTable part)
    {
        TextColumn[] texts = [.. _columns.Select(column => part.Texts(column.Name)).OfType<TextColumn>()];
        NumberColumn[] numbers = [.. part.NumericColumns];
        foreach (var (row, time) in _times.Of(part).Index())
        {
            if (time is not { } known || known < _from || (_rows.Count == RowsLookedAt && known >= _rows.Peek().Time))
            {
                continue;
            }

            var values = string.Join(' ', numbers.Select(column => column.Values[row]));
            _rows.Enqueue(new(known, Array.ConvertAll(texts, column => column.Distinct[column.Code(row)]), values), -known.UtcTicks);
            if (_rows.Count > RowsLookedAt)
            {
                _rows.Dequeue();
            }
        }
    }

    private NumberColumn? Best()
    {
        // Exports that overlap repeat whole rows.
        Row[] rows =
        [
            .. _rows
                .UnorderedItems.Select(static item => item.Element)
                .DistinctBy(static row => (row.Time, row.Values, string.Join('\0', row.Cells)))
                .OrderBy(static row => row.Time),
        ];
        return _columns.Where((_, at) => MakesUnique(rows, at) || TakeTurns(rows, at)).FirstOrDefault();
    }

    private bool MakesUnique(Row[] rows, int column)
    {
        var times = rows.CountBy(static row => row.Time).Select(static time => time.Value).ToList();
        var apart = rows.DistinctBy(row => (row.Time, row.Cells[column])).Count();
        var gained = apart - times.Count;
        if (gained == 0 || (rows.Length - apart) * Tenth > gained)
        {
            return false;
        }

        // A measurement differs in rows of one time too, but it has more values than a time has rows. A remark doubles only a few times.
        var devices = rows.DistinctBy(row => row.Cells[column]).Count();
        return HasName(_columns[column])
            ? gained * Tenth >= times.Count && devices * 2 <= rows.Length
            : gained * 2 >= times.Count && devices <= times.Max() * (_columns[column].IsNumeric ? 1 : 2);
    }

    // Machines that report a few seconds apart share no time.
    private bool TakeTurns(Row[] rows, int column)
    {
        var seconds = Array.ConvertAll(rows, static row => (row.Time - DateTimeOffset.UnixEpoch).TotalSeconds);
        var devices = rows.Index().GroupBy(row => row.Item.Cells[column], static row => row.Index).Select(Enumerable.ToArray).ToList();
        var steps = Stretches.SortedSteps(seconds, devices);
        var turns = rows.Zip(rows.Skip(1)).Count(pair => pair.First.Cells[column] != pair.Second.Cells[column]);
        if (turns * 2 <= rows.Length || steps.Count * 2 <= rows.Length || !Stretches.AreSteady(steps))
        {
            return false;
        }

        var mayName = HasName(_columns[column]) || !_columns[column].IsNumeric;
        var order = devices.SelectMany(static (own, device) => own.Select(row => (Row: row, Series: device))).Order();
        return seconds.Distinct().Count() * Tenth > rows.Length * (Tenth - 1)
            && (NamesMachines(_columns[column]) || (mayName && SeriesTurns.AreWrittenTogether(seconds, [.. order], static _ => true)));
    }

    private sealed record Row(DateTimeOffset Time, string[] Cells, string Values);
}
