using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Sums the bins of a spectrum that a sensor has computed into the bands of the feature <c>spectrum</c>.</summary>
internal static class SpectrumBins
{
    public const string Amplitude = "amplitude";
    public const string Power = "power";
    public const string Decibel = "decibel";

    /// <summary>What a bin may hold.</summary>
    public static readonly string[] Kinds = [Amplitude, Power, Decibel];

    /// <summary>The power in each band. The first bin holds the mean, and is left out, as is a missing bin.</summary>
    /// <param name="bins">Evenly spaced, from 0 Hz to half the sample rate.</param>
    /// <param name="kind">One of <see cref="Kinds"/>.</param>
    public static double[] PowerOfBands(double[] bins, string kind)
    {
        // A real transform of n samples has n/2 + 1 bins. Its last one belongs to the last band.
        var span = bins.Length & ~1;
        var bands = new double[WindowSpec.SpectrumBands];
        for (var bin = 1; bin < bins.Length; bin++)
        {
            var value = bins[bin];
            var power = kind switch
            {
                Amplitude => value * value,
                Decibel => Math.Pow(10, value / 10),
                _ => Math.Abs(value),
            };
            bands[Math.Min(bands.Length - 1, bin * bands.Length / span)] += double.IsNaN(power) ? 0 : power;
        }

        return bands;
    }
}
