using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>Judges the tags of a long export by the rules for the columns of a plain table.</summary>
internal sealed class TagSurvey
{
    private readonly Dictionary<string, string?> _reasons = new(StringComparer.Ordinal);

    /// <summary>Looks at all values, and fills <see cref="ExportSeries.Times"/>.</summary>
    public TagSurvey(IReadOnlyList<ExportSeries> series, IEnumerable<RecordedRow> rows)
    {
        var traces = series
            .Select(static one => one.Name)
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(static name => name, static name => new FieldTrace(name), StringComparer.Ordinal);
        var last = new (DateTimeOffset Time, string Cell)[series.Count];
        foreach (var row in rows)
        {
            var one = series[row.Device];
            var cell = one.CellOf(row, '.');
            if (last[row.Device].Time != row.Time)
            {
                one.Times.Add(row);
                traces[one.Name].Add(one.Device, SeenValue.Of(one.Name, cell));
            }
            else if (last[row.Device].Cell != cell && !one.IsColumn)
            {
                Clashes++;
            }

            last[row.Device] = (row.Time, cell);
        }

        var fields = new SenderFields([.. traces.Keys]);
        foreach (var (name, trace) in traces)
        {
            _reasons[name] = fields.WhyNot(trace) ?? JunkColumns.WhyJunk(trace, fields);
        }
    }

    /// <summary>Values that have the tag, the device and the time of another value.</summary>
    public long Clashes { get; }

    public bool IsState(ExportSeries series) => _reasons[series.Name] == FieldKinds.State;

    /// <summary>The reason for leaving a series out; null to keep it.</summary>
    public string? WhyNot(ExportSeries series, ExportUse use) =>
        (_reasons[series.Name], use) switch
        {
            _ when series.HasTooManyTexts => FieldKinds.Text,
            (FieldKinds.State, _) or (_, ExportUse.Showing) or (FieldKinds.Settings, ExportUse.Learning) => null,
            var (reason, _) => reason,
        };
}
