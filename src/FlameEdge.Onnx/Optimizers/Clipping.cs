using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>Limits the length of a gradient over all tensors together: g min(1, limit / (|g| + 1e-6)).</summary>
/// <seealso href="https://arxiv.org/abs/1211.5063">Pascanu et al. 2013, algorithm 1</seealso>
internal static class Clipping
{
    // Avoids a division by zero for a zero gradient, as in PyTorch.
    private const float Least = 1e-6f;

    /// <summary>Returns the clipped gradients. Both the arguments and the results are multiplied by <paramref name="scale"/>.</summary>
    public static IReadOnlyList<Value> Limit(IReadOnlyList<Value> gradients, float limit, float scale)
    {
        if (gradients.Count == 0)
        {
            return gradients;
        }

        var graph = gradients[0].Graph;
        Value[] squares = [.. gradients.Select(gradient => graph.Op("ReduceSumSquare", [gradient], Attributes.Of("keepdims", 0)))];
        var norm = graph.Op("Sum", squares).Sqrt();
        var size = Math.Abs(scale);
        var factor = graph.Op("Min", graph.Scalar(1), graph.Scalar(limit * size) / (norm + (Least * size)));
        return [.. gradients.Select(gradient => gradient * factor)];
    }
}
