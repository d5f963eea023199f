using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Converts times to seconds. Without <c>timeUnitSeconds</c>, the unit of a number follows from its size.</summary>
/// <remarks>
/// A counter of milliseconds since a device started reaches the size of seconds since 1970 after ten days. It is recognised by the device's
/// earlier times, or by <c>rateHz</c>.
/// </remarks>
internal sealed class TimeUnits(TelemetrySettings settings)
{
    /// <summary>Larger numbers are no seconds since 1970. This is the year 2052.</summary>
    public const double MaxSeconds = 2.6e9;

    // The year 1998. Clocks that were never set often start in 2000.
    private const double LeastSeconds = 9e8;

    // In the next larger unit, these would be times after the year 5000.
    private const double LeastMicroseconds = 1e14;
    private const double LeastNanoseconds = 1e17;

    private const double DayMilliseconds = 86_400_000;
    private readonly Dictionary<string, Last> _last = new(StringComparer.Ordinal);

    /// <summary>Converts a time to seconds without the device's history, to order the readings of one message.</summary>
    public double Roughly(ReadingTime time) =>
        time switch
        {
            { Kind: not ReadingTime.Kinds.Number } => time.Value,
            _ when settings.GivenTimeUnitSeconds is { } unit => time.Value * unit,
            { Value: >= LeastNanoseconds } => time.Value / 1e9,
            { Value: >= LeastMicroseconds } => time.Value / 1e6,
            { Value: >= LeastSeconds and < MaxSeconds } => time.Value,
            _ => Milliseconds(time.Value),
        };

    /// <summary>The seconds of a device's next reading; null for a time that is only relative.</summary>
    /// <param name="time">The time in the message.</param>
    /// <param name="count">The number of samples in the reading.</param>
    public double? SecondsOf(ReadingTime time, string device, int count)
    {
        if (
            time is not { Kind: ReadingTime.Kinds.Number, Value: >= LeastSeconds - DayMilliseconds and < MaxSeconds }
            || settings.GivenTimeUnitSeconds is not null
        )
        {
            return time.Kind == ReadingTime.Kinds.Relative ? null : Roughly(time);
        }

        var isKnown = _last.TryGetValue(device, out var last);
        var isCounter = time.Value < LeastSeconds || (isKnown && IsCounter(time.Value - last.Number, last));
        if (!isKnown && _last.Count >= settings.MostNames)
        {
            _last.Clear();
        }

        _last[device] = new(time.Value, count, isCounter);
        return isCounter ? Milliseconds(time.Value) : time.Value;
    }

    /// <summary>Writes the last time of each device whose time is a counter. Without it, that time would be read as seconds.</summary>
    public void Write(BinaryWriter writer)
    {
        var counters = _last.Where(static one => one.Value.IsCounter && one.Key.Length <= StoredBytes.LongestName).ToList();
        writer.Write(counters.Count);
        foreach (var (device, last) in counters)
        {
            writer.Write(device);
            writer.Write(last.Number);
            writer.Write(last.Count);
        }
    }

    /// <summary>Restores the stored last times.</summary>
    public void Restore(BinaryReader reader)
    {
        for (var left = reader.ReadCount(); left > 0; left--)
        {
            _last[reader.ReadString()] = new(reader.ReadDouble(), reader.ReadInt32(), IsCounter: true);
        }
    }

    private static double Milliseconds(double number) => number * TelemetrySettings.DefaultTimeUnitSeconds;

    private bool IsCounter(double step, Last last) =>
        (step * settings.RateHz / last.Count) switch
        {
            > 0.5 and < 2 => false,
            > 900 and < 1100 => true,
            _ => last.IsCounter && Math.Abs(step) <= DayMilliseconds,
        };

    private readonly record struct Last(double Number, int Count, bool IsCounter);
}
