using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>The names of a window's values, such as <c>a1 rms</c>, <c>a1 spectrum 3/16</c> and <c>a1 4-32 Hz</c>.</summary>
internal static class WindowNames
{
    private const string Hertz = " Hz";
    private const int MaxDecimals = 8;

    // Maps the part of a name after the field to the feature that produces the value.
    private static readonly Dictionary<string, string> s_features = WindowSpec
        .Known.Append(WindowSpec.Velocity)
        .SelectMany(static feature => EndsOf(feature).Select(end => KeyValuePair.Create(end, feature)))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>The names of a field's values, in their order.</summary>
    /// <param name="field">A field of telemetry, or a column.</param>
    /// <param name="features">Some of <see cref="WindowSpec.Known"/>.</param>
    /// <param name="bands">Limits in Hz; empty for none.</param>
    public static IEnumerable<string> Of(string field, IEnumerable<string> features, IReadOnlyList<double> bands) =>
        features
            .SelectMany(EndsOf)
            .Concat(bands.Zip(bands.Skip(1), static (from, to) => $"{from}-{to}{Hertz}"))
            .Select(end => $"{field} {end}");

    /// <summary>The names of a field's raw samples, such as <c>a1 sample 3/256</c>.</summary>
    public static IEnumerable<string> OfSamples(string field, int samples) =>
        Enumerable.Range(1, samples).Select(sample => string.Create(CultureInfo.InvariantCulture, $"{field} sample {sample}/{samples}"));

    /// <summary>The samples of a field if the names begin with those of <see cref="OfSamples"/>; otherwise 0.</summary>
    public static int SamplesIn(IReadOnlyList<string> names) =>
        names is [var first, ..]
        && first.Split(" sample 1/") is [_, .., var count]
        && int.TryParse(count, CultureInfo.InvariantCulture, out var samples)
            ? samples
            : 0;

    /// <summary>Splits a name into its field and its feature or band, such as <c>4-32</c>; null if no window has such a value.</summary>
    public static (string Field, string? Feature, string? Band)? Split(string name)
    {
        var last = name.LastIndexOf(' ');
        var before = last > 0 ? name.LastIndexOf(' ', last - 1) : -1;
        foreach (var blank in (ReadOnlySpan<int>)[last, before])
        {
            if (blank > 0 && s_features.TryGetValue(name[(blank + 1)..], out var feature))
            {
                return (name[..blank], feature, null);
            }
        }

        return before > 0 && name.EndsWith(Hertz, StringComparison.Ordinal) ? (name[..before], null, name[(before + 1)..last]) : null;
    }

    /// <summary>The name in texts for people. With a rate, <c>a1 spectrum 3/16</c> becomes <c>a1 spectrum 200-300 Hz</c>.</summary>
    /// <param name="name">The name of a value.</param>
    /// <param name="rateHz">Samples a second; null if unknown.</param>
    public static string InHertz(string name, double? rateHz)
    {
        if (rateHz is not { } rate || Split(name) is not (var field, { } feature, _) || !WindowSpec.Spectra.Contains(feature))
        {
            return name;
        }

        var band = EndsOf(feature).ToList().IndexOf(name[(field.Length + 1)..]);
        var width = rate / 2 / WindowSpec.SpectrumBands;

        // The width keeps at least two digits.
        var format = $"0.{new string('#', Math.Clamp(1 - (int)Math.Floor(Math.Log10(width)), 0, MaxDecimals))}";
        return $"{field} {feature} {Limit(band)}-{Limit(band + 1)}{Hertz}";

        string Limit(int place) => (place * width).ToString(format, CultureInfo.InvariantCulture);
    }

    /// <summary>The distinct fields in the given names.</summary>
    public static string[] FieldsOf(IEnumerable<string> names) =>
        [.. names.Select(static name => Split(name)?.Field).OfType<string>().Distinct(StringComparer.Ordinal)];

    /// <summary>The distinct features in the given names.</summary>
    public static string[] FeaturesOf(IEnumerable<string> names) =>
        [.. names.Select(static name => Split(name)?.Feature).OfType<string>().Distinct(StringComparer.Ordinal)];

    private static IEnumerable<string> EndsOf(string feature) =>
        WindowSpec.Spectra.Contains(feature)
            ? Enumerable.Range(1, WindowSpec.SpectrumBands).Select(band => $"{feature} {band}/{WindowSpec.SpectrumBands}")
            : [feature];
}
