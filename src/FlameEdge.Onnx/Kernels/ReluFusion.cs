using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Moves a Relu and its gradient into the batch normalization before it. That halves the passes through memory.</summary>
internal static class ReluFusion
{
    /// <summary>Fuses these nodes in a finished graph, where no other node and no output needs the values between them.</summary>
    public static void Apply(GraphProto graph)
    {
        var readers = graph
            .Node.SelectMany(static node => node.Input, static (node, input) => (node, input))
            .ToLookup(static pair => pair.input, static pair => pair.node, StringComparer.Ordinal);
        var outputs = graph.Output.Select(static output => output.Name).ToHashSet(StringComparer.Ordinal);
        var fused = new HashSet<NodeProto>(ReferenceEqualityComparer.Instance);
        foreach (var norm in graph.Node.Where(BatchNorm.Forward.Is))
        {
            if (
                OnlyReader(norm.Output[0]) is { OpType: "Relu" } relu
                && OnlyReader(norm.Output[3]) is { } backward
                && readers[relu.Output[0]].FirstOrDefault(ReluGradient.Operator.Is) is { } gradient
                && ReferenceEquals(OnlyReader(gradient.Output[0]), backward)
            )
            {
                norm.Output[0] = relu.Output[0];
                backward.Input[0] = gradient.Input[0];
                BatchNorm.AddRelu(norm);
                BatchNorm.AddRelu(backward);
                fused.UnionWith([relu, gradient]);
            }
        }

        List<NodeProto> kept = [.. graph.Node.Where(node => !fused.Contains(node))];
        graph.Node.Clear();
        graph.Node.AddRange(kept);

        NodeProto? OnlyReader(string value) => !outputs.Contains(value) && readers[value].ToList() is [var only] ? only : null;
    }
}
