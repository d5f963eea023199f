using System.Numerics;

namespace FlameEdge.Data;

/// <summary>The RMS of a vibration's velocity in mm/s, in the band of ISO 20816, from the spectrum of its acceleration.</summary>
internal static class Velocity
{
    /// <summary>The unit of the result.</summary>
    public const string Unit = "mm/s";

    /// <summary>The lowest sample rate. Below 2000 Hz, the band ends at half the rate.</summary>
    public const double LeastRateHz = 1000;

    /// <summary>The shortest time of a spectrum. With less, a tone of 20 Hz is off by more than 2 %.</summary>
    public const double LeastSeconds = 0.16;

    private const double LowestHz = 10;
    private const double HighestHz = 1000;
    private const double Gravity = 9.80665;

    // The share of a signal's power that a Hann window keeps.
    private const double HannPower = 0.375;

    /// <summary>The units of an acceleration.</summary>
    public static IReadOnlyList<string> AccelerationUnits { get; } = ["g", "mg", "m/s2"];

    /// <summary>One of <see cref="AccelerationUnits"/> for a text such as <c>G</c> or <c>m/s²</c>; null for any other.</summary>
    public static string? AccelerationUnitOf(string? text) =>
        text?.Trim().ToLowerInvariant() switch
        {
            "g" => "g",
            "mg" => "mg",
            "m/s2" or "m/s²" or "m/s^2" or "m/s/s" => "m/s2",
            _ => null,
        };

    /// <summary>True if windows of this length and rate give a velocity.</summary>
    public static bool Fits(int samples, double? rateHz) => rateHz >= LeastRateHz && LengthOf(samples) / rateHz >= LeastSeconds;

    /// <summary>The number of bins that <see cref="Of"/> needs.</summary>
    public static int BinsOf(int samples, double rateHz) =>
        (int)Math.Min(LengthOf(samples) >> 1, Math.Floor(HighestHz * LengthOf(samples) / rateHz) + 1);

    /// <summary>The velocity in mm/s.</summary>
    /// <param name="tapered">The power of the acceleration's first bins under a Hann window.</param>
    /// <param name="samples">The length of the window.</param>
    /// <param name="unit">One of <see cref="AccelerationUnits"/>.</param>
    public static double Of(ReadOnlySpan<double> tapered, int samples, double rateHz, string? unit)
    {
        var binHz = rateHz / LengthOf(samples);
        var sum = 0.0;
        for (var bin = (int)Math.Ceiling(LowestHz / binHz); bin < tapered.Length; bin++)
        {
            // The window spreads a tone over its neighbours, and the lower one weighs more. The second factor takes that back.
            var inverse = 1.0 / bin / bin;
            sum += tapered[bin] * inverse * (1 - inverse);
        }

        return MillimetresOf(unit) * Math.Sqrt(2 * sum / HannPower) / (Math.Tau * binHz);
    }

    // A spectrum uses the newest samples whose count is a power of two.
    private static int LengthOf(int samples) => 1 << BitOperations.Log2((uint)samples);

    private static double MillimetresOf(string? unit) =>
        unit switch
        {
            "g" => 1000 * Gravity,
            "mg" => Gravity,
            "m/s2" => 1000,
            _ => throw new ArgumentOutOfRangeException(nameof(unit), unit, "no unit of an acceleration"),
        };
}
