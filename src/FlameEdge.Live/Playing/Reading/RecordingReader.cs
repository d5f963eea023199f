using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Turns the cells of a recording's files into rows, and counts what it cannot use.</summary>
internal sealed class RecordingReader
{
    private const int MaxLabels = 1000;
    private const int MaxStateTexts = 65_536;
    private const string LeftOut = "such rows, which are left out";

    private readonly RecordingOptions _options;
    private readonly IReadOnlyList<string> _fields;
    private readonly Dictionary<int, LocalTimes> _clocks = [];
    private readonly DateTimeOffset[] _last = new DateTimeOffset[DeviceLimit.Default];

    /// <param name="fields">The fields of all files.</param>
    public RecordingReader(RecordingOptions options, IReadOnlyList<string> fields)
    {
        _options = options;
        _fields = fields;
        Labels.PlaceOf(string.Empty);
    }

    /// <summary>The devices so far.</summary>
    public NameList Devices { get; } = new(DeviceLimit.Default);

    /// <summary>The labels so far. The first is the empty one.</summary>
    public NameList Labels { get; } = new(MaxLabels);

    /// <summary>The states of all files. In a row, their places in <see cref="StateTexts"/> follow the values.</summary>
    public IReadOnlyList<string> States { get; init; } = [];

    /// <summary>The texts of the states so far.</summary>
    public NameList StateTexts { get; } = new(MaxStateTexts);

    /// <summary>Reads a file.</summary>
    /// <param name="take">Receives its rows, a part at a time.</param>
    /// <returns>Notes on omissions and assumptions.</returns>
    /// <exception cref="DatasetException">The file is broken, or has too many devices or labels.</exception>
    public IEnumerable<string> Read(RecordingFile file, Action<IReadOnlyList<RecordedRow>> take)
    {
        var cells = new CountedCells(file.Name);
        var stepsBack = new OddCells();
        Array.Clear(_last);
        _clocks.Clear();
        file.Read(part =>
        {
            var columns = _fields.Select(field => file.Fields.Contains(field) ? NumbersOf(file, part, field, cells) : null).ToArray();
            take([.. RowsOf(file, part, columns, cells, stepsBack)]);
        });
        var order =
            stepsBack.Count == 0
                ? null
                : $"{file.Name}:{stepsBack.Line}: time steps back; the rows are put in order. Such steps: {stepsBack.Count}.";
        return cells.Notes.Append(order).OfType<string>();
    }

    private static NumberValues? NumbersOf(RecordingFile file, CsvTable part, string field, CountedCells cells)
    {
        // In a part where a sensor is always "off", the column looks like one of yes and no.
        if (part.Numbers(field) is not { } column || (column.IsYesNo && !file.YesNo.Contains(field)))
        {
            return null;
        }

        cells.Add(field, "such cells, which count as missing", column.Odd.Count, column.Odd.Line, column.Odd.First);
        return column.Values;
    }

    private IEnumerable<RecordedRow> RowsOf(RecordingFile file, CsvTable part, NumberValues?[] columns, CountedCells cells, OddCells back)
    {
        var times = file.Times.Of(part);
        var own = ComposedText.Of(RecordingFile.DeviceOf(file.Path));
        for (var row = 0; row < part.Count; row++)
        {
            var name = file.Device is null ? own : TextOf(part, file.Device, row);
            if (times[row] is not { } time)
            {
                cells.Add(file.Times.Columns[0], LeftOut, 1, part.LineOf(row), PlainText.Short(TextOf(part, file.Times.Columns[0], row)));
            }
            else if (name.Length == 0 && file.Device is not null)
            {
                cells.Add(file.Device, LeftOut, 1, part.LineOf(row), name);
            }
            else
            {
                var device = Devices.PlaceOf(name)
                    ?? throw SourceFile.Fault(
                        part.Place(row),
                        $"a replay has at most {DeviceLimit.Default} devices; check --device, or play fewer devices at a time"
                    );
                if (file.Times.IsLocal)
                {
                    time = ToUtc(device, time);
                }

                if (time < _last[device])
                {
                    back.Add([], part.LineOf(row));
                }

                _last[device] = time;
                yield return new(
                    time,
                    device,
                    WithStates(WithoutBad(ValuesOf(columns, row), file, part, row, cells), part, row),
                    LabelOf(file, part, row)
                );
            }
        }
    }

    private static double[] ValuesOf(NumberValues?[] columns, int row) => Array.ConvertAll(columns, column => column?[row] ?? double.NaN);

    private static string TextOf(CsvTable part, string name, int row) =>
        part.Texts(name) is { } column ? column.Distinct[column.Code(row)] : string.Empty;

    private double[] WithoutBad(double[] values, RecordingFile file, CsvTable part, int row, CountedCells cells)
    {
        foreach (var column in file.Qualities)
        {
            if (TextOf(part, column.Name, row) is var mark && column.IsBad(mark))
            {
                cells.Add(column.Name, "such rows, whose values count as missing", 1, part.LineOf(row), PlainText.Short(mark));
                values = [.. values.Select((value, field) => (column.Field ?? _fields[field]) == _fields[field] ? double.NaN : value)];
            }
        }

        return values;
    }

    private double[] WithStates(double[] values, CsvTable part, int row) =>
        States.Count == 0 ? values : [.. values, .. States.Select(state => CodeOf(state, part, row))];

    private int CodeOf(string state, CsvTable part, int row) =>
        StateTexts.PlaceOf(StateText.Of(TextOf(part, state, row)))
        ?? throw SourceFile.Fault(
            part.Place(row),
            $"the states have more than {MaxStateTexts} different texts; choose fewer columns with --set 'states=[…]'"
        );

    private int LabelOf(RecordingFile file, CsvTable part, int row) =>
        file.Label is null
            ? 0
            : Labels.PlaceOf(TextOf(part, file.Label, row))
                ?? throw SourceFile.Fault(
                    part.Place(row),
                    $"column '{file.Label:shown}' has more than {MaxLabels} different texts; name a column that marks faults with --label"
                );

    private DateTimeOffset ToUtc(int device, DateTimeOffset time)
    {
        if (_options.Zone is not { } zone)
        {
            return time;
        }

        if (!_clocks.TryGetValue(device, out var clock))
        {
            _clocks[device] = clock = new(zone);
        }

        return clock.ToUtc(time);
    }
}
