using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs.Sizes;

namespace FlameEdge.Onnx.Graphs;

/// <summary>
/// Rejects models with huge values. The check must come first, because the runtime computes constant values when it opens a model.
/// </summary>
internal static class SizeLimits
{
    /// <summary>
    /// The most values that one node may produce per sample: 2^26, or 256 MiB of float32. The same limit applies to all constant nodes
    /// together.
    /// </summary>
    public const long MaxValuesPerSample = 1L << 26;

    /// <summary>The most nodes that a model may have.</summary>
    public const int MaxNodes = 20_000;

    // The values of these operators' inputs determine the size of their outputs.
    private static readonly HashSet<string> s_growing = new(StringComparer.Ordinal)
    {
        "ConstantOfShape",
        "Expand",
        "Tile",
        "Range",
        "Resize",
        "Pad",
        "OneHot",
    };

    /// <summary>Checks every value of <paramref name="forward"/>.</summary>
    /// <exception cref="ModelMismatchException">A value is too large, or its size is unknown.</exception>
    public static void Check(ForwardGraph forward, ValueTypes types)
    {
        var sizes = new SizeArithmetic(forward, types);
        var constants = forward.Initializers.Keys.ToHashSet(StringComparer.Ordinal);
        var shapes = WholeShapes(forward.Graph);
        var total = 0.0;
        foreach (var node in forward.Graph.Node)
        {
            var isConstant = node.Input.All(input => input.Length == 0 || constants.Contains(input));
            foreach (var output in node.Output.Where(output => output.Length > 0))
            {
                var count = Count(SizesOf(types.Of(output)));
                total += isConstant ? count : 0;
                RefuseAbove(Math.Max(count, total), node, output, forward);
            }

            if (isConstant)
            {
                constants.UnionWith(node.Output);
            }

            if (s_growing.Contains(node.OpType))
            {
                var stated = Stated(node, sizes) ?? SizesOf(types.Of(node.Output[0]));
                RefuseAbove(Count(stated), node, node.Output[0], forward);

                // The runtime's sizes are 32-bit integers here, and a product of repeats may wrap around.
                RefuseAbove(node.OpType == "Tile" ? Count(sizes.Of(node.Input[1])) : 0, node, node.Output[0], forward);

                // AdaBoost of scikit-learn fills a value as large as a tree's answer, whose sizes the runtime does not infer.
                if (isConstant || node.OpType != "ConstantOfShape" || !shapes.Contains(node.Input[0]))
                {
                    RefuseUnknown(stated, isConstant, node, forward);
                }
            }
        }
    }

    /// <summary>
    /// Rejects an axis that is longer than any sample. ONNX Runtime allocates memory for each position when it optimizes the graph.
    /// </summary>
    /// <exception cref="ModelMismatchException">An input or another value declares such an axis.</exception>
    public static void CheckAxes(GraphProto graph, string where)
    {
        foreach (var value in graph.Input.Concat(graph.ValueInfo).Concat(graph.Output))
        {
            if (value.Type?.TensorType?.Shape?.Dim.FirstOrDefault(static axis => axis.DimValue > MaxValuesPerSample) is { } axis)
            {
                throw ModelFile.Damaged(where, $"'{value.Name}' has an axis of {axis.DimValue} values");
            }
        }
    }

    // The lists with all sizes of another value, which is checked itself.
    private static HashSet<string> WholeShapes(GraphProto graph) =>
        graph
            .Node.Where(static node => node is { OpType: "Shape", Attribute.Count: 0 })
            .SelectMany(static node => node.Output)
            .ToHashSet(StringComparer.Ordinal);

    private static Size[]? SizesOf(TensorInfo? type) => type is null ? null : Size.Of(type);

    private static Size[]? Stated(NodeProto node, SizeArithmetic sizes) =>
        node.OpType switch
        {
            "ConstantOfShape" => sizes.Of(node.Input[0]),
            "Expand" => sizes.Of(node.Input[1]),
            "Range" when sizes.Of(node.Input[0]) is [{ Number: 0 }] && sizes.Of(node.Input[2]) is [{ Number: 1 }] => sizes.Of(node.Input[1])
                is [{ Number: not null } or { IsNamed: true }] limit
                ? limit
                : null,
            _ => null,
        };

    // An open size is the batch and counts as 1.
    private static double Count(Size[]? sizes) =>
        sizes?.Aggregate(1.0, static (product, size) => product * Math.Abs((double)(size.Number ?? 1))) ?? 0;

    private static void RefuseAbove(double count, NodeProto node, string output, ForwardGraph forward)
    {
        if (count > MaxValuesPerSample)
        {
            throw new ModelMismatchException(
                $"{forward.Name}: {node.OpType} '{node.Name}' makes '{output}' with {count:0} values per sample; "
                    + $"at most {MaxValuesPerSample} are allowed: use smaller samples or layers"
            );
        }
    }

    // One size may be open and unnamed, as a multiple of the batch. A constant has no batch, so all its sizes must be known.
    private static void RefuseUnknown(Size[]? stated, bool isConstant, NodeProto node, ForwardGraph forward)
    {
        var open = stated?.Count(static size => size is { Number: null, IsNamed: false } or { Number: < 0 }) ?? int.MaxValue;
        if (open > (isConstant ? 0 : 1))
        {
            throw new ModelMismatchException(
                $"{forward.Name}: the output size of {node.OpType} '{node.Name}' is only known when it runs; export the model for samples of a fixed size"
            );
        }
    }
}
