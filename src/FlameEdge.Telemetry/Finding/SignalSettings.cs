using System.Numerics;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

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

    // Slower messages of unequal lengths are bursts. Their window leaves room for a shorter one.
    private const double BurstSeconds = 2;
    private const double Room = 0.9;

    /// <summary>The keys <c>window</c> and <c>features</c>, and those that make one window of a burst.</summary>
    public static (string Key, JsonNode? Value)[] Window(RawSignal signal)
    {
        var burst = signal.Parts ?? (HasUnequalBursts(signal) ? new() : null);
        var features = signal.Bins is null ? RawFeatures.Fewest(signal.Fields.Count) : [Spectrum];
        return
        [
            ("burst", burst is null ? null : ToJson(burst)),
            ("bins", signal.Bins),
            ("accelerationUnit", signal.Unit),
            ("window", new JsonObject { ["samples"] = LengthOf(signal) }),
            ("features", ListOf(features)),
        ];
    }

    /// <summary>The value of <c>burst</c>, without the keys that have their defaults.</summary>
    public static JsonObject ToJson(TelemetryBurst burst) =>
        new(
            from key in JsonSerializer.SerializeToNode(burst, TelemetryJson.Default.TelemetryBurst)?.AsObject() ?? []
            where key.Value?.GetValueKind() is not (null or JsonValueKind.False)
            select KeyValuePair.Create(key.Key, key.Value?.DeepClone())
        );

    /// <summary>True if a copy of another gateway's settings keeps all fields of a draft's signal, its bursts and its rate.</summary>
    /// <param name="rateHz">The other gateway's rate; null if it names none.</param>
    public static bool Fits(DatasetDraft draft, TelemetrySettings copy, double? rateHz)
    {
        if (draft.Signal is not { } signal)
        {
            return true;
        }

        var length = LengthOf(signal);
        var isStream = length > signal.Samples && copy.Window.Samples >= signal.Samples;
        var factor = rateHz / signal.RateHz ?? 1;
        return !signal.Fields.Except(copy.Fields).Any()
            && (isStream || copy.Window.Samples == length)
            && Math.Max(factor, 1 / factor) < SignalNames.SameRate;
    }

    /// <summary>Adds the rate to a draft whose window and features are final. They may be those of a gateway without spectra.</summary>
    public static DatasetDraft WithRate(DatasetDraft draft)
    {
        if (draft.Signal is not { RateHz: { } rate } signal || !draft.Settings.Features.Contains(Spectrum))
        {
            return draft;
        }

        // With a rate, a time that is off by two samples ends the window. One of several messages would then never be complete.
        var isOneMessage = signal is { IsUneven: false, IsOfReadings: false } && draft.Settings.Window.Samples == signal.Samples;
        var timed = isOneMessage || draft.Settings.Burst is not null ? draft : draft.With(("timeField", null));
        return timed.With(("rateHz", draft.Settings.RateHz ?? rate));
    }

    /// <summary>Adds the velocity and the bearing's orders to a draft that has its rate, as far as its windows allow them.</summary>
    /// <param name="isCopy">True if the features are those of another gateway, and must stay.</param>
    public static DatasetDraft WithVibration(DatasetDraft draft, bool isCopy = false)
    {
        var settings = draft.Settings;
        if (draft.Signal is not { } signal || !VibrationChecks.HasSignal(settings))
        {
            return draft;
        }

        var hasVelocity =
            !isCopy
            && signal.Unit is not null
            && settings.Features is not [Spectrum]
            && Velocity.Fits(WindowBuffer.LengthsOf(settings).Samples, settings.RateHz);
        return draft.With(
            ("features", ListOf(hasVelocity ? [.. settings.Features, WindowSpec.Velocity] : settings.Features)),
            ("bearingOrders", signal.Orders is { } orders ? ListOf(orders) : null)
        );
    }

    /// <summary>What the user should know about a dataset's spectra; empty if it has none.</summary>
    public static IEnumerable<string> NotesOf(DatasetDraft draft)
    {
        var settings = draft.Settings;
        if (!settings.Features.Contains(Spectrum))
        {
            return [];
        }

        var length = WindowBuffer.LengthsOf(settings).Samples;
        var start = settings.Bins is { } bins
            ? $"{settings.Name} reads spectra of {length} bins from 0 Hz to half the rate, as '{bins}'"
            : $"{settings.Name} gets a spectrum of every {length} samples";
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

    private static JsonArray ListOf(List<string> names) => new([.. names.Select(static name => (JsonNode)name)]);

    private static bool HasUnequalBursts(RawSignal signal) =>
        signal is { IsUneven: true, IsOfReadings: false, Pause: not < BurstSeconds }
        && Room * signal.Fewest >= MinSamples
        && 2 * signal.Fewest >= signal.Samples;

    // A window of one message never joins two bursts.
    private static int LengthOf(RawSignal signal)
    {
        if (signal.Parts is not null || signal.Bins is not null)
        {
            return Math.Min(signal.Fewest, WindowChecks.MaximumSamples);
        }

        if (HasUnequalBursts(signal))
        {
            return 1 << BitOperations.Log2((uint)(Room * signal.Fewest));
        }

        var samples = Math.Max(MinSamples, signal.IsUneven ? NearestPowerOfTwo(signal.Samples) : signal.Samples);
        while (signal.Pause * samples / signal.Samples < ShortestSeconds && samples * Growth <= WindowChecks.MaximumSamples)
        {
            samples *= Growth;
        }

        return samples;
    }

    private static int NearestPowerOfTwo(int samples) => 1 << BitOperations.Log2((uint)(samples * Math.Sqrt(2)));
}
