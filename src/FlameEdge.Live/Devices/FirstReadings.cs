using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Devices;

/// <summary>The newest readings of a device whose first window takes long, for example an hour for a smart plug.</summary>
/// <param name="fields">The dataset's fields.</param>
internal sealed class FirstReadings(IReadOnlyList<string> fields)
{
    // Fast devices have a window by then, and so never show single readings.
    private static readonly TimeSpan s_showAfter = TimeSpan.FromSeconds(10);
    private readonly double[] _values = Row.Unknown<double>(fields.Count);
    private TimeSpan? _since;

    /// <summary>True once the first window has been awaited for a while.</summary>
    public bool AreShown { get; private set; }

    /// <summary>The readings by the names of their fields.</summary>
    public IReadOnlyDictionary<string, double> Shown =>
        _values
            .Index()
            .Where(static one => !double.IsNaN(one.Item))
            .Take(ShownValues.MaxCount)
            .ToDictionary(one => fields[one.Index], static one => ShownValues.Round(one.Item, width: 0), StringComparer.Ordinal);

    public void Take(int field, double value, TimeSpan now)
    {
        if (field < fields.Count && double.IsFinite(value))
        {
            _values[field] = value;
            _since ??= now;
        }
    }

    public void Tick(TimeSpan now) => AreShown = now - _since >= s_showAfter;

    /// <summary>The time until the readings are shown; null if they are, or if there are none.</summary>
    public TimeSpan? UntilShown(TimeSpan now) => AreShown ? null : _since + s_showAfter - now;
}
