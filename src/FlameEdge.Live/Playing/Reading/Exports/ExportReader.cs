using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>Splits the rows of a long export into series. The device of a sorted row is the place of its series.</summary>
internal sealed class ExportReader(CsvTable sample, ExportColumns columns, RecordedTimes times, RecordingOptions options)
{
    private const int MaxSeries = 20_000;
    private const int RowsOfPart = 4096;
    private const string Missing = "such cells, which count as missing";

    private readonly OrderedDictionary<string, ExportSeries> _series = new(StringComparer.Ordinal);
    private readonly MissingMarks _missing = new(options.Csv.Missing);
    private readonly CountedCells _odd = new(sample.Name);

    private readonly QualityColumn? _quality =
        columns.Quality < 0 || columns.Quality == columns.Label
            ? null
            : QualityColumn.Of(sample, sample.Columns[columns.Quality], ExportColumns.WordOf(sample.Columns[columns.Quality]));

    public IReadOnlyList<ExportSeries> Series => _series.Values;

    /// <summary>A line for each kind of cell that was not used.</summary>
    public IEnumerable<string> Notes => _odd.Notes;

    /// <summary>Reads all rows, and gives the series their names and devices.</summary>
    public void Read(ExportRecords records, SortedRows sorted)
    {
        var mark = options.Csv.DecimalMark ?? MarkOf(records);
        List<(int Line, string[] Cells)> part = [];
        records.Read(
            (line, cells) =>
            {
                if (part.Count == RowsOfPart)
                {
                    sorted.Add([.. RowsOf(part, mark)]);
                    part.Clear();
                }

                part.Add((line, cells));
            }
        );
        sorted.Add([.. RowsOf(part, mark)]);
        NameSeries();
        foreach (var series in Series.Where(static series => series.IsNumeric))
        {
            _odd.Add(series.Name, Missing, series.Words.Count, series.Words.Line, series.Words.First);
        }
    }

    private static bool Differ(IEnumerable<string> texts) => texts.Distinct(StringComparer.Ordinal).Skip(1).Any();

    // All cells decide, because the sample may lack the only tag that has decimals.
    private char MarkOf(ExportRecords records)
    {
        var marks = default(DecimalMarks);
        records.Read((_, cells) => marks.Add(CsvLayout.IsNumber(cells[columns.Value]) ? cells[columns.Value] : string.Empty));
        return marks.Settle(null)
            ?? throw SourceFile.Fault(sample.Path, "values such as 1,234 can be read in two ways; add --decimal , or --decimal .");
    }

    private IEnumerable<RecordedRow> RowsOf(List<(int Line, string[] Cells)> part, char mark)
    {
        var table = CsvTable.Of(sample.Path, sample.Columns, part, new(times.Columns, times.Columns, [], FindNumbers: false), options.Csv);
        var clock = sample.Columns.ToList().IndexOf(times.Columns[0]);
        foreach (var ((line, cells), found) in part.Zip(times.Of(table)))
        {
            if (found is not { } shown || cells[columns.Tag].Length == 0)
            {
                var at = found is null ? clock : columns.Tag;
                _odd.Add(sample.Columns[at], "such rows, which are left out", 1, line, PlainText.Short(cells[at]));
                continue;
            }

            var place = PlaceOf(TagOf(cells), cells, isColumn: false);
            var time = Series[place].Clock?.ToUtc(shown) ?? shown;
            yield return RowOf(time, place, ValueOf(cells, line), mark, line);
            if (columns.Label >= 0)
            {
                yield return RowOf(time, PlaceOf(sample.Columns[columns.Label], cells, isColumn: true), cells[columns.Label], mark, line);
            }
        }
    }

    private RecordedRow RowOf(DateTimeOffset time, int place, string cell, char mark, int line)
    {
        if (Series[place].IsColumn && NumberText.TryRead(cell, mark, out var label, out var unit) && unit.IsEmpty)
        {
            return new(time, place, [label]);
        }

        var (number, text) = Series[place].Read(cell, mark, _missing, sample.Path, line);
        return new(time, place, [number], text);
    }

    private string TagOf(string[] cells) =>
        columns.Entity < 0 || cells[columns.Entity].Length == 0 ? cells[columns.Tag]
        : cells[columns.Tag] == "value" ? cells[columns.Entity]
        : $"{cells[columns.Entity]}.{cells[columns.Tag]}";

    private string ValueOf(string[] cells, int line)
    {
        if (_quality?.IsBad(cells[columns.Quality]) != true)
        {
            return columns
                .FurtherValues.Prepend(columns.Value)
                .Select(at => cells[at])
                .FirstOrDefault(static cell => cell is not ("" or "NULL"), string.Empty);
        }

        _odd.Add(
            sample.Columns[columns.Quality],
            "such rows, whose values count as missing",
            1,
            line,
            PlainText.Short(cells[columns.Quality])
        );
        return string.Empty;
    }

    private int PlaceOf(string tag, string[] cells, bool isColumn)
    {
        var measurement = columns.Measurement < 0 || isColumn ? string.Empty : cells[columns.Measurement];
        string[] keys = [.. columns.Devices.Select(at => cells[at])];
        var key = string.Join('\0', keys.Append(tag).Append(measurement));
        if (_series.IndexOf(key) is >= 0 and var known)
        {
            return known;
        }

        var clock = times.IsLocal && options.Zone is { } zone ? new LocalTimes(zone) : null;
        _series.Add(key, new(tag.ReplaceLineEndings(" "), measurement, keys) { IsColumn = isColumn, Clock = clock });
        return _series.Count <= MaxSeries
            ? _series.Count - 1
            : throw SourceFile.Fault(sample.Path, $"the export has more than {MaxSeries} series; export fewer tags or devices");
    }

    // A column names devices if it separates series of one tag. A unit does not, and neither does the region of a known host.
    private void NameSeries()
    {
        foreach (
            var alike in Series
                .GroupBy(static one => one.Tag, StringComparer.Ordinal)
                .Where(static alike => Differ(alike.Select(static one => one.Measurement)))
        )
        {
            alike.ToList().ForEach(static one => one.Name = $"{one.Measurement}.{one.Tag}");
        }

        foreach (var (key, column) in columns.Devices.Index().OrderByDescending(pair => DeviceKeys.IsKey(sample.Columns[pair.Item])))
        {
            var isOwn = sample.Columns[column].ToUpperInvariant() is "MACHINE" or "DEVICE" or "ASSET" or "HOST";
            var groups = Series.Where(static one => !one.IsColumn).GroupBy(one => (isOwn ? null : one.Name, one.Device));
            if (options.Device is not null || groups.Any(alike => Differ(alike.Select(one => one.Keys[key]))))
            {
                Series.ToList().ForEach(one => one.Device = $"{one.Device} {one.Keys[key]}".Trim());
            }
        }
    }
}
