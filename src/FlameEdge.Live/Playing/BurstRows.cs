using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing;

/// <summary>Gathers one device's recorded rows into the messages in which a sensor would have sent its bursts.</summary>
internal sealed class BurstRows(TelemetrySettings dataset)
{
    private readonly int _length = WindowBuffer.LengthsOf(dataset).Samples;
    private readonly double _pause = BurstKeys.PauseOf(dataset.Burst);
    private double[][]? _fields;
    private int _count;
    private double _first;
    private double _last = double.NegativeInfinity;
    private bool _skipsRest;

    /// <summary>The number of windows that a pause has ended too early.</summary>
    public long Incomplete { get; private set; }

    /// <summary>Takes a row. Returns the samples of the window that it completes, or null.</summary>
    /// <param name="seconds">The row's time.</param>
    public TelemetrySamples? Add(double seconds, double[] values)
    {
        if (seconds - _last > _pause)
        {
            Incomplete += _count > 0 ? 1 : 0;
            (_count, _skipsRest) = (0, false);
        }

        _last = seconds;
        if (_skipsRest)
        {
            return null;
        }

        _first = _count == 0 ? seconds : _first;
        var fields = _fields ??= Array.ConvertAll(values, _ => new double[_length]);
        for (var field = 0; field < values.Length; field++)
        {
            fields[field][_count] = values[field];
        }

        if (++_count < _length)
        {
            return null;
        }

        (_fields, _count, _skipsRest) = (null, 0, dataset.UsedBurst is not null);
        return new(_first, fields);
    }
}
