using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>
/// Replaces operators whose shapes the runtime cannot infer with simpler ones, so that later nodes can be differentiated.
/// </summary>
internal static class Decompositions
{
    /// <summary>
    /// Replaces the GroupNormalization nodes of <paramref name="graph"/>, which uses operator set <paramref name="opset"/>.
    /// </summary>
    public static void Apply(GraphProto graph, long opset) =>
        Rewriting.Of(graph, (node, writer) =>
            node.OpType == "GroupNormalization" && node.Input.Count == 3 ? GroupNormalization(node, writer, perGroup: opset < 21) : null
        );

    // Normalizes each group like a channel of InstanceNormalization. Operator set 18 scales per group, set 21 per channel.
    private static Value GroupNormalization(NodeProto node, GraphWriter writer, bool perGroup)
    {
        var x = writer.Existing(node.Input[0]);
        var scale = writer.Existing(node.Input[1]);
        var bias = writer.Existing(node.Input[2]);
        var count = node.Int("num_groups", 1);
        var epsilon = Attributes.Of("epsilon", node.Float("epsilon", 1e-5f));
        var groups = x.Reshape(0, count, -1);
        if (perGroup)
        {
            return writer.Op("InstanceNormalization", [groups, scale, bias], epsilon).Reshape(x.Shape());
        }

        var ones = Repeated(writer, 1, count);
        var zeros = Repeated(writer, 0, count);
        var normalized = writer.Op("InstanceNormalization", [groups, ones, zeros], epsilon);
        var channels = writer.Op("Concat", [writer.Integers(0), scale.Shape(), writer.Integers(-1)], Attributes.Of("axis", 0));
        return ((normalized.Reshape(channels) * scale.Unsqueeze(1)) + bias.Unsqueeze(1)).Reshape(x.Shape());
    }

    // Uses a node, because a stored tensor would be treated as a weight.
    private static Value Repeated(GraphWriter writer, float value, long count) =>
        writer.Op("ConstantOfShape", [writer.Integers(count)], Attributes.Of("value", Tensors.Of("", [1], [value])));
}
