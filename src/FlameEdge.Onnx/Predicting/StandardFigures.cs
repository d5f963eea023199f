using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Mean and deviation of every feature in the model's order.</summary>
/// <param name="Mean">The mean of each feature.</param>
/// <param name="Deviation">The deviation of each feature.</param>
internal sealed record StandardFigures(double[] Mean, double[] Deviation)
{
    /// <summary>
    /// The means and deviations that the job's workers agreed on. A category gets mean 0 and deviation 1, so its values do not change.
    /// </summary>
    /// <exception cref="ModelMismatchException">The description lacks a mean or a deviation.</exception>
    public static StandardFigures Of(DataDescription description)
    {
        if (description.Shape is not null)
        {
            return new([.. description.Mean ?? throw Missing("the image")], [.. description.Deviation ?? throw Missing("the image")]);
        }

        return new(
            [.. description.Features.SelectMany(feature => FigureOf(feature, feature.Mean, 0))],
            [.. description.Features.SelectMany(feature => FigureOf(feature, feature.Deviation, 1))]
        );
    }

    private static IEnumerable<double> FigureOf(DescribedFeature feature, IReadOnlyList<double>? figure, double neutral) =>
        feature.Kind == "category" ? Enumerable.Repeat(neutral, feature.Width) : figure ?? throw Missing($"column '{feature.Column}'");

    private static ModelMismatchException Missing(string of) => new($"the data description has no mean and deviation of {of}");
}
