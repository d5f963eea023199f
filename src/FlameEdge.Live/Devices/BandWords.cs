using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Live.Devices;

/// <summary>Words for the bands of a spectrum. Their values are logarithms of power, so people get a factor of the amplitude.</summary>
internal static class BandWords
{
    private const int FewestDigits = 2;

    /// <summary>True for a value such as <c>x spectrum 3/16</c> or <c>x 10-50 Hz</c>.</summary>
    public static bool IsBand(string value) =>
        WindowNames.Split(value) is var (_, feature, _) && (feature is null || WindowSpec.Spectra.Contains(feature));

    /// <summary>A text such as <c>1.7 times as strong</c>.</summary>
    /// <param name="value">The band's value.</param>
    /// <param name="usual">The value that it is compared with.</param>
    public static string Strength(double value, double usual)
    {
        var factor = Math.Pow(10, (value - usual) / 2);
        return $"{NumberWords.Of(factor, NumberWords.DigitsFor(FewestDigits, factor, 1))} times as strong";
    }
}
