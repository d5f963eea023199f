using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Finds the classes of a source among those of a job.</summary>
internal static class ClassPlaces
{
    /// <summary>Maps each class of a source to the job's class; -1 for a class that the job does not know.</summary>
    public static int[] Of(LabelKind kind, IReadOnlyList<string> names, DataDescription description)
    {
        var count = Math.Max(description.ClassCount ?? 0, description.Classes.Count);
        if (kind != LabelKind.Names && description.Labels != LabelKind.Names)
        {
            return [.. names.Select((_, number) => number < count ? number : -1)];
        }

        var exact = description.Classes.Index().ToDictionary(known => known.Item, known => known.Index, StringComparer.Ordinal);
        var compared = ReadingRules.Of(description).ComposesNames ? description.Classes.Select(ComposedText.Of) : description.Classes;
        var similar = compared.Index().ToLookup(known => known.Item, known => known.Index, StringComparer.OrdinalIgnoreCase);
        return
        [
            .. names.Select(name =>
                exact.TryGetValue(name, out var place) ? place
                : similar[name].ToArray() is [var only] ? only
                : -1
            ),
        ];
    }
}
