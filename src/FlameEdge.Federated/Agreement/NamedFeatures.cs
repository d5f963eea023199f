using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Finds the features of a description by their names. As in files, letter case counts only if two names differ by it.</summary>
internal sealed class NamedFeatures(DataDescription description)
{
    private readonly ILookup<string, DescribedFeature> _byName = description.Features.ToLookup(
        static feature => ComposedText.Of(feature.Input),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>The feature that is made from the same column in the same way; null if there is none.</summary>
    public DescribedFeature? Find(DescribedFeature wanted) =>
        _byName[ComposedText.Of(wanted.Input)]
            .Where(feature => (feature.Kind, feature.Period, feature.Offset) == (wanted.Kind, wanted.Period, wanted.Offset))
            .MaxBy(feature => feature.Column == wanted.Column);
}
