using System.Globalization;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Samples;

/// <summary>The labels of samples.</summary>
/// <param name="Names">The names of the classes 0 to n-1, or of the measured values.</param>
/// <param name="Classes">The class of each sample; all 0 for measured values.</param>
internal sealed record SampleLabels(LabelKind Kind, string[] Names, int[] Classes)
{
    /// <summary>The array that holds the labels; null for folders.</summary>
    public string? Source { get; init; }

    /// <summary>The measured values: [samples, names]; null for classes.</summary>
    public double[]? Values { get; init; }

    /// <summary>False if the samples have no labels, and count as one class.</summary>
    public bool AreGiven { get; private init; } = true;

    /// <summary>The labels of samples that have none.</summary>
    public static SampleLabels None(int count) => new(LabelKind.Numbers, ["0"], new int[count]) { AreGiven = false };

    /// <summary>Classes by name, in ordinal order.</summary>
    public static SampleLabels Named(IReadOnlyList<string> classes)
    {
        string[] names = [.. classes.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        return new(LabelKind.Names, names, [.. classes.Select(name => Array.BinarySearch(names, name, StringComparer.Ordinal))]);
    }

    /// <summary>Classes by number, counted from 0.</summary>
    public static SampleLabels Numbered(int[] classes, int count) =>
        new(
            LabelKind.Numbers,
            [.. Enumerable.Range(0, count).Select(static number => number.ToString(CultureInfo.InvariantCulture))],
            classes
        );
}
