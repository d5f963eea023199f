using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Predicting.Modules;

/// <summary>What a <see cref="ModuleFile"/> records about its rows: as a <c>model.onnx</c> does, and the scale as plain lists.</summary>
internal static class ModuleMetadata
{
    /// <summary>How outputs become probabilities: <c>softmax</c>, <c>sigmoid</c> or <c>clip</c>.</summary>
    public const string Probabilities = "flameedge.probabilities";

    public const string Softmax = "softmax";
    public const string Sigmoid = "sigmoid";
    public const string Clip = "clip";

    // The module takes (value * scale - mean) / deviation.
    private const string Scale = "flameedge.scale";
    private const string Mean = "flameedge.mean";
    private const string Deviation = "flameedge.deviation";

    /// <summary>The metadata of a run's model; none if its workers agreed on no description.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(DataDescription? description, LossKind loss, ModelOrigin origin)
    {
        if (description is null)
        {
            return [];
        }

        List<KeyValuePair<string, string>> metadata =
        [
            .. ModelMetadata.Of(description, origin, ModelMetadata.Prepared),
            new(Probabilities, FormOf(loss)),
            new(Scale, TextOf(description.Scale)),
        ];
        if (description.Standardize is not ("none" or "local") && FiguresOf(description) is var (mean, deviation))
        {
            metadata.Add(new(Mean, $"[{string.Join(',', mean.Select(TextOf))}]"));
            metadata.Add(new(Deviation, $"[{string.Join(',', deviation.Select(TextOf))}]"));
        }

        return metadata;
    }

    private static string FormOf(LossKind loss) =>
        loss switch
        {
            LossKind.CrossEntropy => Softmax,
            LossKind.BinaryCrossEntropy => Sigmoid,
            _ => Clip,
        };

    private static StandardFigures? FiguresOf(DataDescription description)
    {
        try
        {
            return StandardFigures.Of(description);
        }
        catch (ModelMismatchException)
        {
            // The weights are still of use. Opening the file for predictions names the lack.
            return null;
        }
    }

    private static string TextOf(double value) => value.ToString("R", CultureInfo.InvariantCulture);
}
