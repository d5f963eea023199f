using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Converts graphs of the operator sets 7 to 16 to operator set 17.</summary>
/// <remarks>
/// Most operators are unchanged. Some lists moved from attributes to inputs, and Softmax and BatchNormalization changed their meaning.
/// </remarks>
internal static class OlderOpsets
{
    /// <summary>Rewrites the nodes of <paramref name="graph"/>; initializers and wiring stay.</summary>
    /// <exception cref="ModelMismatchException">A node has no equivalent in later operator sets.</exception>
    public static void Raise(GraphProto graph, long opset, string where) => Rewriting.Of(graph, (node, writer) =>
        {
            switch (node.OpType)
            {
                case "Squeeze" or "Unsqueeze" or "ReduceSum" when opset < 13:
                    MoveToInputs(node, writer, "axes");
                    break;
                case "Split" when opset < 13:
                    MoveToInputs(node, writer, "split");
                    break;
                case "Softmax" or "LogSoftmax" or "Hardmax" when opset < 13:
                    return Flattened(node, writer);
                case "Dropout" when opset < 12:
                    // Before set 12, Dropout has a ratio but never drops a value.
                    RemoveAttribute(node, "ratio");
                    KeepOutputs(node, 1);
                    break;
                case "Clip" when opset < 11:
                    MoveNumbers(node, writer, "min", "max");
                    break;
                case "Pad" when opset < 11:
                    MoveToInputs(node, writer, "pads");
                    MoveNumbers(node, writer, "value");
                    break;
                case "Resize" when opset < 11 && node.Input.Count < 2:
                    throw Refusal(node, where, "it lacks its scales; export the model again");
                case "Resize" when opset < 11:
                    return Resized(node, writer, graph);
                case "Scatter" when opset < 11:
                    node.OpType = "ScatterElements";
                    break;
                case "Slice" when opset < 10:
                    MoveToInputs(node, writer, "starts", "ends", "axes");
                    break;
                case "TopK" when opset < 10:
                    node.Input.Add(writer.Integers(node.Int("k", 1)).Name);
                    RemoveAttribute(node, "k");
                    break;
                case "BatchNormalization" when opset < 14:
                    Normalize(node, where);
                    break;
                case "Upsample":
                    throw Refusal(node, where, "it is not supported; export again with operator set 11 or later, which has Resize instead");
                case "RoiAlign" when opset < 16:
                    node.Attribute.Add(Attributes.Of("coordinate_transformation_mode", "output_half_pixel"));
                    break;
            }

            return null;
        });

    // Up to set 12, the axis (default 1) split the dimensions into rows and columns, and the function applied to whole rows.
    private static Value? Flattened(NodeProto node, GraphWriter writer)
    {
        var axis = node.Int("axis", 1);
        if (axis == -1)
        {
            return null;
        }

        var x = writer.Existing(node.Input[0]);
        var rows = writer.Op("Flatten", [x], Attributes.Of("axis", axis));
        return writer.Op(node.OpType, [rows], Attributes.Of("axis", 1L)).Reshape(x.Shape());
    }

    // Up to set 10, "nearest" rounded down on an axis that grows and up on an axis that shrinks.
    private static Value? Resized(NodeProto node, GraphWriter writer, GraphProto graph)
    {
        node.Attribute.Add(Attributes.Of("coordinate_transformation_mode", "asymmetric"));
        var factors = FactorsOf(node.Input[1], graph);
        var isShrinking = factors.Any(factor => factor < 1);
        if (node.Text("mode", "nearest") == "nearest" && isShrinking && factors.Any(factor => factor > 1))
        {
            var grown = writer.Op(
                "Resize",
                [
                    writer.Existing(node.Input[0]),
                    default,
                    writer.Tensor([factors.Length], [.. factors.Select(factor => Math.Max(factor, 1))]),
                ],
                [.. node.Attribute, Attributes.Of("nearest_mode", "floor")]
            );
            return writer.Op(
                "Resize",
                [grown, default, writer.Tensor([factors.Length], [.. factors.Select(factor => Math.Min(factor, 1))])],
                [.. node.Attribute, Attributes.Of("nearest_mode", "ceil")]
            );
        }

        node.Input.Insert(1, "");
        node.Attribute.Add(Attributes.Of("nearest_mode", isShrinking ? "ceil" : "floor"));
        return null;
    }

    // Empty if the factors are computed at run time.
    private static float[] FactorsOf(string name, GraphProto graph)
    {
        var constant = graph.Node.FirstOrDefault(node => node.OpType == "Constant" && node.Output.Contains(name));
        var tensor = constant is null ? graph.Initializer.FirstOrDefault(tensor => tensor.Name == name) : Tensors.Of(constant);
        return tensor is null ? [] : Tensors.TryFloats(tensor) ?? [];
    }

    // Up to set 13, the number of outputs selected the mode. The last two outputs only served the backward pass.
    private static void Normalize(NodeProto node, string where)
    {
        if (node.Int("spatial", 1) == 0)
        {
            throw Refusal(node, where, "statistics per place (spatial = 0) are not supported; export again with operator set 11 or later");
        }

        RemoveAttribute(node, "spatial");
        if (node.Output.Skip(1).Any(output => output.Length > 0))
        {
            node.Attribute.Add(Attributes.Of("training_mode", 1L));
            KeepOutputs(node, 3);
        }
    }

    private static void MoveToInputs(NodeProto node, GraphWriter writer, params string[] names)
    {
        foreach (var name in names)
        {
            node.Input.Add(node.Ints(name) is { } values ? writer.Integers(values).Name : "");
            RemoveAttribute(node, name);
        }

        Trim(node);
    }

    private static void MoveNumbers(NodeProto node, GraphWriter writer, params string[] names)
    {
        foreach (var name in names)
        {
            node.Input.Add(node.Find(name) is { } number ? writer.Scalar(number.F).Name : "");
            RemoveAttribute(node, name);
        }

        Trim(node);
    }

    private static void Trim(NodeProto node)
    {
        while (node.Input is [.., ""])
        {
            node.Input.RemoveAt(node.Input.Count - 1);
        }
    }

    private static void RemoveAttribute(NodeProto node, string name)
    {
        if (node.Find(name) is { } attribute)
        {
            node.Attribute.Remove(attribute);
        }
    }

    private static void KeepOutputs(NodeProto node, int count)
    {
        while (node.Output.Count > count)
        {
            node.Output.RemoveAt(node.Output.Count - 1);
        }
    }

    private static ModelMismatchException Refusal(NodeProto node, string where, string reason) =>
        new($"{where}: {node.OpType} '{node.Name}': {reason}");
}
