using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Gradients.Rules;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Finds the model files that versions up to 3d9c7400 refuse, or in which they learn fewer tensors.</summary>
internal static class NewerNeeds
{
    /// <summary>True if only a newer agent trains the whole model. False for a file that no version can read.</summary>
    public static bool AreIn(ReadOnlyMemory<byte> content)
    {
        try
        {
            var model = ModelFile.Parse(content.Span, "the model");
            var former = TrainableFile.Of(model.Clone(), "the model", isFormer: true);
            var file = TrainableFile.Of(model, "the model", isFormer: false);
            var graph = file.Graph;
            if (!file.Weights.SequenceEqual(former.Weights) || graph.Graph.Input.Any(WholeNumbers.Takes))
            {
                return true;
            }

            var choices = graph
                .Graph.Node.Where(static node => node.OpType == "Where")
                .Select(static node => node.Output[0])
                .ToHashSet(StringComparer.Ordinal);
            return graph.Graph.Node.Any(node => HasComputedSizes(node, graph, choices))
                || PathOf(file).Any(node => HasNewerRule(node, graph));
        }
        catch (ModelMismatchException)
        {
            return false;
        }
    }

    private static IReadOnlyList<NodeProto> PathOf(TrainableFile file) =>
        new GradientPath(
            file.Graph.Graph,
            file.Graph.Name,
            file.Weights,
            file.Graph.LossOutputs.Select(static output => output.Name),
            []
        ).Nodes;

    private static bool HasComputedSizes(NodeProto node, ForwardGraph graph, HashSet<string> choices) =>
        node.Input is [_, var sizes, ..]
        && (node.OpType == "Pad" ? graph.ConstantOf(sizes) is null : node.OpType == "Expand" && choices.Contains(sizes));

    private static bool HasNewerRule(NodeProto node, ForwardGraph graph) =>
        RecurrentRules.IsRecurrent(node)
        || (node.OpType == "Resize" && node.Text("mode", "nearest") != "nearest")
        || (
            node.OpType.StartsWith("Reduce", StringComparison.Ordinal)
            && node.Input is [_, { Length: > 0 } axes]
            && graph.ConstantOf(axes) is null
        );
}
