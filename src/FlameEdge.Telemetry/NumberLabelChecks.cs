using System.Globalization;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Checks a telemetry dataset's settings for measured values.</summary>
internal static class NumberLabelChecks
{
    // The scores of more labels would not fit the message of a round.
    private const int MaxLabels = 8;
    private const int MaxLags = 16;
    private const int LongestUnit = 16;

    /// <summary>The checks of a dataset whose labels are measured values.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Of(TelemetrySettings settings)
    {
        var label = settings.Label;
        yield return (
            "label",
            label.Topic is null && label.Rules.Count == 0 && label.Otherwise is null,
            "'topic', 'rules' and 'otherwise' give classes: name two or more 'classes', or remove these keys to learn the measured value"
        );
        yield return ("label.fields", label.Field is null || label.Fields.Count == 0, "give one 'field', or several 'fields'");
        yield return (
            "label.fields",
            label.Fields.Count <= MaxLabels
                && label.Fields.TrueForAll(TelemetryChecks.IsName)
                && label.Fields.Distinct().Count() == label.Fields.Count,
            $"name at most {MaxLabels} different fields"
        );
        yield return (
            "label.field",
            label.Field is null || TelemetryChecks.IsName(label.Field),
            "name a field of the messages, such as power"
        );
        yield return (
            "label.unit",
            label.Unit is null || (label.Field is not null && IsUnit(label.Unit)),
            $"it is the unit of 'field' and has at most {LongestUnit} characters; with 'fields', write 'units'"
        );
        yield return (
            "label.units",
            label.Units.Count == 0 || (label.Units.Count == label.Fields.Count && label.Units.TrueForAll(IsUnit)),
            $"write one for each of 'fields', with at most {LongestUnit} characters"
        );
        yield return (
            "label.mean",
            (label.Mean is null) == (label.Deviation is null) && (label.Mean is null || label.Field is not null),
            "for the scale of a 'field', give both 'mean' and 'deviation', or neither"
        );
        yield return ("label.deviation", label.Deviation is null or > 0, "it must be above 0");
        yield return (
            "reservoir.balanced",
            !settings.Reservoir.Balanced,
            "it balances classes, but this dataset has measured values; remove it"
        );
        yield return ("lags", settings.Lags.Count <= MaxLags, $"name at most {MaxLags} times");
        var terms = NumberLabelRules.Of(settings)!; // The labels are measured values, so the rules are not null.
        yield return (
            "fields",
            terms.Ahead is not null
                || terms.Lags.Count > 0
                || settings.Fields.Exists(field => terms.Labels.All(one => one.Column != field)),
            "the label cannot be the only field, because its own value is the answer; name another field, or give 'ahead' or 'lags'"
        );
        foreach (var problem in Times(settings, terms))
        {
            yield return (problem.Key, false, problem.Why);
        }
    }

    /// <summary>Checks that a dataset with classes has no keys for measured values.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> OfClasses(TelemetrySettings settings)
    {
        var label = settings.Label;
        (string Key, bool IsSound)[] keys =
        [
            ("label.fields", label.Fields.Count == 0),
            ("label.unit", label.Unit is null),
            ("label.units", label.Units.Count == 0),
            ("label.mean", label.Mean is null),
            ("label.deviation", label.Deviation is null),
            ("ahead", settings.Ahead is null),
            ("lags", settings.Lags.Count == 0),
        ];
        return keys.Select(static key =>
            (
                key.Key,
                key.IsSound,
                "this key is only for measured values: give the field under 'label' and remove 'classes', or remove this key"
            )
        );
    }

    // Without a rate, the number of windows is unknown. The collector then drops and counts the windows that exceed its memory.
    private static IEnumerable<(string Key, string Why)> Times(TelemetrySettings settings, NumberLabelRules terms)
    {
        var apart = WindowBuffer.IsByTime(settings)
            ? settings.Window.Step ?? settings.Window.Seconds
            : WindowBuffer.LengthsOf(settings).Step / settings.RateHz;
        if (apart is not (> 0 and < double.PositiveInfinity and var seconds))
        {
            yield break;
        }

        foreach (
            var (key, time) in terms.Lags.Select(static lag => ("lags", lag)).Concat(terms.Ahead is { } ahead ? [("ahead", ahead)] : [])
        )
        {
            var windows = time.TotalSeconds / seconds;
            if (windows <= 0.5)
            {
                yield return (
                    key,
                    Text(
                        $"windows are {seconds} s apart, so no two windows are {time.TotalSeconds} s apart; write a longer time, or make windows shorter"
                    )
                );
            }
            else if (windows > WaitingWindows.MaxPerDevice)
            {
                yield return (
                    key,
                    Text(
                        $"{time.TotalSeconds} s span {Math.Ceiling(windows)} windows, but the limit is {WaitingWindows.MaxPerDevice} for each device; "
                    ) + "write a shorter time, or make windows longer"
                );
            }
            else if (key == "ahead" && Math.Ceiling(windows) * WaitingWindows.BytesOf(settings) > WaitingWindows.MaxBytes)
            {
                yield return (
                    key,
                    Text(
                        $"{Math.Ceiling(windows)} windows wait for their label, which takes more than {WaitingWindows.MaxBytes >> 20} MB; "
                    ) + "write a shorter time, make windows longer, or name fewer features"
                );
            }
        }
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static bool IsUnit(string unit) => unit.Length is > 0 and <= LongestUnit && !unit.Any(char.IsControl);
}
