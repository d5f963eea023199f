using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Readings;

/// <summary>Windows with a fixed number of samples.</summary>
/// <param name="fieldCount">The number of fields in a sample.</param>
internal sealed class CountedWindows(TelemetrySettings settings, int fieldCount) : IWindowCutter
{
    // With a fixed rate, a reading that is further behind has already caused a gap, which ended the window.
    private const int MaxBehindWithRate = 2;

    private readonly WindowBuffer _buffer = new(settings, fieldCount);
    private readonly int _length = WindowBuffer.LengthsOf(settings).Samples;
    private readonly double _sampleSeconds = 1 / settings.RateHz ?? 0;
    private double _newest;
    private int _unused;

    /// <inheritdoc/>
    public double Filled => (double)_buffer.Count / _length;

    /// <inheritdoc/>
    public int Unused => _unused;

    /// <inheritdoc/>
    public long Bytes => (long)_buffer.Count * fieldCount * sizeof(double);

    /// <inheritdoc/>
    public int? Add(TimedReading reading, List<SampleWindow> complete)
    {
        var samples = reading.Samples;
        var isTimed = samples.TimeSeconds is not null;
        if (isTimed && samples.TimeSeconds != reading.Seconds)
        {
            samples = samples with { TimeSeconds = reading.Seconds };
        }

        int? lost = _buffer.IsGap(samples.TimeSeconds) ? Clear() : null;
        _newest = reading.Seconds + (isTimed ? (samples.Count - 1) * _sampleSeconds : 0);
        Collect(_buffer.Add(samples), complete);
        return lost;
    }

    /// <inheritdoc/>
    public bool TryInsert(TimedReading reading, List<SampleWindow> complete)
    {
        var fits =
            reading.Samples.Count == 1 && reading.Behind < _length && (settings.RateHz is null || reading.Behind <= MaxBehindWithRate);
        if (fits)
        {
            Collect(_buffer.Insert(reading.Samples, reading.Behind), complete);
        }

        return fits;
    }

    /// <inheritdoc/>
    public int Clear()
    {
        var lost = _unused;
        _buffer.Clear();
        _unused = 0;
        return lost;
    }

    /// <inheritdoc/>
    public void Write(BinaryWriter writer)
    {
        writer.Write(_newest);
        writer.Write(_unused);
        _buffer.Write(writer);
    }

    /// <inheritdoc/>
    public void Restore(BinaryReader reader)
    {
        _newest = reader.ReadDouble();
        _unused = reader.ReadInt32();
        _buffer.Restore(reader);
    }

    private void Collect(IEnumerable<double[][]> windows, List<SampleWindow> complete)
    {
        _unused++;
        foreach (var window in windows)
        {
            _unused = 0;
            complete.Add(new(window, _newest - (_buffer.Later * _sampleSeconds)));
        }
    }
}
