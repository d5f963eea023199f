namespace FlameEdge.Models.Description;

/// <summary>The columns from which a job's features are made. Each column is listed once.</summary>
/// <param name="Numbers">Columns that hold numbers, in the order of their first feature.</param>
/// <param name="Texts">Columns that hold texts, in the same order: compass points and categories.</param>
public sealed record MeasuredColumns(IReadOnlyList<string> Numbers, IReadOnlyList<string> Texts)
{
    /// <summary>The columns of a description; none for images.</summary>
    public static MeasuredColumns Of(DataDescription description)
    {
        var byKind = description.Features.ToLookup(IsText, feature => feature.Input);
        return new([.. byKind[false].Distinct(StringComparer.Ordinal)], [.. byKind[true].Distinct(StringComparer.Ordinal)]);
    }

    /// <summary>True if the feature is made from a text.</summary>
    public static bool IsText(DescribedFeature feature) => feature.Kind is "compass" or "category";
}
