using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Joins the copies that <see cref="MergedTensors"/> has made of a tensor whose layers each read another slice.</summary>
/// <remarks>
/// Attention between two sequences reads its bias so. Runs of released versions have stored both copies, so only the export joins them.
/// </remarks>
internal static class SlicedCopies
{
    /// <summary>Writes each copy's slice into the tensor with the network's own name, and removes the copy.</summary>
    public static ModelProto Join(ModelProto model)
    {
        var graph = new ForwardGraph(model, model.Graph.Name);
        var readers = Readers();
        foreach (
            var copy in model.Graph.Initializer.Where(static tensor => tensor.DataType == (int)TensorProto.Types.DataType.Float).ToList()
        )
        {
            var end = copy.Name.LastIndexOf('_');
            if (
                end > 0
                && copy.Name[(end + 1)..].All(char.IsAsciiDigit)
                && graph.Initializers.GetValueOrDefault(copy.Name[..end]) is { } first
                && (first.DataType, first.Dims).Equals((copy.DataType, copy.Dims))
                && readers[copy.Name].ToList() is [var slice]
                && ValuesOf(slice, copy, graph) is { } own
                && readers[first.Name]
                    .All(other => ValuesOf(other, first, graph) is { } used && (used.End <= own.Start || used.Start >= own.End))
            )
            {
                var values = Tensors.Floats(first);
                Tensors.View(copy)[own.Start..own.End].CopyTo(values.AsSpan(own.Start));
                first.FloatData.Clear();
                first.RawData = Tensors.Of(first.Name, first.Dims, values).RawData;
                slice.Input[0] = first.Name;
                model.Graph.Initializer.Remove(copy);
                readers = Readers();
            }
        }

        return model;

        ILookup<string, NodeProto> Readers() =>
            model
                .Graph.Node.SelectMany(static node => node.Input, static (node, input) => (node, input))
                .ToLookup(static pair => pair.input, static pair => pair.node, StringComparer.Ordinal);
    }

    // The values that a node reads from the flat tensor; null unless it takes a range of the first axis.
    private static (int Start, int End)? ValuesOf(NodeProto node, TensorProto tensor, ForwardGraph graph)
    {
        if (
            node is not { OpType: "Slice" }
            || tensor.Dims is not [> 0 and var rows, ..]
            || (At(1, []), At(2, []), At(3, [0]), At(4, [1])) is not ([>= 0 and var start], [>= 0 and var end], [0], [1])
            || start >= Math.Min(end, rows)
        )
        {
            return null;
        }

        var width = Tensors.View(tensor).Length / rows;
        return ((int)(start * width), (int)(Math.Min(end, rows) * width));

        long[] At(int input, long[] otherwise) =>
            input >= node.Input.Count ? otherwise
            : graph.ConstantOf(node.Input[input]) is { } constant ? Tensors.Integers(constant)
            : [];
    }
}
