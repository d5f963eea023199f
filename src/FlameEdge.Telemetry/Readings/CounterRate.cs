namespace FlameEdge.Telemetry.Readings;

/// <summary>Turns the values of one counter into their increase per hour.</summary>
internal sealed class CounterRate
{
    // Delayed messages arrive in a burst, and their arrival times would give enormous rates.
    private const double MinBetweenArrivals = 1;

    private (double Seconds, double Value)? _last;
    private (double Seconds, double Value)? _beforeFall;
    private double _rate = double.NaN;
    private bool _isArrival;

    /// <summary>The increase per hour since the last value. NaN for the first value, a missing value, or a decrease.</summary>
    /// <param name="value">The counter; NaN if it is missing.</param>
    /// <param name="seconds">When it was read.</param>
    /// <param name="isArrival">True if that is only the time of the message's arrival.</param>
    public double Of(double value, double seconds, bool isArrival)
    {
        if (double.IsNaN(value))
        {
            return value;
        }

        // Some meters report 0 once while they start, and then their total again.
        var before = value >= _beforeFall?.Value ? _beforeFall : _last;
        if (
            before is { } recent
            && value >= recent.Value
            && seconds - recent.Seconds is >= 0 and var span
            && (isArrival ? span < MinBetweenArrivals : span == 0)
        )
        {
            return _rate;
        }

        _beforeFall = value < before?.Value ? before : null;
        _last = (seconds, value);
        _isArrival = isArrival;
        _rate =
            before is { } known && value >= known.Value && seconds > known.Seconds
                ? (value - known.Value) / (seconds - known.Seconds) * ReadingTimes.Hour
                : double.NaN;
        return _rate;
    }

    /// <summary>Replaces the counter's samples in a reading by their rates.</summary>
    /// <param name="samples">The samples of this counter.</param>
    /// <param name="reading">The reading that holds the samples.</param>
    /// <param name="rateHz">Samples a second. Without it, all samples get the rate up to the last one.</param>
    public void Convert(double[] samples, TimedReading reading, double? rateHz)
    {
        var isArrival = reading.Samples.TimeSeconds is null;
        if (reading.Behind > 0)
        {
            // The rate of the next newer reading already includes this increase.
            Array.Fill(samples, double.NaN);
        }
        else if (rateHz is { } rate && !isArrival)
        {
            for (var at = 0; at < samples.Length; at++)
            {
                samples[at] = Of(samples[at], reading.Seconds + (at / rate), isArrival);
            }
        }
        else
        {
            Array.Fill(samples, Of(samples[^1], reading.Seconds, isArrival));
        }
    }

    /// <summary>Writes the last reading.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(_isArrival);
        writer.Write(_rate);
        Write(writer, _last);
        Write(writer, _beforeFall);
    }

    /// <summary>Restores the stored reading.</summary>
    /// <param name="isTimeSure">False if the clock of arrivals may have missed some time. The next rate would then be too high.</param>
    public void Restore(BinaryReader reader, bool isTimeSure)
    {
        var stored = (IsArrival: reader.ReadBoolean(), reader.ReadDouble(), Read(reader), Read(reader));
        if (isTimeSure || !stored.IsArrival)
        {
            (_isArrival, _rate, _last, _beforeFall) = stored;
        }
    }

    private static void Write(BinaryWriter writer, (double Seconds, double Value)? reading)
    {
        writer.Write(reading?.Seconds ?? 0);
        writer.Write(reading?.Value ?? double.NaN);
    }

    private static (double Seconds, double Value)? Read(BinaryReader reader) =>
        (reader.ReadDouble(), reader.ReadDouble()) is (_, not double.NaN) reading ? reading : null;
}
