using FlameEdge.Onnx.Format;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Graphs.Sizes;

/// <summary>Evaluates the small tensors of whole numbers that exporters compute with Shape, Gather, Concat and similar nodes.</summary>
/// <remarks>The runtime evaluates them only when the model runs, so it cannot infer the sizes that follow from them.</remarks>
internal sealed class SizeArithmetic
{
    private readonly Dictionary<string, SizeTable> _tables = new(StringComparer.Ordinal);
    private readonly ForwardGraph _forward;
    private readonly ValueTypes _types;

    public SizeArithmetic(ForwardGraph forward, ValueTypes types)
    {
        _forward = forward;
        _types = types;
        foreach (
            var node in forward.Graph.Node.Where(static node => node is { Domain: "" or "ai.onnx", Output.Count: 1, Input.Count: > 0 })
        )
        {
            if (CanHoldSizes(node) && Follow(node) is { } table)
            {
                _tables[node.Output[0]] = table;
            }
        }
    }

    /// <summary>The tensor that a node computes as <paramref name="value"/>; null if it cannot be evaluated.</summary>
    public SizeTable? Computed(string value) => _tables.GetValueOrDefault(value);

    /// <summary>The sizes in the list <paramref name="value"/>, or null if the value is not a list of sizes.</summary>
    public Size[]? Of(string value) => TableOf(value)?.Values;

    /// <summary>True for the types of integers and truth values.</summary>
    public static bool IsWhole(TensorElementType type) =>
        type is TensorElementType.Int64 or TensorElementType.Int32 or TensorElementType.Bool;

    private static SizeTable? TableOf(TensorProto? tensor)
    {
        if (tensor is null || !IsWhole((TensorElementType)tensor.DataType) || SizeTable.Of([.. tensor.Dims], static _ => default) is null)
        {
            return null;
        }

        long[] numbers =
            tensor.DataType == (int)TensorElementType.Bool
                ? [.. Tensors.Bytes(tensor).Select(static one => (long)one)]
                : Tensors.Integers(tensor);
        return SizeTable.Of([.. tensor.Dims], index => new(numbers[index]));
    }

    // Converters of older operator sets cast sizes to floats before they slice or join them.
    private bool CanHoldSizes(NodeProto node) =>
        _types.ElementsOf(node.Output[0]) is var type
        && (
            IsWhole(type)
            || (type == TensorElementType.Float && node.OpType is "Cast" or "Slice" or "Concat" or "Gather" or "Squeeze" or "Unsqueeze")
        );

    private SizeTable? TableOf(string value) => Computed(value) ?? TableOf(_forward.ConstantOf(value));

    private SizeTable? Follow(NodeProto node)
    {
        if (node.OpType is "Shape" or "Size")
        {
            return Measure(node);
        }

        SizeTable[] inputs = [.. node.Input.Select(TableOf).OfType<SizeTable>()];
        return inputs.Length == node.Input.Count ? Compute(node, inputs) ?? Arrange(node, inputs) : null;
    }

    private SizeTable? Measure(NodeProto node)
    {
        var measured =
            TableOf(node.Input[0]) is { } table ? [.. table.Shape.Select(static size => new Size(size))]
            : _types.Of(node.Input[0]) is { } type ? Size.Of(type)
            : null;
        var shape = measured is null ? null : SizeTable.Of(measured);
        return node.OpType == "Size" ? Product(shape, []) : shape?.Slice(node.Int("start", 0), node.Int("end", long.MaxValue), 1);
    }

    private SizeTable? Compute(NodeProto node, SizeTable[] inputs) =>
        (node.OpType, inputs) switch
        {
            ("Identity" or "Cast" or "CastLike", [var table, ..]) => SizeTable.Zip([table], sizes => Cast(sizes[0], node)),
            ("Add" or "Sub" or "Mul" or "Div" or "Mod" or "Min" or "Max" or "Equal" or "Less" or "Greater", [_, _]) => SizeTable.Zip(
                inputs,
                sizes => Size.Combine(node.OpType, sizes[0], sizes[1])
            ),
            ("Neg", _) => SizeTable.Zip(inputs, static sizes => Size.Combine("Sub", new(0), sizes[0])),
            ("Not", _) => SizeTable.Zip(inputs, static sizes => Size.Combine("Sub", new(1), sizes[0])),
            ("Abs", _) => SizeTable.Zip(inputs, static sizes => sizes[0].Number < 0 ? Size.Combine("Sub", new(0), sizes[0]) : sizes[0]),
            ("Where", [_, _, _]) => SizeTable.Zip(inputs, static sizes =>
                sizes[0].Number is { } truth ? sizes[truth == 0 ? 2 : 1] : default
            ),
            ("ReduceProd", [{ Shape: [_] } list]) => Product(list, node.Int("keepdims", 1) == 0 ? [] : [1]),
            ("ConstantOfShape", [{ Numbers: { } shape }]) when TableOf(node.Find("value")?.T) is { Values: [var value] } => SizeTable.Of(
                shape,
                _ => value
            ),
            ("Range", [{ Numbers: [>= 0 and var start] }, { Numbers: [>= 0 and var end] }, { Numbers: [1] }]) => SizeTable.Of(
                [end - start],
                index => new(start + index)
            ),
            _ => null,
        };

    private static SizeTable? Arrange(NodeProto node, SizeTable[] inputs) =>
        (node.OpType, inputs) switch
        {
            ("Reshape", [var table, { Numbers: { } shape }]) when !shape.Contains(0) => table.Reshape(shape),
            ("Squeeze", [var table]) => table.Squeeze(null),
            ("Squeeze", [var table, { Numbers: { } axes }]) => table.Squeeze(axes),
            ("Unsqueeze", [var table, { Numbers: { } axes }]) => table.Unsqueeze(axes),
            ("Transpose", [var table]) when node.Ints("perm") is null or [1, 0] => table.Transpose(),
            ("Concat", [var first, ..]) when IsFirstAxis(node.Int("axis", 0), first) => SizeTable.Concat(inputs),
            ("Gather", [var table, { Numbers: { } indices } places]) when IsFirstAxis(node.Int("axis", 0), table) => table.Gather(
                indices,
                places.Shape
            ),
            ("Slice", [var table, { Numbers: [var start] }, { Numbers: [var end] }, .. var rest]) => rest switch
            {
                [] => table.Slice(start, end, 1),
                [{ Numbers: [var axis] }] when IsFirstAxis(axis, table) => table.Slice(start, end, 1),
                [{ Numbers: [var axis] }, { Numbers: [var step] }] when IsFirstAxis(axis, table) => table.Slice(start, end, step),
                _ => null,
            },
            _ => null,
        };

    private static bool IsFirstAxis(long axis, SizeTable table) => axis == 0 || axis == -table.Shape.Length;

    private static SizeTable? Product(SizeTable? list, long[] shape) =>
        list is null
            ? null
            : SizeTable.Of(shape, _ => list.Values.Aggregate(new Size(1), static (left, right) => Size.Combine("Mul", left, right)));

    private Size Cast(Size size, NodeProto node) =>
        _types.ElementsOf(node.Output[0]) switch
        {
            TensorElementType.Bool => size.Number is { } number ? new(number == 0 ? 0 : 1) : default,
            TensorElementType.Float when size.Number is < -(1 << 24) or > 1 << 24 => default,
            TensorElementType.Int32 when size.Number is < int.MinValue or > int.MaxValue => default,
            _ => size,
        };
}
