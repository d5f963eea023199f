using System.Globalization;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The measured values of a device, beside what a model expects.</summary>
internal sealed class NumberWatch
{
    private NumbersInUse? used;
    private WindowComparison? comparison;
    private ComparedWindow? last;

    /// <summary>Uses this model from now on, or none; true where it is another one.</summary>
    public bool Use(NumbersInUse? numbers)
    {
        if (numbers == used)
        {
            return false;
        }

        used = numbers;
last = null;
        comparison = numbers?.Model is { } model ? new(model) : null;
        return true;
    }

    /// <summary>Takes a window; its values, and behind them how much each label differs from what was expected.</summary>
    public float[] Take(float[] window, TimeSpan now)
    {
        last = comparison?.Take([(now, window)])[0];
        return last is null ? window : [.. window, .. last.Differences];
    }

    /// <summary>Looks back at what the device has shown; the same windows with their differences.</summary>
    public IReadOnlyList<HistoryRow> Recall(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc)
    {
        if (used?.Model is not { } model || comparison is null)
        {
            return rows;
        }

        var past = new WindowComparison(model);
        var compared = past.Take(rows, now, utc);
        comparison.Complete(past);
        return NumbersInUse.With(rows, compared);
    }

    /// <summary>What people are told of the last window; null without a model that gives measured values.</summary>
    public IReadOnlyDictionary<string, LiveNumber>? Shown => last is null ? null : used!.Model!.Labels.Index().ToDictionary( // Not null: the last window was compared with it.
        static label => label.Item.Column,
        label => new LiveNumber { Unit = label.Item.Unit, Value = Rounded(last.Measured[label.Index]), Expected = Rounded(last.Expected[label.Index]), Forecast = last.Forecast is { } later ? Rounded(later[label.Index]) : null },
        StringComparer.Ordinal);

    // A float holds six digits for sure; JSON has no word for what is no number.
    private static double? Rounded(float value) => float.IsFinite(value) ? double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : null;
}
