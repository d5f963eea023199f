using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Checks whether a model that was trained under one data description can continue under another.</summary>
internal static class KnownData
{
    /// <summary>
    /// Names a part of the present data that the model does not know, such as a class or a feature; null if there is none.
    /// </summary>
    /// <param name="known">The description that the model was trained with.</param>
    /// <param name="present">The description of the agents' current data.</param>
    public static string? Lack(DataDescription known, DataDescription present)
    {
        if (known.Measured is not null && LabelsOf(present).Except(LabelsOf(known), StringComparer.Ordinal).FirstOrDefault() is { } label)
        {
            return label;
        }

        if (
            known.Label != present.Label
            || known.Labels != present.Labels
            || known.PredictsInput != present.PredictsInput
            || known.Ahead != present.Ahead
            || (known.IsTexture, known.Bits) != (present.IsTexture, present.Bits)
            || (known.Window?.IsRaw == true) != (present.Window?.IsRaw == true)
            || !LabelsOf(known).SequenceEqual(LabelsOf(present), StringComparer.Ordinal)
            || !AreAlike(known.Window, present.Window)
            || !(known.Shape ?? []).SequenceEqual(present.Shape ?? [])
        )
        {
            return "rows of this form";
        }

        if (ColumnUnits.Lack(known, present) is { } unit)
        {
            return unit;
        }

        var areCommon = (known.Standardize, present.Standardize) is ("pooled" or "given", "pooled" or "given");
        if (known.Standardize != present.Standardize && !areCommon && !known.KeepsScaleFor(present.Standardize))
        {
            return $"rows with standardize: {present.Standardize}";
        }

        if (present.Classes.Except(known.Classes, StringComparer.Ordinal).FirstOrDefault() is { } name)
        {
            return $"the class '{name}'";
        }

        return present.Features.FirstOrDefault(feature => !known.Features.Any(other => Has(other, feature))) is { } column
            ? $"the feature '{column.Input}'"
            : null;
    }

    /// <summary>The names that are not known, also in another letter case or Unicode form.</summary>
    public static IEnumerable<string> Unknown(IEnumerable<string> known, IEnumerable<string> names) =>
        names.ExceptBy(known.Select(ComposedText.Of), ComposedText.Of, StringComparer.OrdinalIgnoreCase);

    /// <summary>The first names after a word for their kind; null without names.</summary>
    public static string? Listed(string kind, IEnumerable<string> names) =>
        names.Distinct(StringComparer.Ordinal).ToList() is [_, ..] all ? $"{kind} {FaultText.Listed(all, most: 3)}" : null;

    // Columns and features are compared by their names, and the step changes only the number of windows.
    private static bool AreAlike(DescribedWindow? known, DescribedWindow? present) =>
        (known?.Samples, known?.RateHz) == (present?.Samples, present?.RateHz);

    // The scale is not compared, because the model keeps its own, whatever the current rows would give.
    private static IEnumerable<string> LabelsOf(DataDescription description) =>
        (description.Measured ?? []).Select(static label =>
            $"the label {LabelMerge.NameOf(label)}{(label.Unit is null ? "" : $" in {label.Unit}")}"
        );

    private static bool Has(DescribedFeature known, DescribedFeature present) =>
        (known.Column, known.Kind, known.Period, known.Offset) == (present.Column, present.Kind, present.Period, present.Offset)
        && !(present.Values ?? []).Except(known.Values ?? [], known.Comparer).Any();
}
