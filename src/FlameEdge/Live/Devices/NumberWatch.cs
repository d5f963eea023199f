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

    /// <summary>Uses this model from now on, or none; true where it is another one.</summary>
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

    /// <summary>Takes a window; its values, and behind them how much each label differs from what was expected.</summary>
    public float[] Take(float[] window, TimeSpan now)
    {
        _last = _comparison?.Take([(now, window)])[0];
        return _last is null ? window : [.. window, .. _last.Differences];
    }

    /// <summary>Looks back at what the device has shown; the same windows with their differences.</summary>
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

    /// <summary>What people are told of the last window; null without a model that gives measured values.</summary>
    public IReadOnlyDictionary<string, LiveNumber>? Shown =>
        _last is null
            ? null
            : _used!
                .Model!.Labels.Index()
                .ToDictionary( // Not null: the last window was compared with it.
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

    // A float holds six digits for sure; JSON has no word for what is no number.
    private static double? Rounded(float value) =>
        float.IsFinite(value) ? double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : null;
}
