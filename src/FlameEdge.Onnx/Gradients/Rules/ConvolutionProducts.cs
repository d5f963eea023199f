using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;

namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>A convolution with many weights and small maps, as three matrix products over the whole batch.</summary>
/// <remarks>The runtime's convolution reads all weights again for each sample, which takes longer than its few places need.</remarks>
internal static class ConvolutionProducts
{
    // At 256 places, both forms take the same time, and the products need more memory.
    private const int MostPlaces = 64;

    // Fewer weights stay in the processor's cache from sample to sample.
    private const int LeastWeights = 1 << 16;

    /// <summary>True if the products are the faster form for a convolution without groups.</summary>
    public static bool Suit(IReadOnlyList<int> weight, IReadOnlyList<int> output) =>
        Count(output.Skip(2)) <= MostPlaces && Count(weight) >= LeastWeights;

    /// <summary>Replaces the node with a product, and gives the gradients of its input and weights.</summary>
    public static void Apply(NodeGradient node, AttributeProto grid, IReadOnlyList<int> weight, IReadOnlyList<int> output)
    {
        var graph = node.Graph;
        var x = node.Input(0);
        var length = Count(output.Skip(1));
        var filters = node.Input(1).Reshape(output[1], -1);
        var dY = node.Gradient.Reshape(-1, length).Transpose(1, 0).Reshape(output[1], -1);
        if (node.Wants(0))
        {
            node.Give(0, WindowColumns.Fold.Append([graph.Op("Gemm", [filters, dY], Attributes.Of("transA", 1))], grid.Clone())[0]);
        }

        if (node.Wants(1))
        {
            // The windows are copied again, because they are many times larger than x.
            var product = graph.Op("Gemm", [dY, Columns()], Attributes.Of("transB", 1));
            node.Give(1, product.Reshape([.. weight.Select(static size => (long)size)]));
        }

        var y = graph.Op("Gemm", filters, Columns(), node.Has(2) ? node.Input(2).Unsqueeze(1) : default);
        var shape = graph.Integers([-1, .. output.Skip(1).Select(static size => (long)size)]);

        // The node now stands before those that it reads. The runtime sorts them.
        node.Node.OpType = "Reshape";
        node.Node.Attribute.Clear();
        node.Node.Input.Clear();
        node.Node.Input.Add([y.Reshape(length, -1).Transpose(1, 0).Name, shape.Name]);

        Value Columns() => WindowColumns.Unfold.Append([x], grid.Clone())[0];
    }

    private static long Count(IEnumerable<int> sizes) => sizes.Aggregate(1L, static (product, size) => product * size);
}
