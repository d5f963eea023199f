using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>
/// Gives each window its measured label: its own value, or that of a later window. Windows wait in memory for later values. Not
/// thread-safe.
/// </summary>
internal sealed class WaitingWindows
{
    /// <summary>The maximum number of windows kept per device.</summary>
    public const int MaxPerDevice = 4096;

    /// <summary>Memory for the windows of all devices.</summary>
    public const long MaxBytes = 16L << 20;

    // The bytes that lists and objects need in addition to the numbers.
    private const int Overhead = 96;

    // The minimum number of windows for judging the share that finds no matching value.
    private const int EnoughToAdvise = 20;
    private readonly NumberLabelRules _terms;
    private readonly LearnedColumns _columns;
    private readonly Action<DropReason, string, long> _drop;
    private readonly Dictionary<string, Device> _devices = new(StringComparer.Ordinal);
    private readonly int _rowBytes;
    private readonly int _valueBytes;
    private long _bytes;
    private long _labelled;
    private long _unmatched;
    private long _arrived;

    /// <param name="settings">The settings of a dataset whose labels are measured values.</param>
    /// <param name="drop">Reports windows that give no row, with the reason, advice and their number.</param>
    public WaitingWindows(TelemetrySettings settings, Action<DropReason, string, long> drop)
    {
        // The caller has checked that the labels are measured values.
        (_terms, _columns, _drop) = (NumberLabelRules.Of(settings)!, LearnedColumns.Of(settings), drop);
        _rowBytes = BytesOf(settings);
        _valueBytes = Overhead + (_terms.Labels.Count * sizeof(double));
    }

    /// <summary>True if most windows find no value at the times of <c>ahead</c> or <c>lags</c>, and <c>hold</c> is not set.</summary>
    public bool NeedsHold => _terms.Hold is null && _unmatched + _labelled >= EnoughToAdvise && _unmatched > _labelled;

    /// <summary>How much time the dataset has seen, while that is too little for the first row; otherwise null.</summary>
    public string? Progress
    {
        get
        {
            var needed = (_terms.Ahead?.TotalSeconds ?? 0) + LongestLag;
            var line = _devices.Values.Select(static device => device.Line).MaxBy(static line => line.Span);
            var keys =
                _terms.Lags.Count == 0 ? "'ahead' needs"
                : _terms.Ahead is null ? "'lags' needs"
                : "'ahead' and 'lags' need";

            // Many windows with the same time come from a stopped clock. Waiting does not help then.
            return
                _labelled > 0
                || needed == 0
                || line is null
                || line.Span > needed + (4 * line.Tolerance)
                || (line.Span == 0 && line.Count > EnoughToAdvise)
                ? null
                : $"it has seen {TimeSpent.Text(line.Span)} of the {TimeSpent.Text(needed)} that {keys}";
        }
    }

    private double LongestLag => _terms.Lags.Count > 0 ? _terms.Lags[^1].TotalSeconds : 0;

    /// <summary>Memory that one waiting window takes.</summary>
    public static int BytesOf(TelemetrySettings settings) => Overhead + (LearnedColumns.Of(settings).All.Count * sizeof(float));

    /// <summary>Adds a window.</summary>
    /// <param name="name">The device's name.</param>
    /// <param name="seconds">When the window ended. All windows of a device use the same clock.</param>
    /// <param name="values">The window's measured values: [labels], NaN if a value is missing.</param>
    /// <param name="features">All features of the window.</param>
    /// <param name="isLate">
    /// True if newer windows of the device arrived first. If false, an earlier time restarts the device's series.
    /// </param>
    public NumberWindow Take(string name, double seconds, double[] values, float[] features, bool isLate = false)
    {
        if (!_devices.TryGetValue(name, out var device))
        {
            _devices[name] = device = new(new(LongestLag, _terms.Hold?.TotalSeconds), new());
        }

        var before = _labelled; // Rows whose label is known without this window.
        Remember(device, seconds, values, isLate);
        var rows = Labelled(device, seconds).ToList();
        var inputs = InputsOf(device, seconds, values, features);
        if (inputs is not null && _terms.Ahead is { } ahead)
        {
            Wait(device, new(inputs, seconds + ahead.TotalSeconds, values, before));
        }
        else if (inputs is not null && IsWhole(values))
        {
            rows.Add(
                Row(
                    new(inputs, seconds, _terms.Lags.Count > 0 ? device.Line.At(seconds - _terms.Lags[0].TotalSeconds) : null, before),
                    values
                )
            );
        }

        return new(values, inputs, rows);
    }

    /// <summary>Removes a device's values and waiting windows.</summary>
    public void Forget(string name)
    {
        if (_devices.Remove(name, out var device))
        {
            _bytes -= (long)device.Line.Count * _valueBytes;
            DropWaiting(device, "a device was forgotten, so its last windows get no label");
        }
    }

    private void Remember(Device device, double seconds, double[] values, bool isLate)
    {
        var line = device.Line;
        var count = device.Line.Count;
        var most = (int)Math.Clamp(((MaxBytes - _bytes) / _valueBytes) + count, 2, MaxPerDevice);
        if (isLate)
        {
            line.Insert(seconds, values, most);
        }
        else if (!line.Add(seconds, values, most))
        {
            DropWaiting(device, "the time stamps of a device went back, so its earlier windows get no label");
        }

        _bytes += (long)(line.Count - count) * _valueBytes;
    }

    private void DropWaiting(Device device, string why)
    {
        if (device.Waiting.Count > 0)
        {
            _drop(DropReason.NoLabel, why, device.Waiting.Count);
            _bytes -= (long)device.Waiting.Count * _rowBytes;
            device.Waiting.Clear();
        }
    }

    private IEnumerable<TelemetryRow> Labelled(Device device, double seconds)
    {
        var ahead = _terms.Ahead.GetValueOrDefault();
        while (device.Waiting.TryPeek(out var waiting, out _) && waiting.Due <= seconds)
        {
            device.Waiting.Dequeue();
            _bytes -= _rowBytes;
            if (!device.Line.Separates(ahead) || device.Line.At(waiting.Due) is not { } values)
            {
                _unmatched++;
                _drop(DropReason.NoLabel, WithoutLabel(ahead, device.Line), 1);
            }
            else if (IsWhole(values))
            {
                yield return Row(waiting, values);
            }
        }
    }

    private string WithoutLabel(TimeSpan ahead, ValueLine line) =>
        _terms.Hold is { } hold
            ? $"a window has no label, because the last value before its time was older than 'hold', {Durations.Text(hold)}"
            : $"a window has no label, because no window came {Durations.Text(ahead)} later, give or take {line.Tolerance:0.###} s: "
                + "messages were missing then, or 'ahead' is shorter than a window";

    // Rows with a missing older value are dropped. Otherwise the mean would replace it in every row after a gap.
    private float[]? InputsOf(Device device, double seconds, double[] values, float[] features)
    {
        if (_terms.Ahead is not null && !IsWhole(values))
        {
            return null;
        }

        double[]?[] older = [.. _terms.Lags.Select(lag => device.Line.Separates(lag) ? device.Line.At(seconds - lag.TotalSeconds) : null)];
        if (Array.TrueForAll(older, static lag => lag is not null && !Array.Exists(lag, double.IsNaN)))
        {
            return _columns.Join(features, values, older!); // The condition above ensures that no older value is null.
        }

        // A device that has just started cannot have older values yet, so this does not count as a drop.
        if (seconds - device.Line.Since > _terms.Lags[^1].TotalSeconds + device.Line.Tolerance)
        {
            _unmatched++;
            _drop(
                DropReason.NoOlderValue,
                $"a window has no value of {Names} {string.Join(" or ", _terms.Lags.Select(Durations.Text))} before: "
                    + "messages were missing then, or 'lags' has a time that is shorter than a window",
                1
            );
        }

        return null;
    }

    private bool IsWhole(double[] values)
    {
        var isWhole = !Array.Exists(values, double.IsNaN);
        if (!isWhole)
        {
            _drop(DropReason.NoLabel, $"a window has no value of {Names}; check that the messages bring it", 1);
        }

        return isWhole;
    }

    private void Wait(Device device, Waiting window)
    {
        // The newest window is dropped. The oldest stay, so that they get their labels and then make room.
        if (device.Waiting.Count == MaxPerDevice || _bytes + _rowBytes > MaxBytes)
        {
            _drop(
                DropReason.TooFarAhead,
                $"{MaxPerDevice} windows of a device, or {MaxBytes >> 20} MB of all devices, wait for the value "
                    + $"{Durations.Text(_terms.Ahead.GetValueOrDefault())} later; write a shorter 'ahead', or make windows longer",
                1
            );
            return;
        }

        _bytes += _rowBytes;
        device.Waiting.Enqueue(window, (window.Due, _arrived++));
    }

    private TelemetryRow Row(Waiting window, double[] values) =>
        new(window.Inputs, 0)
        {
            Values = values,
            Last = window.Last,
            Waited = _labelled++ - window.Before,
        };

    private string Names => string.Join(" or ", _terms.Labels.Select(static label => $"'{label.Column}'"));

    private sealed record Device(ValueLine Line, PriorityQueue<Waiting, (double Due, long Arrival)> Waiting);

    /// <param name="Inputs">The model's inputs.</param>
    /// <param name="Due">When its label is measured.</param>
    /// <param name="Last">The newest values that are known.</param>
    /// <param name="Before">How many rows had their label when it came.</param>
    private sealed record Waiting(float[] Inputs, double Due, double[]? Last, long Before);
}
