namespace FlameEdge.Models.Description;

/// <summary>Names of the features that a model takes, one for each of its inputs.</summary>
internal static class FeatureNames
{
    /// <summary>
    /// The names in the model's order, such as <c>temperature</c>, <c>hour (sine)</c>, <c>product = steel</c>; empty for images.
    /// </summary>
    public static IReadOnlyList<string> Of(DataDescription description) =>
        description.IsTexture ? [.. Texture.Names]
        : description.Window is { IsRaw: true } window
            ? [.. description.Features.SelectMany(feature => WindowNames.OfSamples(feature.Column, window.Samples))]
        : [.. description.Features.SelectMany(Of)];

    private static IEnumerable<string> Of(DescribedFeature feature) =>
        feature.Kind switch
        {
            "value" or "lag" or CalendarFeatures.Kind => [feature.Input],
            ChangeFeatures.Kind => ChangeFeatures.NamesOf(feature),
            "category" => (feature.Values ?? []).Select(value => $"{feature.Column} = {value}"),
            _ => [$"{feature.Column} (sine)", $"{feature.Column} (cosine)"],
        };
}
