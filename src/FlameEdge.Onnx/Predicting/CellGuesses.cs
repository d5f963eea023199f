using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>The values that an unknown cell of each column may have had. A column without guesses is not tested.</summary>
/// <param name="Numbers">For each of <see cref="MeasuredColumns.Numbers"/>.</param>
/// <param name="Texts">For each of <see cref="MeasuredColumns.Texts"/>.</param>
internal sealed record CellGuesses(float[][] Numbers, string[][] Texts)
{
    // About 95 % of the learned values lie within so many deviations of their mean.
    private const double Deviations = 2;

    // A category may have a thousand texts, and each guess costs a prediction.
    private const int MaxTexts = 16;

    /// <summary>The guesses for a model of classes.</summary>
    /// <param name="local">The figures of a local scale; null for those of the description.</param>
    public static CellGuesses Of(DataDescription description, StandardFigures? local)
    {
        var columns = MeasuredColumns.Of(description);
        var hasFigures = description is { Standardize: "pooled" or "given", HasNeutralScale: false };
        List<(string Input, float Value)> numbers = [];
        var place = 0;
        foreach (var feature in description.Features)
        {
            (double Mean, double Deviation)? figures =
                feature.Kind != "value" ? null
                : local is not null ? (local.Mean[place], local.Deviation[place])
                : description.IsScaledInModel && feature is { Fill: { } fill, FillDeviation: { } spread } ? (fill, spread)
                : hasFigures && feature is { Mean: [var mean], Deviation: [var deviation] } ? (mean, deviation)
                : null;
            numbers.AddRange(NumbersOf(feature, figures, description.Scale).Select(value => (feature.Input, (float)value)));
            place += feature.Width;
        }

        var ofNumbers = numbers.ToLookup(static one => one.Input, static one => one.Value, StringComparer.Ordinal);
        var features = description.Features.ToLookup(static feature => feature.Input, StringComparer.Ordinal);
        return new(
            [.. columns.Numbers.Select(column => ofNumbers[column].ToArray())],
            [.. columns.Texts.Select(column => Spread([.. features[column].SelectMany(TextsOf)]))]
        );
    }

    /// <summary>The texts that a feature knows.</summary>
    public static IReadOnlyList<string> TextsOf(DescribedFeature feature) =>
        feature.Kind == "compass" ? CompassPoints.Names : feature.Values ?? [];

    private static IEnumerable<double> NumbersOf(DescribedFeature feature, (double Mean, double Deviation)? figures, double scale) =>
        figures is var (mean, deviation) ? [(mean - (Deviations * deviation)) / scale, (mean + (Deviations * deviation)) / scale]
        : feature is { Kind: "cycle", Period: { } period }
            ? Enumerable.Range(0, 4).Select(turn => (feature.Offset ?? 0) + (turn * period / 4))
        : [];

    private static string[] Spread(string[] texts) =>
        texts.Length <= MaxTexts ? texts : [.. Enumerable.Range(0, MaxTexts).Select(at => texts[at * (texts.Length - 1) / (MaxTexts - 1)])];
}
