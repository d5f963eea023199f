using System.Globalization;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Detecting.Points;

/// <summary>How a value of a window grows with vibration.</summary>
internal enum Scale
{
    /// <summary>It tells no size, as the kurtosis.</summary>
    None,

    /// <summary>The mean of a field without a spectrum, such as a temperature. It may be zero or negative.</summary>
    Amount,

    /// <summary>The same for a sensor's own figure of vibration.</summary>
    Figure,

    /// <summary>It is proportional to the amplitude, as the deviation.</summary>
    Amplitude,

    /// <summary>The logarithm of a power, as a band.</summary>
    Power,
}

/// <summary>What a value of a window means. Amplitudes are compared by their levels, which are logarithms of power like a band's.</summary>
/// <param name="Band">Its place among the bands of a spectrum, from 0; null for any other value.</param>
internal readonly record struct ValueKind(Scale Scale, int? Band = null)
{
    // A dead sensor has no amplitude, and its level must be finite.
    private const double LeastAmplitude = 1e-30;

    /// <summary>The kinds of a window's values. Only a field with a spectrum has amplitudes.</summary>
    public static ValueKind[] Of(IReadOnlyList<string> names)
    {
        var parts = names.Select(WindowNames.Split).ToList();
        var signals = parts.Where(static part => part is { } known && IsBand(known.Feature)).Select(static part => part?.Field).ToHashSet();
        return
        [
            .. parts.Select<(string Field, string? Feature, string? Band)?, ValueKind>(
                (part, place) =>
                    part switch
                    {
                        null or { Feature: "kurtosis" or "min" or "max" } => default,
                        { Feature: null } => new(Scale.Power),
                        { Feature: var feature } when IsBand(feature) => new(Scale.Power, BandOf(names[place])),
                        { Feature: "mean", Field: var field } when signals.Contains(field) => default,
                        { Feature: "mean", Field: var field } => new(OperatingFields.IsFigure(field) ? Scale.Figure : Scale.Amount),
                        { Field: var field } => new(signals.Contains(field) ? Scale.Amplitude : Scale.None),
                    }
            ),
        ];
    }

    /// <summary>True for the values that tell how strongly a signal vibrates.</summary>
    public bool IsVibration => Scale is Scale.Amplitude or Scale.Power;

    /// <summary>The level of a value. It is the value itself, unless that is an amplitude.</summary>
    public double LevelOf(double value) => Scale == Scale.Amplitude ? 2 * Math.Log10(Math.Max(value, LeastAmplitude)) : value;

    /// <summary>The reverse of <see cref="LevelOf"/>.</summary>
    public double ValueOf(double level) => Scale == Scale.Amplitude ? Math.Pow(10, level / 2) : level;

    /// <summary>The level at this many times the amplitude; NaN if that has no meaning.</summary>
    public double Times(double level, double factor) =>
        IsVibration ? level + (2 * Math.Log10(factor))
        : Scale is Scale.Amount or Scale.Figure && level > 0 ? level * factor
        : double.NaN;

    /// <summary>How many times the amplitude of one level is that of another.</summary>
    public double Factor(double level, double other) => IsVibration ? Math.Pow(10, (level - other) / 2) : level / other;

    private static bool IsBand(string? feature) => feature is null || WindowSpec.Spectra.Contains(feature);

    private static int BandOf(string name) =>
        int.Parse(name.AsSpan()[(name.LastIndexOf(' ') + 1)..name.LastIndexOf('/')], CultureInfo.InvariantCulture) - 1;
}
