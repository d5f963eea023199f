using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Checks the settings that make windows of samples.</summary>
internal static class WindowChecks
{
    /// <summary>The maximum number of samples in a window.</summary>
    public const int MaximumSamples = WindowSpec.MaxSamples;

    private const double LongestSeconds = 7 * 86_400;
    private const double ShortestSeconds = 0.01;

    // A reservoir of 64 MB still holds 128 such rows.
    private const int MaxRawValues = 1 << 17;

    // Each window by time is computed from all its samples.
    private const int MaxOverlapping = 100;

    /// <summary>Returns each check with its key relative to the dataset, whether it passed, and the requirement.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Of(TelemetrySettings settings) =>
        OfLength(settings)
            .Concat(settings.IsMedia ? [] : OfFeatures(settings).Concat(OfRawSamples(settings)))
            .Concat(VibrationChecks.Of(settings))
            .Concat(OfReadings(settings));

    /// <summary>Checks the length and the step, which every window needs.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> OfLength(TelemetrySettings settings) =>
        settings.IsMedia ? MediaChecks.OfWindows(settings) : OfSamples(settings);

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfSamples(TelemetrySettings settings)
    {
        var window = settings.Window;
        if (settings.HasOnlyStates && window is { Samples: null, Seconds: null })
        {
            yield break;
        }

        if ((window.Samples is null) == (window.Seconds is null))
        {
            yield return ("window", false, "give samples, or seconds");
        }
        else if (WindowBuffer.IsByTime(settings))
        {
            yield return (
                "window.seconds",
                window.Seconds is >= ShortestSeconds and <= LongestSeconds,
                "without rateHz it must be from 0.01 to 604800, which is a week"
            );
            yield return (
                "window.step",
                window.Step is not { } step || (step <= window.Seconds && step * MaxOverlapping >= window.Seconds),
                "it must be at least a hundredth of the window and at most the window"
            );
        }
        else
        {
            var (samples, step) = WindowBuffer.LengthsOf(settings);
            yield return (
                window.Samples is null ? "window.seconds" : "window.samples",
                samples is >= 1 and <= MaximumSamples,
                $"a window has 1 to {MaximumSamples} samples"
            );
            yield return ("window.step", step >= 1 && step <= samples, "it must be at least one sample and at most the window");
        }
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfFeatures(TelemetrySettings settings)
    {
        var features = settings.Features;
        var bands = settings.Bands;
        yield return (
            "features",
            features.Count + bands.Count > 0 && features.Distinct().Count() == features.Count,
            $"name some of {string.Join(", ", WindowSpec.Known)}, each once"
        );
        yield return (
            "features",
            !features.Exists(WindowSpec.Spectra.Contains)
                || (!WindowBuffer.IsByTime(settings) && WindowBuffer.LengthsOf(settings).Samples >= WindowSpec.MinForSpectra),
            $"spectrum and envelope need a window of at least {WindowSpec.MinForSpectra} samples; give window.samples, or rateHz"
        );
        if (bands.Count == 0)
        {
            yield break;
        }

        yield return (
            "bands",
            settings.RateHz is null || WindowBuffer.LengthsOf(settings).Samples >= 2,
            "a spectrum needs a window of at least 2 samples"
        );
        yield return (
            "bands",
            bands.Count is >= 2 and <= 65
                && bands[0] >= 0
                && bands[^1] <= settings.RateHz / 2
                && bands.Zip(bands.Skip(1)).All(static pair => pair.First < pair.Second),
            "give rateHz, and two or more rising limits in Hz up to half of rateHz"
        );
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfRawSamples(TelemetrySettings settings) =>
        !settings.Features.Contains(WindowSpec.Raw)
            ? []
            :
            [
                ("features", settings.IsRaw && settings.Bands.Count == 0, "samples must stand alone, without other features and bands"),
                ("features", !WindowBuffer.IsByTime(settings), "samples needs windows of a fixed length; give window.samples, or rateHz"),
                ("features", settings.Ahead is null && settings.Lags.Count == 0, "samples does not work with 'ahead' and 'lags'"),
                (
                    "window.samples",
                    (long)settings.RawSamples * settings.Fields.Count <= MaxRawValues,
                    $"a window of raw samples has at most {MaxRawValues} values of all fields"
                ),
            ];

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfReadings(TelemetrySettings settings)
    {
        yield return (
            "counters",
            settings.Counters.TrueForAll(settings.NumberFields.Contains),
            "each must be one of the fields, or the field of a rule or of measured values"
        );
        if (settings.OfflineTopic is { } topic)
        {
            var problem = TopicFilter.Problem(topic);
            yield return ("offlineTopic", problem is null, problem ?? string.Empty);
            yield return (
                "offlineTopic",
                settings.DeviceLevels.TrueForAll(level => level < topic.Split('/').Length),
                "it must name the device at the level that 'deviceLevel' gives"
            );
        }
    }
}
