using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Checks the settings that make windows of samples.</summary>
internal static class WindowChecks
{
    private const int MaximumSamples = 65_536;

    /// <summary>Each check: the key below the item, whether it is right, and what it must be.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Of(TelemetrySettings settings)
    {
        var window = settings.Window;
        yield return ("window", (window.Samples is null) != (window.Seconds is null), "give samples, or seconds");
        yield return ("window.seconds", window.Seconds is null || (window.Seconds > 0 && settings.RateHz is not null), "it must be above 0, and rateHz be given");
        if ((window.Samples is null) == (window.Seconds is null) || (window.Seconds is not null && settings.RateHz is null))
        {
            yield break;
        }

        var (samples, step) = WindowBuffer.LengthsOf(settings);
        yield return (window.Samples is null ? "window.seconds" : "window.samples", samples is >= 1 and <= MaximumSamples, $"a window has 1 to {MaximumSamples} samples");
        yield return ("window.step", step is >= 1 && step <= samples, "it must be at least one sample and at most the window");
        yield return ("features", settings.Features.Count + settings.Bands.Count > 0 && settings.Features.TrueForAll(WindowFeatures.Known.Contains) && settings.Features.Distinct().Count() == settings.Features.Count, $"name some of {string.Join(", ", WindowFeatures.Known)}, each once");
        yield return ("bands", settings.Bands.Count == 0 || samples >= 2, "a spectrum needs a window of at least 2 samples");
        yield return ("bands", settings.Bands.Count == 0 || (settings.Bands.Count is >= 2 and <= 65 && settings.RateHz is { } rate && settings.Bands[0] >= 0 && settings.Bands[^1] <= rate / 2 && settings.Bands.Zip(settings.Bands.Skip(1)).All(pair => pair.First < pair.Second)), "two or more rising limits in Hz, at most half of rateHz, which must be given");
    }
}
