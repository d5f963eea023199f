using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Live.Playing;

/// <summary>Passes the ordered rows of a recording to a monitor, through the agent's own windows and features.</summary>
internal sealed class ReplayIntake
{
    private readonly ReplayPlan _plan;
    private readonly DatasetMonitor _monitor;
    private readonly TelemetryDrops _drops;
    private readonly WindowRows _rows;
    private readonly DeviceReadings _readings;
    private readonly MessageSigns _signs;
    private readonly TelemetryDevice[] _devices;
    private readonly BurstRows[] _bursts;

    /// <param name="monitor">Takes the windows.</param>
    /// <param name="report">Receives the lines that an agent would log.</param>
    public ReplayIntake(ReplayPlan plan, DatasetMonitor monitor, Action<string> report)
    {
        string[] fields = [.. plan.Dataset.NumberFields];
        _plan = plan;
        _monitor = monitor;
        _drops = new(plan.Dataset.Name, report);
        _rows = new(plan.Dataset, fields, _drops) { Observer = monitor, WarnsOfEmptyFields = false };
        _readings = new(plan.Dataset, fields, _rows, _drops, new());
        _signs = new(plan.Dataset);
        _devices = [.. plan.Devices.Select(_readings.Create)];
        _bursts = plan.HasBursts ? [.. plan.Devices.Select(_ => new BurstRows(plan.Dataset))] : [];
    }

    /// <summary>The number of windows that were discarded at a gap in the times.</summary>
    public long Gaps => _readings.Gaps + _bursts.Sum(static burst => burst.Incomplete);

    /// <summary>The fields that had failed reads, each with their number.</summary>
    public IEnumerable<(string Field, long Count)> FailedReads =>
        _plan
            .Dataset.NumberFields.Select(name => (name, Count: _drops.ByField.GetValueOrDefault($"{DropReason.FailedRead.Name} {name}")))
            .Where(static one => one.Count > 0);

    /// <summary>Takes a row, and returns how many windows it completes.</summary>
    public int Take(RecordedRow row)
    {
        var device = _devices[row.Device];
        var before = _monitor.Windows;
        var seconds = (row.Time - DateTimeOffset.UnixEpoch).TotalSeconds;
        for (var state = 0; state < row.States.Length; state++)
        {
            _monitor.NoteState(device.Name, state, row.States[state], isNews: true);
        }

        if (_plan.HasWindows)
        {
            TakeWindow(device.Name, row.Values);
        }
        else if (!_plan.Dataset.HasOnlyStates && SamplesOf(row, seconds) is { } samples)
        {
            _readings.Check(device, samples, seconds);
            _monitor.NoteMessage(device.Name, _signs.Of(samples));
            _readings.Take(device, new TimedReading(samples, device.Name, seconds));
            _rows.TakeRows();
        }

        return (int)(_monitor.Windows - before);
    }

    private TelemetrySamples? SamplesOf(RecordedRow row, double seconds) =>
        _plan.HasBursts
            ? _bursts[row.Device].Add(seconds, row.Values)
            : new(seconds, Array.ConvertAll(row.Values, static value => new[] { value }));

    private void TakeWindow(string device, double[] values)
    {
        var signs = default(FieldSigns);
        for (var value = 0; value < _plan.Dataset.Fields.Count * _monitor.Terms.ValuesOfField; value++)
        {
            signs = MessageSigns.Join(signs, _signs.Of(value / _monitor.Terms.ValuesOfField, !double.IsNaN(values[value])));
        }

        _monitor.NoteMessage(device, signs);
        var mean = _plan.Dataset.Features.IndexOf("mean");
        for (var field = 0; mean >= 0 && field < _plan.Dataset.Fields.Count; field++)
        {
            _monitor.NoteSamples(device, field, values.AsSpan((field * _monitor.Terms.ValuesOfField) + mean, 1));
        }

        if (signs.Valued != 0)
        {
            _monitor.Take(device, Array.ConvertAll(values, static value => (float)Math.Clamp(value, float.MinValue, float.MaxValue)));
        }
    }
}
