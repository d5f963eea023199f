using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Readings;

/// <summary>Windows of a fixed duration, for sensors without a steady rate. A value is valid until the next reading.</summary>
/// <remarks>The first reading after a window's end completes the window. A period without any reading produces no window.</remarks>
internal sealed class TimedWindows : IWindowCutter
{
    private readonly double _length;
    private readonly double _step;
    private readonly double _longestPause;
    private readonly bool[] _isCounter;

    // Sorted by time. The first reading may precede the open window, because its value is valid until the second.
    private readonly List<(double Seconds, double[][] Fields)> _readings = [];
    private double _start;
    private int _samples;
    private int _unused;

    /// <param name="settings">A dataset with <c>window.seconds</c> and without <c>rateHz</c>.</param>
    /// <param name="fields">The fields of a sample.</param>
    public TimedWindows(TelemetrySettings settings, IReadOnlyList<string> fields)
    {
        _length = settings.Window.Seconds.GetValueOrDefault();
        _step = settings.Window.Step ?? _length;
        _longestPause = Math.Max(2 * _length, NumberLabelRules.TimeOf(settings.Hold)?.TotalSeconds ?? 0);
        _isCounter = [.. fields.Select(settings.Counters.Contains)];
    }

    /// <inheritdoc/>
    public double Filled => _readings.Count == 0 ? 0 : Math.Max(0, _readings[^1].Seconds - _start) / _length;

    /// <inheritdoc/>
    public int Unused => _unused;

    /// <inheritdoc/>
    public long Bytes =>
        (_readings.Count * (sizeof(double) + ((long)_isCounter.Length * sizeof(int))))
        + ((long)_samples * _isCounter.Length * sizeof(double));

    /// <inheritdoc/>
    public int? Add(TimedReading reading, List<SampleWindow> complete)
    {
        // The sample limit bounds the memory if the sensor's clock has stopped.
        var isGap =
            _readings.Count > 0
            && (
                reading.Seconds < _readings[^1].Seconds
                || reading.Seconds - _readings[^1].Seconds > _longestPause
                || _samples >= WindowChecks.MaximumSamples
            );
        int? lost = isGap ? Clear() : null;
        if (_readings.Count == 0)
        {
            _start = reading.Seconds;
        }

        Keep(_readings.Count, reading);
        while (reading.Seconds >= _start + _length)
        {
            if (_readings[^2].Seconds >= _start)
            {
                complete.Add(Window());
                _unused = 1;
                _start += _step;
            }
            else
            {
                _start += _step * (Math.Floor((reading.Seconds - _start - _length) / _step) + 1);
            }

            ForgetOld();
        }

        return lost;
    }

    /// <inheritdoc/>
    public bool TryInsert(TimedReading reading, List<SampleWindow> complete)
    {
        var fits =
            _readings.Count > 0
            && reading.Seconds >= _readings[0].Seconds
            && reading.Seconds <= _readings[^1].Seconds
            && _samples < WindowChecks.MaximumSamples;
        if (fits)
        {
            Keep(_readings.FindLastIndex(other => other.Seconds <= reading.Seconds) + 1, reading);
            ForgetOld();
        }

        return fits;
    }

    /// <inheritdoc/>
    public int Clear()
    {
        var lost = _unused;
        _readings.Clear();
        _samples = 0;
        _unused = 0;
        return lost;
    }

    /// <inheritdoc/>
    public void Write(BinaryWriter writer)
    {
        writer.Write(_start);
        writer.Write(_unused);
        writer.Write(_readings.Count);
        foreach (var (seconds, fields) in _readings)
        {
            writer.Write(seconds);
            Array.ForEach(fields, samples => writer.WriteNumbers(samples));
        }
    }

    /// <inheritdoc/>
    public void Restore(BinaryReader reader)
    {
        _start = reader.ReadDouble();
        _unused = reader.ReadInt32();
        for (var left = reader.ReadCount(); left > 0; left--)
        {
            _readings.Add((reader.ReadDouble(), Array.ConvertAll(_isCounter, _ => reader.ReadNumbers())));
            _samples += _readings[^1].Fields[0].Length;
        }
    }

    private void Keep(int at, TimedReading reading)
    {
        _readings.Insert(at, (reading.Seconds, reading.Samples.Fields));
        _samples += reading.Samples.Count;
        _unused++;
    }

    private void ForgetOld()
    {
        var old = 0;
        while (old + 1 < _readings.Count && _readings[old].Seconds < _start && _readings[old + 1].Seconds <= _start)
        {
            _samples -= _readings[old++].Fields[0].Length;
        }

        _readings.RemoveRange(0, old);
    }

    // The newest reading is at or after the window's end, and all others are before it.
    private SampleWindow Window()
    {
        var end = _start + _length;
        var fields = Array.ConvertAll(_isCounter, _ => new List<double>(_samples));
        var weights = new List<double>(_samples);
        for (var at = 0; at + 1 < _readings.Count; at++)
        {
            var reading = _readings[at];
            var next = _readings[at + 1];
            var count = reading.Fields[0].Length;
            weights.AddRange(Enumerable.Repeat((Math.Min(next.Seconds, end) - Math.Max(reading.Seconds, _start)) / count, count));
            for (var field = 0; field < fields.Length; field++)
            {
                // A counter's rate applies to the time before its reading.
                fields[field].AddRange(_isCounter[field] ? Enumerable.Repeat(next.Fields[field][0], count) : reading.Fields[field]);
            }
        }

        return new(Array.ConvertAll(fields, static values => values.ToArray()), end) { Weights = [.. weights] };
    }
}
