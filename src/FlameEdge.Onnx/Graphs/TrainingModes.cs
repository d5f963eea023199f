using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Finds the nodes that behave differently during training. The model file sets the mode of each node.</summary>
internal static class TrainingModes
{
    /// <summary>True if the node is a Dropout or BatchNormalization that the file puts in training mode.</summary>
    /// <exception cref="ModelMismatchException">The mode is only known when the model runs.</exception>
    public static bool IsOn(NodeProto node, ForwardGraph graph) =>
        node.OpType switch
        {
            "BatchNormalization" => node.Int("training_mode", 0) != 0,
            "Dropout" => node.Input.Count > 2 && node.Input[2].Length > 0 && IsTrue(node, graph),
            _ => false,
        };

    /// <summary>Makes every BatchNormalization of a graph use the statistics of the batch, and every Dropout drop.</summary>
    public static void SwitchOn(GraphProto graph)
    {
        var writer = new GraphWriter(graph);
        foreach (var node in graph.Node)
        {
            if (node.OpType == "BatchNormalization" && node.Int("training_mode", 0) == 0)
            {
                node.Attribute.Remove(node.Find("training_mode") ?? new());
                node.Attribute.Add(Attributes.Of("training_mode", 1));
                node.Output.Add([writer.Fresh($"{node.Output[0]}.mean"), writer.Fresh($"{node.Output[0]}.variance")]);
            }
            else if (node is { OpType: "Dropout", Input: [var x, { Length: > 0 } ratio, ..] })
            {
                var isOn = writer.Add(Tensors.OfWhole(TensorProto.Types.DataType.Bool, writer.Fresh("training_mode"), [], [1]));
                node.Input.Clear();
                node.Input.Add([x, ratio, isOn.Name]);
            }
        }
    }

    /// <summary>The share of values that a Dropout drops.</summary>
    /// <exception cref="ModelMismatchException">The ratio is not a constant in [0, 1).</exception>
    public static float RatioOf(NodeProto node, ForwardGraph graph)
    {
        if (node.Input.Count < 2 || node.Input[1].Length == 0)
        {
            return 0.5f;
        }

        return graph.ConstantOf(node.Input[1]) is { } tensor && Tensors.TryFloats(tensor) is [>= 0 and < 1 and var ratio]
            ? ratio
            : throw Refusal(node, graph, "its ratio must be a constant of at least 0 and below 1");
    }

    /// <summary>Creates the exception for a node that cannot be converted to the training or evaluation form.</summary>
    public static ModelMismatchException Refusal(NodeProto node, ForwardGraph graph, string reason) =>
        new($"{graph.Name}: {node.OpType} '{node.Name}': {reason}");

    private static bool IsTrue(NodeProto node, ForwardGraph graph) =>
        graph.ConstantOf(node.Input[2]) is { DataType: (int)TensorProto.Types.DataType.Bool } tensor && Tensors.Bytes(tensor) is [var mode]
            ? mode != 0
            : throw Refusal(node, graph, "its training mode must be a constant");
}
