using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Chooses the features that monitors and live jobs compute of raw samples.</summary>
internal static class RawFeatures
{
    /// <summary>The feature that windows of enough samples get beside the statistics.</summary>
    public const string Spectrum = "spectrum";

    // A specialist for this many values stays under 1 kB.
    private const int MaxValues = 100;

    /// <summary>The default statistics, and the spectrum if the window is long enough for one.</summary>
    public static List<string> Watched(TelemetrySettings settings) =>
        settings.RawSamples >= WindowSpec.MinForSpectra
            ? [.. new TelemetrySettings().Features, Spectrum]
            : new TelemetrySettings().Features;

    /// <summary>The watched features, with fewer statistics if a row would be too long.</summary>
    public static List<string> OfLiveJob(TelemetrySettings settings)
    {
        var watched = Watched(settings);
        var isTooLong = watched.Contains(Spectrum) && settings.Fields.Count * (watched.Count - 1 + WindowSpec.SpectrumBands) > MaxValues;
        return isTooLong ? Fewest(settings.Fields.Count) : watched;
    }

    /// <summary>The spectrum with mean and deviation, or without them if that keeps a row of these fields short enough.</summary>
    public static List<string> Fewest(int fields) =>
        MaxValues / fields is >= WindowSpec.SpectrumBands and < WindowSpec.SpectrumBands + 2 ? [Spectrum] : ["mean", "std", Spectrum];
}
