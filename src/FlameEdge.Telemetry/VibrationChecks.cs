using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Checks the feature <c>velocity</c> and the key <c>bearingOrders</c>.</summary>
internal static class VibrationChecks
{
    // A shorter window has too few strikes of a bearing.
    private const int FewestSamples = 256;

    /// <summary>True if the windows are samples of a known rate, whose spectrum a monitor watches.</summary>
    public static bool HasSignal(TelemetrySettings settings) =>
        settings is { IsMedia: false, Bins: null, RateHz: not null }
        && WindowBuffer.LengthsOf(settings).Samples >= FewestSamples
        && settings.Watched().Features.Contains(RawFeatures.Spectrum);

    /// <inheritdoc cref="WindowChecks.Of"/>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Of(TelemetrySettings settings)
    {
        if (settings.Features.Contains(WindowSpec.Velocity))
        {
            yield return (
                "features",
                settings is { IsMedia: false, Bins: null, AccelerationUnit: not null },
                "velocity needs the samples of an accelerometer; set 'accelerationUnit' to g, mg or m/s2"
            );
            yield return (
                "features",
                Velocity.Fits(WindowBuffer.LengthsOf(settings).Samples, settings.RateHz),
                FormattableString.Invariant($"velocity needs a rateHz of at least {Velocity.LeastRateHz}, ")
                    + FormattableString.Invariant($"and a power of two of samples that lasts at least {Velocity.LeastSeconds} s, ")
                    + "such as 2048 at 12800 Hz; use a longer window, or remove velocity"
            );
        }

        if (settings.BearingOrders is { } orders)
        {
            yield return (
                "bearingOrders",
                orders is [var outer, var inner] && outer != inner && orders.TrueForAll(TelemetryChecks.IsName),
                """name the field of the outer race and that of the inner race, such as ["bpfo", "bpfi"]"""
            );
            yield return (
                "bearingOrders",
                HasSignal(settings),
                $"it needs rateHz, the feature spectrum, and windows of at least {FewestSamples} samples"
            );
        }
    }
}
