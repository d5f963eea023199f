using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Finds the measured values and the time of each window, for datasets whose labels they are.</summary>
internal sealed class WindowNumbers
{
    private readonly TelemetrySettings _settings;
    private readonly TimeProvider _time;
    private readonly long _start;
    private readonly string[] _labels;
    private readonly int[] _fields;
    private readonly WaitingWindows _windows;

    /// <param name="settings">The dataset.</param>
    /// <param name="fields">What a window has, in its order.</param>
    /// <param name="time">The clock for windows whose messages bring no time.</param>
    /// <param name="drops">Counts windows that become no row.</param>
    public WindowNumbers(TelemetrySettings settings, IReadOnlyList<string> fields, TimeProvider time, TelemetryDrops drops)
    {
        (_settings, _time, _start) = (settings, time, time.GetTimestamp());
        _labels = [.. NumberTerms.Of(settings)!.Labels.Select(static label => label.Column)]; // The caller knows the labels.
        _fields = [.. _labels.Select(label => fields.Index().First(field => field.Item == label).Index)];
        _windows = new(settings, (reason, why, count) => drops.Add(reason, string.Empty, why, count));
    }

    /// <summary>Takes a window in, and gives those that have their label by it.</summary>
    /// <param name="device">Whose window it is.</param>
    /// <param name="last">The message that completed it.</param>
    /// <param name="window">[fields][samples]</param>
    /// <param name="features">All that it shows.</param>
    public NumberWindow Take(TelemetryDevice device, TelemetrySamples last, double[][] window, float[] features)
    {
        var sample = 1 / _settings.RateHz ?? 0;
        var later = device.Windows.Later * sample;
        var end = last.TimeSeconds is { } first ? first + ((last.Count - 1) * sample) : _time.GetElapsedTime(_start).TotalSeconds;
        return _windows.Take(device.Name, end - later, [.. _fields.Select(field => WindowFeatures.MeanOf(window[field]))], features);
    }

    /// <summary>What else may help where a field cannot be read.</summary>
    public string Hint(string field) => _labels.Contains(field) ? "; if it names classes, list them under 'classes'" : string.Empty;
}
