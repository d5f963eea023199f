using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Sums up the readings of a device's open window, so that the history has them even if that window is never complete.</summary>
internal sealed class OpenReadings(int fieldCount)
{
    // A device is silent after this many of its steps, and a minute at least.
    private const int SilentSteps = 4;
    private const double SilentSeconds = 60;

    private readonly (double Low, double High, double Sum, int Count)[] _fields = new (double, double, double, int)[fieldCount];
    private double? _seconds;
    private double _step;

    /// <summary>When the last reading arrived; null if there is none.</summary>
    public double? Arrival { get; private set; }

    /// <summary>The time of the last reading by the device's clock; null if it has none.</summary>
    public double? OwnSeconds { get; private set; }

    /// <summary>True if the next reading is overdue.</summary>
    public bool IsSilent(double now) => _step > 0 && now - Arrival > Math.Max(SilentSeconds, SilentSteps * _step);

    /// <summary>The figures of a field; NaN if it has no value.</summary>
    public (double Low, double Mean, double High) Of(int field) =>
        _fields[field] is { Count: > 0 } one ? (one.Low, one.Sum / one.Count, one.High) : (double.NaN, double.NaN, double.NaN);

    public void Add(TimedReading reading)
    {
        if (reading.Behind == 0 || Arrival is null)
        {
            _step = reading.Seconds > _seconds ? reading.Seconds - _seconds.Value : _step;
            _seconds = reading.Seconds;
            Arrival = reading.Arrival;
            OwnSeconds = reading.Samples.TimeSeconds is null ? null : reading.Seconds;
        }

        for (var field = 0; field < _fields.Length; field++)
        {
            ref var one = ref _fields[field];
            foreach (var value in reading.Samples.Fields[field])
            {
                one =
                    double.IsNaN(value) ? one
                    : one.Count == 0 ? (value, value, value, 1)
                    : (Math.Min(one.Low, value), Math.Max(one.High, value), one.Sum + value, one.Count + 1);
            }
        }
    }

    public void Clear()
    {
        Array.Clear(_fields);
        Arrival = null;
    }
}
