using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>Finds the logits of a classifier. Keras and scikit-learn append nodes for probabilities, labels, and tables of both.</summary>
internal static class ClassifierHead
{
    // Exporters write shorter chains. The limit is needed because the graph is not yet checked for cycles.
    private const int MaxSteps = 8;

    /// <summary>
    /// If the output of <paramref name="graph"/> is computed from logits, makes the logits the output and removes the unused nodes.
    /// </summary>
    public static void Remove(GraphProto graph)
    {
        var makers = graph
            .Node.SelectMany(node => node.Output.Select(output => (output, node)))
            .DistinctBy(pair => pair.output)
            .ToDictionary(pair => pair.output, pair => pair.node, StringComparer.Ordinal);
        var scores = graph.Output.Where(output => !IsLabel(output)).ToList();
        if (
            scores is not [{ Name: not "logits" } score]
            || (LogitsOf(score.Name, makers) ?? (graph.Output.Count > 1 ? score.Name : null)) is not { } logits
        )
        {
            return;
        }

        graph.Output.Clear();
        graph.Output.Add(new ValueInfoProto { Name = logits });
        DropUnread(graph);
    }

    /// <summary>
    /// Turns the single logit z of a binary classifier into the two logits 0 and z, whose softmax equals the sigmoid of z. Returns their
    /// name.
    /// </summary>
    public static string Widen(GraphProto graph, string output)
    {
        var z = graph.Node.FirstOrDefault(node => node.OpType == "Sigmoid" && node.Output[0] == output)?.Input[0] ?? output;
        var writer = new GraphWriter(graph);
        // Use a Constant node, because a stored tensor would be trained.
        var isSecond = writer.Op("Constant", [], Attributes.Of("value", Tensors.Of("", [1, 2], [0f, 1f])));
        var logits = writer.Op("Mul", writer.Existing(z), isSecond).Name;
        graph.Output.Clear();
        graph.Output.Add(new ValueInfoProto { Name = logits });
        DropUnread(graph);
        return logits;
    }

    private static bool IsLabel(ValueInfoProto output) =>
        output.Type?.TensorType is { } type && (DataType)type.ElemType is DataType.Int64 or DataType.Int32 or DataType.String;

    // Returns null if the value is not a probability. Older operator sets wrap Softmax in changes of shape.
    private static string? LogitsOf(string value, Dictionary<string, NodeProto> makers)
    {
        for (var step = 0; step < MaxSteps && makers.GetValueOrDefault(value) is { Input: [var source, ..] } node; step++)
        {
            switch (node.OpType)
            {
                case "Softmax" when node.Int("axis", -1) is -1 or 1:
                    return source;
                case "Concat" when node.Input is [var negative, var positive] && IsOneMinus(negative, positive, makers):
                    return positive;
                case "ZipMap" or "Identity" or "Cast" or "Reshape":
                    value = source;
                    break;
                default:
                    return null;
            }
        }

        return null;
    }

    // For two classes, scikit-learn writes the probabilities 1 - p and p.
    private static bool IsOneMinus(string negative, string positive, Dictionary<string, NodeProto> makers) =>
        makers.GetValueOrDefault(positive) is { OpType: "Sigmoid" }
        && makers.GetValueOrDefault(negative) is { OpType: "Sub", Input: [_, var p] }
        && p == positive;

    private static void DropUnread(GraphProto graph)
    {
        var read = graph.Output.Select(output => output.Name).ToHashSet(StringComparer.Ordinal);
        List<NodeProto> nodes = [];
        foreach (var node in graph.Node.Reverse().Where(node => node.Output.Any(read.Contains)))
        {
            nodes.Add(node);
            read.UnionWith(node.Input);
        }

        List<TensorProto> stored = [.. graph.Initializer.Where(tensor => read.Contains(tensor.Name))];
        graph.Node.Clear();
        graph.Node.AddRange(nodes.AsEnumerable().Reverse());
        graph.Initializer.Clear();
        graph.Initializer.AddRange(stored);
    }
}
