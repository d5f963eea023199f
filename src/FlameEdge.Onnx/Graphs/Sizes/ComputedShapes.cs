using FlameEdge.Onnx.Format;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs.Sizes;

/// <summary>Settles the sizes that a model computes when it runs, so that the runtime can infer the sizes of later values.</summary>
internal sealed class ComputedShapes(ForwardGraph forward, ValueTypes types)
{
    private readonly SizeArithmetic _sizes = new(forward, types);

    /// <summary>Settles all that follows from the known types. Returns true if another pass with new types may find more.</summary>
    public bool Settle()
    {
        var isChanged = false;
        foreach (var node in forward.Graph.Node)
        {
            isChanged |= node switch
            {
                { OpType: "Reshape", Input: [_, var shape] } when OpenList(shape) is { } target => SettleReshape(node, target),
                { OpType: "Expand", Input: [var source, var shape] } when OpenList(shape) is { } target => State(
                    node,
                    Expanded(source, target)
                ),
                { OpType: "ConstantOfShape", Input: [var shape] } => State(node, OpenList(shape)),
                { OpType: "Resize", Input: [_, _, _, var shape] } when IsWholeShape(node) => State(node, OpenList(shape)),
                _ => false,
            };
        }

        List<TensorProto> folded = [.. forward.Graph.Node.Select(Folded).OfType<TensorProto>()];
        forward.ReplaceNodes(folded);
        return isChanged || folded.Count > 0;
    }

    private static bool IsWholeShape(NodeProto resize) =>
        resize.Find("axes") is null && resize.Text("keep_aspect_ratio_policy", "stretch") == "stretch";

    // The sizes of a computed list in which some are only known when the model runs. Other lists become constants.
    private Size[]? OpenList(string list) => _sizes.Computed(list) is { Numbers: null } table ? table.Values : null;

    private TensorProto? Folded(NodeProto node) =>
        node.Output is [var name]
        && SizeArithmetic.IsWhole(types.ElementsOf(name))
        && _sizes.Computed(name) is { Numbers: { } numbers } table
        && forward.Graph.Output.All(output => output.Name != name)
            ? Tensors.OfWhole((DataType)types.ElementsOf(name), name, table.Shape, numbers)
            : null;

    // In a Reshape, 0 keeps the size of the same axis and -1 takes the remainder. At most one size may be -1.
    private bool SettleReshape(NodeProto node, Size[] target)
    {
        var input = types.Of(node.Input[0]) is { } type ? Size.Of(type) : [];
        var keeps = node.Int("allowzero", 0) == 0;
        long[] shape =
        [
            .. WithRemainder(target, input)
                .Select((size, axis) => size.Number ?? (keeps && size.IsNamed && input.ElementAtOrDefault(axis) == size ? 0 : -1)),
        ];
        if (shape.Count(static size => size == -1) > 1)
        {
            return false;
        }

        node.Input[1] = forward.Store(shape);
        return true;
    }

    // The remainder is known if both shapes have the same open size, as in x.view(batch, -1, width).
    private static Size[] WithRemainder(Size[] target, Size[] input)
    {
        var stated = Array.FindAll(target, static size => size.Number != -1);
        var isSame =
            Array.FindAll(stated, static size => size.Number is null) is [{ IsNamed: true } open]
            && Array.FindAll(input, static size => size.Number is null) is [var own]
            && own == open;
        var remainder = Count(input) / Count(stated);
        return isSame && stated.Length == target.Length - 1 && remainder is >= 1 and <= int.MaxValue && double.IsInteger(remainder)
            ? [.. target.Select(size => size.Number == -1 ? new Size((long)remainder) : size)]
            : target;

        static double Count(Size[] sizes) => sizes.Aggregate(1.0, static (product, size) => product * (size.Number ?? 1));
    }

    // Both shapes are aligned at their ends. A size of 1 takes the size of the other shape.
    private Size[]? Expanded(string source, Size[] target)
    {
        var own =
            types.Of(source) is { } type ? Size.Of(type)
            : forward.ConstantOf(source) is { Dims.Count: 0 } ? []
            : null;
        if (own is null)
        {
            return null;
        }

        var rank = Math.Max(own.Length, target.Length);
        return
        [
            .. Padded(own)
                .Zip(Padded(target), static (a, b) => a.Number == 1 || a == b ? b
                    : b.Number == 1 || a.Number > 1 ? a
                    : default),
        ];

        IEnumerable<Size> Padded(Size[] sizes) => Enumerable.Repeat(new Size(1), rank - sizes.Length).Concat(sizes);
    }

    // No constant can hold an open size, so the shape of the result is stated beside the model.
    private bool State(NodeProto node, Size[]? sizes)
    {
        var name = node.Output[0];
        var inferred = types.Of(name)?.Dimensions.Count(static size => size >= 0) ?? -1;
        if (
            sizes is not { Length: > 0 }
            || Array.Exists(sizes, static size => size.Number is < 0 or > SizeLimits.MaxValuesPerSample)
            || sizes.Count(static size => size.Number is not null) <= inferred
        )
        {
            return false;
        }

        var axes = sizes.Select(static size => size.Number ?? (object)(size.Symbol ?? ""));
        return forward.State(GraphWriter.ValueInfo(name, (DataType)types.ElementsOf(name), axes));
    }
}
