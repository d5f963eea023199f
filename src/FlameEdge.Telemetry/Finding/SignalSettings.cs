using System.Numerics;
using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Chooses window, features and rate for a raw signal, so that gateways with the same sensor agree.</summary>
internal static class SignalSettings
{
    private const string Spectrum = RawFeatures.Spectrum;

    // Each band is then the sum of eight frequencies. With fewer, its power varies too much by chance.
    private const int MinSamples = 256;

    // A fast stream gets a longer window. The steps are coarse, and their limit lies between usual lengths such as 0.128 and 0.16 s.
    private const double ShortestSeconds = 0.14;
    private const int Growth = 8;

    /// <summary>The keys <c>window</c> and <c>features</c>.</summary>
    public static (string Key, JsonNode? Value)[] Window(RawSignal signal)
    {
        // A window of one message never joins two bursts.
        var samples = Math.Max(MinSamples, signal.IsUneven ? NearestPowerOfTwo(signal.Samples) : signal.Samples);
        while (signal.Pause * samples / signal.Samples < ShortestSeconds && samples * Growth <= WindowChecks.MaximumSamples)
        {
            samples *= Growth;
        }

        var features = new JsonArray([.. RawFeatures.Fewest(signal.Fields.Count).Select(static name => (JsonNode)name)]);
        return [("window", new JsonObject { ["samples"] = samples }), ("features", features)];
    }

    /// <summary>Adds the rate to a draft whose window and features are final. They may be those of a gateway without spectra.</summary>
    public static DatasetDraft WithRate(DatasetDraft draft)
    {
        if (draft.Signal is not { RateHz: { } rate } signal || !draft.Settings.Features.Contains(Spectrum))
        {
            return draft;
        }

        // With a rate, a time that is off by two samples ends the window. One of several messages would then never be complete.
        var isOneMessage = !signal.IsUneven && draft.Settings.Window.Samples == signal.Samples;
        return (isOneMessage ? draft : draft.With(("timeField", null))).With(("rateHz", rate));
    }

    /// <summary>What the user should know about a dataset's spectra; empty if it has none.</summary>
    public static IEnumerable<string> NotesOf(DatasetDraft draft)
    {
        var settings = draft.Settings;
        if (!settings.Features.Contains(Spectrum))
        {
            return [];
        }

        var start = $"{settings.Name} gets a spectrum of every {WindowBuffer.LengthsOf(settings).Samples} samples";
        if (settings.RateHz is { } rate)
        {
            var source = draft.Profile is null ? "its messages" : "a sensor profile; change 'rateHz' if your sensor has another";
            return [FormattableString.Invariant($"{start}. The rate of {rate} Hz is from {source}.")];
        }

        var why = draft.Signal?.Rates.Count > 1 ? "Its devices name different rates" : "Its messages name no fixed rate";
        var joined = settings.Window.Samples > draft.Signal?.Samples ? ", also across messages" : string.Empty;
        return
        [
            $"{start}. {why}; the samples are assumed to be evenly spaced{joined}.",
            $"Alarms of {settings.Name} name bands from 1/16 to 16/16. For hertz, set 'rateHz' on each gateway.",
        ];
    }

    private static int NearestPowerOfTwo(int samples) => 1 << BitOperations.Log2((uint)(samples * Math.Sqrt(2)));
}
