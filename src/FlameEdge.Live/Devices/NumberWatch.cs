using System.Globalization;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The measured values of a device, beside what a model expects.</summary>
internal sealed class NumberWatch
{
    private NumbersInUse? _used;
    private WindowComparison? _comparison;
    private ComparedWindow? _last;

    /// <summary>Switches to this model, or to none. Returns true if the model has changed.</summary>
    public bool Use(NumbersInUse? numbers)
    {
        if (numbers == _used)
        {
            return false;
        }

        _used = numbers;
        _last = null;
        _comparison = numbers?.Model is { } model ? new(model) : null;
        return true;
    }

    /// <summary>Returns the window's values, followed by each label's difference from its expected value.</summary>
    public float[] Take(float[] window, float[] input, TimeSpan now)
    {
        _last = _comparison?.Take([(now, input)])[0];
        return _last is null ? window : [.. window, .. _last.Differences];
    }

    /// <summary>Reads the device's history, and returns its windows with their differences appended.</summary>
    public IReadOnlyList<HistoryRow> Recall(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc)
    {
        if (_used?.Model is not { } model || _comparison is null)
        {
            return rows;
        }

        var past = new WindowComparison(model);
        var compared = past.Take(rows, now, utc);
        _comparison.Complete(past);
        return NumbersInUse.With(rows, compared);
    }

    /// <summary>The measured and expected values of the last window; null without a model that predicts measured values.</summary>
    public IReadOnlyDictionary<string, LiveNumber>? Shown =>
        _last is null
            ? null
            : _used!
                .Model!.Labels.Index()
                .ToDictionary( // The last window was compared with the model, so the model is not null.
                    static label => label.Item.Column,
                    label => new LiveNumber
                    {
                        Unit = label.Item.Unit,
                        Value = Rounded(_last.Measured[label.Index]),
                        Expected = Rounded(_last.Expected[label.Index]),
                        Forecast = _last.Forecast is { } later ? Rounded(later[label.Index]) : null,
                    },
                    StringComparer.Ordinal
                );

    // A float has six reliable digits. JSON cannot represent NaN or infinity.
    private static double? Rounded(float value) =>
        float.IsFinite(value) ? double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : null;
}
