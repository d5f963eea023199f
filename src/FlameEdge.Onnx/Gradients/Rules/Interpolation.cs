using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>The gradient of a linear or cubic Resize, which multiplies each axis by a constant matrix.</summary>
internal static class Interpolation
{
    /// <summary>The most values in the matrix of one axis: its old size times the larger of both sizes.</summary>
    public const long MaxMatrixValues = 1L << 24;

    public static void Differentiate(NodeGradient node)
    {
        if (node.Node.Text("keep_aspect_ratio_policy", "stretch") != "stretch")
        {
            throw node.Refusal("keep_aspect_ratio_policy has no gradient");
        }

        var before = node.SizesOf(node.Input(0), 1);
        var after = node.SizesOf(node.Output(), 1);
        var scales = ScalesOf(node, before.Count);
        if (scales?[0] is not (null or 1) || (before[0] >= 0 && after[0] != before[0]))
        {
            throw node.Refusal("it resizes the batch");
        }

        var gradient = node.Gradient;
        foreach (
            var axis in Enumerable.Range(1, before.Count - 1).Where(axis => before[axis] != after[axis] || scales?[axis] is not (null or 1))
        )
        {
            var last = before.Count - 1;
            long[] swap =
            [
                .. Enumerable
                    .Range(0, before.Count)
                    .Select(other =>
                        (long)(
                            other == axis ? last
                            : other == last ? axis
                            : other
                        )
                    ),
            ];
            var matrix = MatrixOf(node, before[axis], after[axis], scales?[axis]);
            gradient = axis == last ? gradient.MatMul(matrix) : gradient.Transpose(swap).MatMul(matrix).Transpose(swap);
        }

        node.Give(0, gradient);
    }

    // The factor of each axis; null if the node names the new sizes instead.
    private static float[]? ScalesOf(NodeGradient node, int rank)
    {
        if (node.Has(3))
        {
            return null;
        }

        var stated = node.FloatsAt(2) ?? throw node.Refusal("its scales must be a constant");
        var scales = Enumerable.Repeat(1f, rank).ToArray();
        foreach (var (place, scale) in stated.Index())
        {
            scales[((node.Node.Ints("axes")?[place] ?? place) + rank) % rank] = scale;
        }

        return scales;
    }

    // [after, before]. The same node resizes the rows of an identity matrix, so every option of the operator is followed exactly.
    private static Value MatrixOf(NodeGradient node, long before, long after, float? scale)
    {
        if (before * Math.Max(before, after) > MaxMatrixValues)
        {
            throw node.Refusal($"resizing an axis from {before} to {after} needs a matrix of more than {MaxMatrixValues} values");
        }

        var graph = node.Graph;
        var identity = graph.Op("EyeLike", graph.Zeros(graph.Integers(before, before))).Unsqueeze(0, 1);
        AttributeProto[] options = [.. node.Node.Attribute.Where(static attribute => attribute.Name != "axes")];
        var resized = scale is { } factor
            ? graph.Op("Resize", [identity, default, graph.Add(Tensors.Of(graph.Fresh("scales"), [4], [1, 1, factor, 1]))], options)
            : graph.Op("Resize", [identity, default, default, graph.Integers(1, 1, after, before)], options);
        return resized.Reshape(after, before);
    }
}
