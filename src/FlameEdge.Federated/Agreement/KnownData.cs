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

        if (present.Classes.Except(known.Classes, StringComparer.Ordinal).FirstOrDefault() is { } name)
        {
            return $"the class '{name}'";
        }

        return present.Features.FirstOrDefault(feature => !known.Features.Any(other => Has(other, feature))) is { } column
            ? $"the feature '{column.Input}'"
            : null;
    }

    // Columns and features are compared by their names, and the step changes only the number of windows.
    private static bool AreAlike(DescribedWindow? known, DescribedWindow? present) =>
        (known?.Samples, known?.RateHz) == (present?.Samples, present?.RateHz);

    // The scale is not compared, because the model keeps its own, whatever the current rows would give.
    private static IEnumerable<string> LabelsOf(DataDescription description) =>
        (description.Measured ?? []).Select(static label => $"the label '{label.Column}'{(label.Unit is null ? "" : $" in {label.Unit}")}");

    private static bool Has(DescribedFeature known, DescribedFeature present) =>
        (known.Column, known.Kind, known.Period, known.Offset) == (present.Column, present.Kind, present.Period, present.Offset)
        && !(present.Values ?? []).Except(known.Values ?? [], StringComparer.Ordinal).Any();
}
