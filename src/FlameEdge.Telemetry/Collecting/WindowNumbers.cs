using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Finds the measured values of each window, for datasets that use them as labels.</summary>
internal sealed class WindowNumbers
{
    private readonly string[] _labels;
    private readonly int[] _fields;
    private readonly WaitingWindows _windows;
    private readonly TelemetryDrops _drops;

    /// <param name="fields">The fields of a window, in order.</param>
    /// <param name="drops">Counts windows that become no row.</param>
    public WindowNumbers(TelemetrySettings settings, IReadOnlyList<string> fields, TelemetryDrops drops)
    {
        _drops = drops;
        // The caller has checked that the labels are measured values.
        _labels = [.. NumberLabelRules.Of(settings)!.Labels.Select(static label => label.Column)];
        _fields = [.. _labels.Select(label => fields.Index().First(field => field.Item == label).Index)];
        _windows = new(settings, (reason, why, count) => drops.Add(reason, string.Empty, why, count));
    }

    /// <inheritdoc cref="WaitingWindows.Progress"/>
    public string? Waiting => _windows.Progress;

    /// <summary>Adds a window. The result includes the rows that now have their label.</summary>
    /// <param name="features">All features of the window.</param>
    public NumberWindow Take(TelemetryDevice device, SampleWindow window, float[] features)
    {
        var taken = _windows.Take(device.Name, window.EndSeconds, Array.ConvertAll(_fields, window.MeanOf), features, window.IsLate);
        if (_windows.NeedsHold)
        {
            _drops.Warn(
                "hold",
                "more than half of the windows find no value at the times of 'ahead' or 'lags'. If the sensor sends only changes, "
                    + "set 'hold' to its longest pause, such as \"12h\": a value then counts until the next one"
            );
        }

        return taken;
    }

    /// <summary>Removes a device's values and waiting windows.</summary>
    public void Forget(TelemetryDevice device) => _windows.Forget(device.Name);

    /// <summary>Further advice for a field that cannot be read.</summary>
    public string Hint(string field) => _labels.Contains(field) ? "; if it names classes, list them under 'classes'" : string.Empty;
}
