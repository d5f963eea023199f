using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Declared;

/// <summary>Gives a pretrained network a new last layer, with one output for each class. It starts at zero.</summary>
internal static class LastLayer
{
    private const string Name = "new_last_layer";
    private const string Features = "features";

    // Keeps a row of equal features finite.
    private const float LeastVariance = 1e-12f;

    // Scaling removes the mean and the size of a row. Of fewer features, that is too much of what they tell.
    private const int LeastScaled = 16;

    private static readonly string[] s_reshaping = ["Identity", "Flatten", "Reshape", "Squeeze"];

    /// <summary>True if the network gives one value for each class, or one value for two classes.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be understood.</exception>
    public static bool Fits(ModelSpec spec, int classCount)
    {
        var graph = TrainableFile.Read(spec).Graph;
        var sizes = graph.Types.Of(OutputOf(graph))?.Dimensions.Skip(1).Where(static size => size != 1).ToList();

        // The job reports an output of unknown shape.
        return sizes is null || sizes.SequenceEqual([classCount]) || (sizes is [] && classCount == 2);
    }

    /// <summary>The number of features that a new last layer would take; null if the file leaves it open.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be understood.</exception>
    public static int? InputsOf(ModelSpec spec)
    {
        var graph = TrainableFile.Read(spec).Graph;
        return graph.Types.Of(SourceOf(graph))?.Dimensions is [_, > 0 and var width, ..] ? width : null;
    }

    /// <summary>Replaces a last linear layer, or adds one behind the network. The input's sizes must be fixed already.</summary>
    /// <exception cref="ModelMismatchException">The size of the layer's input is unknown.</exception>
    public static TrainableFile Renew(TrainableFile file, int outputs, bool isScaled = false)
    {
        var graph = file.Graph;
        var source = SourceOf(graph);
        if (graph.Types.Of(source)?.Dimensions is not [_, > 0 and var width, ..] sizes)
        {
            throw new ModelMismatchException(
                $"{graph.Name}: the size of '{source}' is unknown, so it gets no new last layer; export it with one"
            );
        }

        var writer = new GraphWriter(graph.Graph);
        var features = writer.Existing(source);
        features = sizes.Count == 2 ? features : writer.Op("Flatten", [writer.Op("GlobalAveragePool", features)], Attributes.Of("axis", 1));
        features = isScaled && width >= LeastScaled ? Scaled(features, width) : features;
        var weight = writer.Add(Tensors.Of(writer.Fresh($"{Name}.weight"), [outputs, width], new float[checked(outputs * width)]));
        var bias = writer.Add(Tensors.Of(writer.Fresh($"{Name}.bias"), [outputs], new float[outputs]));
        var logits = writer.Op("Gemm", [features, weight, bias], Attributes.Of("transB", 1));
        graph.Graph.Output.Clear();
        graph.Graph.Output.Add(new ValueInfoProto { Name = logits.Name });
        ClassifierHead.DropUnread(graph.Graph);
        var renewed = new ForwardGraph(graph.Model, graph.Name);
        return file with { Graph = renewed, Weights = [.. file.Weights.Where(renewed.Initializers.ContainsKey), weight.Name, bias.Name] };
    }

    private static string SourceOf(ForwardGraph graph) => InputOfLinear(graph, OutputOf(graph)) ?? OutputOf(graph);

    // A network may give its features beside other outputs.
    private static string OutputOf(ForwardGraph graph) =>
        graph.LossOutputs.Any(static output => output.Name == Features) && graph.LossOutputs.All(static output => output.Name != "logits")
            ? Features
            : FileModel.LogitsOf(graph);

    // Each row gets the mean 0 and the deviation 1. That needs no figures from other rows, so it also works with private updates.
    private static Value Scaled(Value features, int width)
    {
        var gaps = features - ((1f / width) * features.Sum([1], keep: true));
        return gaps / (((1f / width) * (gaps * gaps).Sum([1], keep: true)) + LeastVariance).Sqrt();
    }

    // Null if the value does not come from a linear layer over rows.
    private static string? InputOfLinear(ForwardGraph graph, string value)
    {
        foreach (var node in graph.Graph.Node.Reverse())
        {
            if (node.Output[0] != value)
            {
                continue;
            }

            var hasStoredSecond = node.Input.Count > 1 && graph.ConstantOf(node.Input[1]) is not null;
            if (node.OpType is "Gemm" or "MatMul")
            {
                return hasStoredSecond && graph.Types.Of(node.Input[0])?.Dimensions.Count == 2 ? node.Input[0] : null;
            }

            if (
                !s_reshaping.Contains(node.OpType)
                && !(node.OpType == "Add" && node.Input.Any(input => graph.ConstantOf(input) is not null))
            )
            {
                return null;
            }

            value = node.OpType == "Add" && !hasStoredSecond ? node.Input[1] : node.Input[0];
        }

        return null;
    }
}
