using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;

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
        var scores = graph.Output.Where(output => !FileLabel.IsLabel(output)).ToList();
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

    /// <summary>Makes the output a row of <paramref name="width"/> values for the job's loss. Returns its name if it has changed.</summary>
    public static string? Fit(ForwardGraph forward, string output, int width, PredictionKind predicts, SampleLayout layout)
    {
        var graph = forward.Graph;
        var sizes = forward.Types.Of(output)?.Dimensions.Skip(1).ToList() ?? [];
        var isWhole = sizes.Count > 0 && sizes.Aggregate(1.0, static (product, size) => product * size) == width;
        var writer = new GraphWriter(graph);
        var logit = writer.Existing(
            graph.Node.FirstOrDefault(node => node.OpType == "Sigmoid" && node.Output[0] == output)?.Input[0] ?? output
        );
        var fitted = predicts switch
        {
            PredictionKind.Class when width == 2 && sizes is [1] => Widened(logit),
            _ when !isWhole => writer.Existing(output),
            PredictionKind.Classes => Flat(logit),
            PredictionKind.Input when layout.Order is not null => Flattened(layout.Restore(writer.Existing(output))),
            _ => Flat(writer.Existing(output)),
        };
        if (fitted.Name == output)
        {
            return null;
        }

        graph.Output.Clear();
        graph.Output.Add(new ValueInfoProto { Name = fitted.Name });
        DropUnread(graph);
        return fitted.Name;

        Value Flat(Value value) => sizes.Count == 1 ? value : Flattened(value);

        Value Flattened(Value value) => writer.Op("Flatten", [value], Attributes.Of("axis", 1));
    }

    // The softmax of the two logits 0 and z equals the sigmoid of z. A Constant node is used, because a stored tensor would be trained.
    private static Value Widened(Value z) => z * z.Graph.Op("Constant", [], Attributes.Of("value", Tensors.Of("", [1, 2], [0f, 1f])));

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

    /// <summary>Removes the nodes and tensors that no output needs.</summary>
    public static void DropUnread(GraphProto graph)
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
