using FlameEdge.Models.Telemetry;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Gives each window of a dataset its measured label: the window's own value, or that of a later one, for which it waits in memory. Not thread-safe.</summary>
internal sealed class WaitingWindows
{
    /// <summary>Windows of one device that are remembered.</summary>
    public const int MostOfDevice = 4096;

    /// <summary>Memory for the windows of all devices.</summary>
    public const long MostBytes = 16L << 20;

    // What lists and objects take beside the numbers.
    private const int Overhead = 96;
    private readonly NumberTerms _terms;
    private readonly LearnedColumns _columns;
    private readonly Action<string, string, long> _drop;
    private readonly Dictionary<string, Device> _devices = new(StringComparer.Ordinal);
    private readonly int _rowBytes;
    private readonly int _valueBytes;
    private long _bytes;
    private long _labelled;

    /// <param name="settings">Of a dataset whose labels are measured values.</param>
    /// <param name="drop">Takes what becomes no row: the reason, what to do, and how many windows.</param>
    public WaitingWindows(TelemetrySettings settings, Action<string, string, long> drop)
    {
        (_terms, _columns, _drop) = (NumberTerms.Of(settings)!, LearnedColumns.Of(settings), drop); // The caller knows the labels.
        (_rowBytes, _valueBytes) = (BytesOf(settings), Overhead + (_terms.Labels.Count * sizeof(double)));
    }

    /// <summary>Memory that one waiting window takes.</summary>
    public static int BytesOf(TelemetrySettings settings) => Overhead + (LearnedColumns.Of(settings).All.Count * sizeof(float));

    /// <summary>Takes a window in.</summary>
    /// <param name="name">Its device.</param>
    /// <param name="seconds">When it ended, by one clock for all windows of the device.</param>
    /// <param name="values">What was measured in it: [labels], NaN where a value is missing.</param>
    /// <param name="features">All that it shows.</param>
    public NumberWindow Take(string name, double seconds, double[] values, float[] features)
    {
        if (!_devices.TryGetValue(name, out var device))
        {
            _devices[name] = device = new(new(_terms.Lags.Count > 0 ? _terms.Lags[^1].TotalSeconds : 0), []);
        }

        var before = _labelled; // Rows whose label is known without this window.
        Remember(device, seconds, values);
        var rows = Labelled(device, seconds).ToList();
        var inputs = InputsOf(device, seconds, values, features);
        if (inputs is not null && _terms.Ahead is { } ahead)
        {
            Wait(device, new(inputs, seconds + ahead.TotalSeconds, values, before));
        }
        else if (inputs is not null && IsWhole(values))
        {
            rows.Add(Row(new(inputs, seconds, _terms.Lags.Count > 0 ? device.Line.At(seconds - _terms.Lags[0].TotalSeconds) : null, before), values));
        }

        return new(values, inputs, rows);
    }

    private void Remember(Device device, double seconds, double[] values)
    {
        var (line, count) = (device.Line, device.Line.Count);
        if (!line.Add(seconds, values, (int)Math.Clamp(((MostBytes - _bytes) / _valueBytes) + count, 2, MostOfDevice)) && device.Waiting.Count > 0)
        {
            _drop("no label", "the time stamps of a device went back, so the windows before get no later value", device.Waiting.Count);
            _bytes -= (long)device.Waiting.Count * _rowBytes;
            device.Waiting.Clear();
        }

        _bytes += (long)(line.Count - count) * _valueBytes;
    }

    private IEnumerable<TelemetryRow> Labelled(Device device, double seconds)
    {
        while (device.Waiting.TryPeek(out var waiting) && waiting.Due <= seconds)
        {
            device.Waiting.Dequeue();
            _bytes -= _rowBytes;
            if (_terms.Ahead!.Value.TotalSeconds <= device.Line.Tolerance || device.Line.At(waiting.Due) is not { } values) // Else none waits.
            {
                _drop("no label", $"a window has no label, for no other one came {Durations.Text(_terms.Ahead.Value)} later, give or take {device.Line.Tolerance:0.###} s: messages were missing then, or 'ahead' is shorter than a window", 1);
            }
            else if (IsWhole(values))
            {
                yield return Row(waiting, values);
            }
        }
    }

    // An older value that is missing would be the mean in each row after a gap.
    private float[]? InputsOf(Device device, double seconds, double[] values, float[] features)
    {
        if (_terms.Ahead is not null && !IsWhole(values))
        {
            return null;
        }

        double[]?[] older = [.. _terms.Lags.Select(lag => lag.TotalSeconds > device.Line.Tolerance ? device.Line.At(seconds - lag.TotalSeconds) : null)];
        if (Array.TrueForAll(older, static lag => lag is not null && !Array.Exists(lag, double.IsNaN)))
        {
            return _columns.Join(features, values, older!); // All are there.
        }

        // A device that has just begun lacks nothing.
        if (seconds - device.Line.Since > _terms.Lags[^1].TotalSeconds + device.Line.Tolerance)
        {
            _drop("no older value", $"a window has no value of {Names} {string.Join(" or ", _terms.Lags.Select(Durations.Text))} before: messages were missing then, or 'lags' has a time that is shorter than a window", 1);
        }

        return null;
    }

    private bool IsWhole(double[] values)
    {
        var isWhole = !Array.Exists(values, double.IsNaN);
        if (!isWhole)
        {
            _drop("no label", $"a window has no value of {Names}; check that the messages bring it", 1);
        }

        return isWhole;
    }

    private void Wait(Device device, Waiting window)
    {
        // The oldest stay: each of them gets its label, and younger ones take its place.
        if (device.Waiting.Count == MostOfDevice || _bytes + _rowBytes > MostBytes)
        {
            _drop("too far ahead", $"{MostOfDevice} windows of a device, or {MostBytes >> 20} MB of all devices, wait for the value {Durations.Text(_terms.Ahead!.Value)} later; write a shorter 'ahead', or make windows longer", 1); // None waits without it.
            return;
        }

        _bytes += _rowBytes;
        device.Waiting.Enqueue(window);
    }

    private TelemetryRow Row(Waiting window, double[] values) => new(window.Inputs, 0) { Values = values, Last = window.Last, Waited = _labelled++ - window.Before };

    private string Names => string.Join(" or ", _terms.Labels.Select(static label => $"'{label.Column}'"));

    private sealed record Device(ValueLine Line, Queue<Waiting> Waiting);

    /// <param name="Inputs">What is learned from.</param>
    /// <param name="Due">When its label is measured.</param>
    /// <param name="Last">The newest values that are known.</param>
    /// <param name="Before">How many rows had their label when it came.</param>
    private sealed record Waiting(float[] Inputs, double Due, double[]? Last, long Before);
}
