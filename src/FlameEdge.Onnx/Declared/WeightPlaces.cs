using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;

namespace FlameEdge.Onnx.Declared;

/// <summary>Finds the values that an operator uses as weights, biases or scales.</summary>
internal static class WeightPlaces
{
    private static readonly HashSet<string> s_views = new(StringComparer.Ordinal)
    {
        "Identity",
        "Transpose",
        "Reshape",
        "Squeeze",
        "Unsqueeze",
        "Flatten",
        "Expand",
        "Slice",
        "Split",
    };

    private static readonly HashSet<string> s_products = new(StringComparer.Ordinal)
    {
        "Gemm",
        "MatMul",
        "Conv",
        "ConvTranspose",
        "Einsum",
    };

    /// <summary>The names of all values that are used as weights, including computed ones.</summary>
    public static HashSet<string> Of(GraphProto graph) => Of(graph, _ => true);

    /// <summary>The names of the weights of matrix products and convolutions only.</summary>
    public static HashSet<string> OfProducts(GraphProto graph) => Of(graph, s_products.Contains);

    private static HashSet<string> Of(GraphProto graph, Func<string, bool> isMeant)
    {
        var weights = new HashSet<string>(StringComparer.Ordinal);
        foreach (var node in graph.Node.Reverse())
        {
            // A weight may be transposed, reshaped or copied before it is used.
            var positions =
                s_views.Contains(node.OpType) && node.Output.Any(weights.Contains) ? [0]
                : isMeant(node.OpType) ? GradientRules.Find(node.OpType)?.Weights ?? []
                : [];
            weights.UnionWith(positions.Where(position => position < node.Input.Count).Select(position => node.Input[position]));
        }

        return weights;
    }
}
