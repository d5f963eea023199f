using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Checks each node before the runtime loads it. Divisors must not be zero, and no tensor may refer to another file.</summary>
internal static class NodeChecks
{
    private const int MaxAxes = 16;

    // The runtime divides by these attributes.
    private static readonly HashSet<string> s_counts = new(StringComparer.Ordinal)
    {
        "strides",
        "dilations",
        "kernel_shape",
        "group",
        "num_groups",
        "blocksize",
        "num_outputs",
    };

    private static readonly HashSet<string> s_lists = new(StringComparer.Ordinal)
    {
        "strides",
        "dilations",
        "kernel_shape",
        "pads",
        "perm",
        "axes",
    };

    /// <summary>Rejects an invalid node. <paramref name="where"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">The node is damaged or not supported.</exception>
    public static void Check(NodeProto node, string where)
    {
        if (node.OpType.Length == 0 || node.Output.All(output => output.Length == 0))
        {
            throw Damaged(node, where, "a node needs an operator and an output");
        }

        foreach (var attribute in node.Attribute)
        {
            if (
                attribute.G is not null
                || attribute.Graphs.Count > 0
                || attribute.SparseTensor is not null
                || attribute.SparseTensors.Count > 0
            )
            {
                throw new ModelMismatchException(
                    $"{where}: {node.OpType} '{node.Name}' holds a graph or a sparse tensor of its own, which is not supported; "
                        + "export the model without branches and loops"
                        + (node.OpType == "Scan" ? " (for nearest neighbours in skl2onnx: options={\"optim\": \"cdist\"})" : "")
                );
            }

            CheckNumbers(attribute, node, where);
            if (attribute.T is not null)
            {
                Tensors.Check(attribute.T, where);
            }

            foreach (var tensor in attribute.Tensors)
            {
                Tensors.Check(tensor, where);
            }
        }
    }

    private static void CheckNumbers(AttributeProto attribute, NodeProto node, string where)
    {
        if (s_lists.Contains(attribute.Name) && attribute.Ints.Count > MaxAxes)
        {
            throw Damaged(node, where, $"{attribute.Name} has {attribute.Ints.Count} entries");
        }

        // With other outputs than it has parts, the runtime ends the process.
        if (attribute.Name == "num_outputs" && attribute.I > 0 && attribute.I != node.Output.Count)
        {
            throw Damaged(node, where, $"num_outputs is {attribute.I}, but the node has {node.Output.Count}");
        }

        var least = s_counts.Contains(attribute.Name) ? 1 : -int.MaxValue;
        if (s_counts.Contains(attribute.Name) || s_lists.Contains(attribute.Name))
        {
            var numbers = attribute.HasI ? attribute.Ints.Append(attribute.I) : attribute.Ints;
            foreach (var number in numbers.Where(number => number < least || number > int.MaxValue))
            {
                throw Damaged(node, where, $"{attribute.Name} cannot be {number}");
            }
        }
    }

    private static ModelMismatchException Damaged(NodeProto node, string where, string fault) =>
        ModelFile.Damaged(where, $"{node.OpType} '{node.Name}': {fault}");
}
