using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Gradients;

/// <summary>The gradient of a broadcast. The backward pass sums over the axes that the forward pass has repeated.</summary>
internal static class Broadcasting
{
    /// <summary>Sums <paramref name="gradient"/>, which has the output's shape, down to the shape of <paramref name="target"/>.</summary>
    /// <param name="isOpenSizeEqual">True if the target's only open size is known to be that of the output.</param>
    public static Value Undo(Value gradient, TensorInfo? output, Value target, TensorInfo? targetType, bool isOpenSizeEqual)
    {
        if (output is null || targetType is null || RepeatedAxes(output, targetType) is not { } axes)
        {
            // This Reshape copies nothing. Without it the runtime would fuse the nodes around it, which changes the bits of saved jobs.
            return isOpenSizeEqual && output?.Dimensions.SequenceEqual(targetType?.Dimensions ?? []) == true
                ? gradient.Reshape(target.Shape())
                : UndoAtRunTime(gradient, target);
        }

        var leading = output.Dimensions.Count - targetType.Dimensions.Count;
        if (axes.Count == leading)
        {
            return leading == 0 ? gradient
                : leading > 1 && targetType is { Type: TensorElementType.Float, Dimensions: [> 0] }
                    ? RowGradients.OfBias.Append([gradient])[0]
                : gradient.Sum([.. axes], keep: false);
        }

        var sum = gradient.Sum([.. axes], keep: true);
        return leading == 0 ? sum : sum.Reshape(targetType.IsStatic ? Constant(target.Graph, targetType) : target.Shape());
    }

    // Returns null if it is only known at run time whether two variable sizes are equal.
    private static List<long>? RepeatedAxes(TensorInfo output, TensorInfo target)
    {
        var leading = output.Dimensions.Count - target.Dimensions.Count;
        if (leading < 0)
        {
            throw new UnsupportedNodeException(
                $"a value of {target.Dimensions.Count} dimensions is not broadcast to {output.Dimensions.Count}"
            );
        }

        var axes = Enumerable.Range(0, leading).Select(axis => (long)axis).ToList();
        for (var axis = 0; axis < target.Dimensions.Count; axis++)
        {
            var own = target.Dimensions[axis];
            var whole = output.Dimensions[axis + leading];
            if (own == 1 && whole != 1)
            {
                axes.Add(axis + leading);
            }
            else if (own < 0 && whole != 1 && !SameSymbol(target.Symbols[axis], output.Symbols[axis + leading]))
            {
                return null;
            }
        }

        return axes;
    }

    private static bool SameSymbol(string left, string right) => left.Length > 0 && left == right;

    private static Value UndoAtRunTime(Value gradient, Value target)
    {
        var graph = target.Graph;
        var whole = gradient.Shape();
        var own = target.Shape();
        var one = Tensors.Of("", [1], [1L]);
        var ones = graph.Op("ConstantOfShape", [whole.Shape() - own.Shape()], Attributes.Of("value", one));
        var padded = graph.Op("Concat", [ones, own], Attributes.Of("axis", 0));
        var repeated = graph.Op("NonZero", graph.Op("Not", graph.Op("Equal", padded, whole))).Reshape(-1);
        var sum = graph.Op("ReduceSum", [gradient, repeated], Attributes.Of("keepdims", 1), Attributes.Of("noop_with_empty_axes", 1));
        return sum.Reshape(own);
    }

    private static Value Constant(GraphWriter graph, TensorInfo type) => graph.Integers([.. type.Dimensions.Select(size => (long)size)]);
}
