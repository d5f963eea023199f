using FlameEdge.Onnx.Format;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Applies a rule that changes or replaces the nodes of a graph.</summary>
internal static class Rewriting
{
    /// <summary>
    /// Applies <paramref name="rule"/> to every node, in order. The rule either changes the node and returns null, or appends other nodes
    /// and returns the value that replaces the first output.
    /// </summary>
    public static void Of(GraphProto graph, Func<NodeProto, GraphWriter, Value?> rule)
    {
        var writer = new GraphWriter(graph);
        var nodes = graph.Node.ToList();
        graph.Node.Clear();
        foreach (var node in nodes)
        {
            if (node.Input.Count == 0 || node.Domain is not ("" or "ai.onnx") || rule(node, writer) is not { } value)
            {
                graph.Node.Add(node);
                continue;
            }

            var last = graph.Node[^1];
            last.Output[last.Output.IndexOf(value.Name)] = node.Output[0];
        }
    }

    /// <summary>Removes unread constants, except stored float32 tensors. A program that opens the model would warn of each.</summary>
    public static void DropUnread(GraphProto graph)
    {
        var read = graph
            .Node.SelectMany(static node => node.Input)
            .Concat(graph.Output.Select(static output => output.Name))
            .ToHashSet(StringComparer.Ordinal);
        List<TensorProto> tensors =
        [
            .. graph.Initializer.Where(tensor => read.Contains(tensor.Name) || tensor.DataType == (int)TensorProto.Types.DataType.Float),
        ];
        List<NodeProto> nodes = [.. graph.Node.Where(node => node.OpType != "Constant" || read.Contains(node.Output[0]))];
        graph.Initializer.Clear();
        graph.Initializer.AddRange(tensors);
        graph.Node.Clear();
        graph.Node.AddRange(nodes);
    }

    /// <summary>A node that makes the value called <paramref name="name"/> from another value, in place of its former node.</summary>
    public static NodeProto Cast(Value value, TensorElementType type, string name) =>
        new()
        {
            OpType = "Cast",
            Name = value.Graph.Fresh($"{name}.cast"),
            Input = { value.Name },
            Output = { name },
            Attribute = { Attributes.Of("to", (long)type) },
        };
}
