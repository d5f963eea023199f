using System.Globalization;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Replaces shapes that a model computes at run time with constants, so that the sizes of later values can be inferred.</summary>
internal static class ComputedShapes
{
    /// <summary>
    /// Replaces each shape that follows from <paramref name="types"/>. Returns true if the graph changed, so another pass may find more.
    /// </summary>
    public static bool Settle(ForwardGraph forward, ValueTypes types)
    {
        var computed = forward
            .Graph.Node.Where(node => node.OpType == "Reshape" && node.Input.Count == 2 && forward.ConstantOf(node.Input[1]) is null)
            .ToList();
        if (computed.Count == 0)
        {
            return false;
        }

        var sizes = new SizeArithmetic(forward, types);
        var settled = false;
        foreach (var node in computed)
        {
            if (sizes.Of(node.Input[1]) is { } target && Constant(node, target, types.Of(node.Input[0])) is { } shape)
            {
                node.Input[1] = forward.Store(shape);
                settled = true;
            }
        }

        return settled;
    }

    // In a Reshape, 0 keeps the size of the same axis and -1 takes the remainder. At most one size may be -1.
    private static long[]? Constant(NodeProto node, string?[] target, TensorInfo? input)
    {
        var keeps = node.Int("allowzero", 0) == 0;
        long[] shape =
        [
            .. target.Select(
                (size, axis) =>
                    size switch
                    {
                        not null when long.TryParse(size, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) =>
                            number,
                        not null when keeps && axis < input?.Symbols.Count && input.Symbols[axis] == size => 0,
                        _ => -1,
                    }
            ),
        ];
        return shape.Count(size => size == -1) <= 1 ? shape : null;
    }
}
