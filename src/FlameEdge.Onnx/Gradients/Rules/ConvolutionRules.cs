using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;

namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>Convolutions over any number of spatial axes, with groups, strides, dilations and padding.</summary>
/// <remarks>
/// The input's gradient is the transposed convolution. The weights' gradient sums each window times the gradient of its result.
/// </remarks>
internal static class ConvolutionRules
{
    // A depthwise kernel computes the windows between the strides too. With longer strides, the general forms are faster.
    private const long MostDepthwiseStrides = 4;

    public static IReadOnlyList<GradientRule> All { get; } = [new("Conv", Conv, 1, 2), new("ConvTranspose", ConvTranspose, 1, 2)];

    private static void Conv(NodeGradient node)
    {
        var x = node.Input(0);
        var w = node.Input(1);
        var dY = node.Gradient;
        var input = node.SizesOf(x, 1);
        var output = node.SizesOf(node.Output(), 1);
        var weight = node.SizesOf(w);
        var group = node.Node.Int("group", 1);
        var windows = Windows.Of(node.Node, SpatialSizes(weight), input, output);
        GiveBias(node, windows);
        if (
            group > 1
            && group == input[1]
            && group == output[1]
            && windows.Strides.Aggregate(1.0, static (all, one) => all * one) <= MostDepthwiseStrides
        )
        {
            DepthwiseConv(node, GridOf(node, windows, group, input, output));
            return;
        }

        if (group == 1 && ConvolutionProducts.Suit(weight, output))
        {
            ConvolutionProducts.Apply(node, GridOf(node, windows, group, input, output), weight, output);
            return;
        }

        if (node.Wants(0))
        {
            node.Give(
                0,
                group == 1 && IsReversible(windows)
                    ? Reversed(dY, w, windows)
                    : InputGradient(dY, w, windows, group, windows.Remainder(input, output))
            );
        }

        if (node.Wants(1))
        {
            node.Give(1, WeightGradient(node, x, dY, windows, input, output));
        }
    }

    // A transposed convolution is the input gradient of a convolution. So it uses the convolution's rules, with input and output swapped.
    private static void ConvTranspose(NodeGradient node)
    {
        var x = node.Input(0);
        var w = node.Input(1);
        var dY = node.Gradient;
        var input = node.SizesOf(x, 1);
        var output = node.SizesOf(node.Output(), 1);
        var weight = node.SizesOf(w);
        var group = node.Node.Int("group", 1);
        var windows = node.Node.Find("output_shape") is null
            ? Windows.Of(node.Node, SpatialSizes(weight), output, input)
            : Windows.ToReach(node.Node, SpatialSizes(weight), input, output);
        if (node.Wants(0))
        {
            node.Give(0, node.Graph.Op("Conv", [dY, w], [.. windows.ToAttributes(), Attributes.Of("group", group)]));
        }

        if (node.Wants(1))
        {
            node.Give(1, WeightGradient(node, dY, x, windows, output, input));
        }

        GiveBias(node, windows);
    }

    /// <summary>The gradient of a convolution's input. It is zero for the remainder, the values that no window covers.</summary>
    public static Value InputGradient(Value dY, Value w, Windows windows, long group, long[] remainder) =>
        dY.Graph.Op(
            "ConvTranspose",
            [dY, w],
            [.. windows.ToAttributes(), Attributes.Of("output_padding", remainder), Attributes.Of("group", group)]
        );

    private static void DepthwiseConv(NodeGradient node, AttributeProto grid)
    {
        if (node.Wants(0))
        {
            node.Give(0, Depthwise.OfInput.Append([node.Gradient, node.Input(1)], grid)[0]);
        }

        if (node.Wants(1))
        {
            node.Give(1, Depthwise.OfWeights.Append([node.Input(0), node.Gradient], grid)[0]);
        }

        if (!node.Has(2))
        {
            var channels = node.SizesOf(node.Input(1))[0];
            string[] inputs = [node.Node.Input[0], node.Node.Input[1], node.Graph.Tensor([channels], new float[channels]).Name];
            node.Node.Input.Clear();
            node.Node.Input.Add(inputs);
        }

        Depthwise.Forward.Replace(node.Node, grid);
    }

    private static bool IsReversible(Windows windows) =>
        Enumerable
            .Range(0, windows.Rank)
            .All(axis => windows.Strides[axis] == 1 && Math.Max(windows.Begin[axis], windows.End[axis]) < windows.Span(axis));

    // Without strides, the input's gradient is a convolution with the mirrored weights. The runtime computes that faster than a transposed one.
    private static Value Reversed(Value dY, Value w, Windows windows)
    {
        var graph = dY.Graph;
        var back = graph.Integers([.. windows.Kernel.Select(static _ => -1L)]);
        var mirrored = graph.Op(
            "Slice",
            w,
            back,
            graph.Integers([.. windows.Kernel.Select(static _ => long.MinValue)]),
            graph.Integers([.. Spatial(windows)]),
            back
        );
        var full = windows with { Begin = [.. windows.Begin.Select(Rest)], End = [.. windows.End.Select(Rest)] };
        return graph.Op("Conv", [dY, mirrored.Transpose([1, 0, .. Spatial(windows)])], full.ToAttributes());

        long Rest(long padding, int axis) => windows.Span(axis) - 1 - padding;
    }

    private static Value WeightGradient(
        NodeGradient node,
        Value x,
        Value dY,
        Windows windows,
        IReadOnlyList<int> input,
        IReadOnlyList<int> output
    )
    {
        var group = node.Node.Int("group", 1);
        if (group > 1 || windows.Kernel.Concat(windows.Strides).Any(static size => size != 1) || !windows.ArePlain)
        {
            return ConvWeightGradient.Operator.Append([x, dY], GridOf(node, windows, group, input, output))[0];
        }

        // A window of one value makes the convolution a matrix product.
        var products = dY.Reshape(0, 0, -1).MatMul(x.Reshape(0, 0, -1).Transpose(0, 2, 1));
        return products.Sum([0], keep: false).Reshape([output[1], input[1], .. windows.Kernel]);
    }

    // The attribute from which our own operators make their WindowGrid. The runtime checks these sizes only when it runs a node.
    private static AttributeProto GridOf(
        NodeGradient node,
        Windows windows,
        long group,
        IReadOnlyList<int> input,
        IReadOnlyList<int> output
    )
    {
        long[][] lists = [SpatialSizes(input), SpatialSizes(output), windows.Kernel, windows.Strides, windows.Dilations, windows.Begin];
        if (
            windows.Rank == 0
            || !Array.TrueForAll(lists, list => list.Length == windows.Rank)
            || input[1] % group != 0
            || output[1] % group != 0
            || input.Skip(1).Concat(output.Skip(1)).Any(static size => size < 1)
            || windows.Kernel.Any(static size => size < 1)
            || windows.Begin.Any(static size => size < 0)
        )
        {
            throw node.Refusal("its sizes, groups and padding do not fit each other");
        }

        long[] sizes = [group, input[1], output[1], .. lists.SelectMany(static list => list)];
        return WindowGrid.PaddedCount(sizes) <= 2 * SizeLimits.MaxValuesPerSample
            ? Attributes.Of("sizes", sizes)
            : throw node.Refusal($"its padded input has more than {2 * SizeLimits.MaxValuesPerSample} values per sample");
    }

    private static void GiveBias(NodeGradient node, Windows windows)
    {
        if (node.Wants(2))
        {
            node.Give(2, node.Gradient.Sum([0, .. Spatial(windows)], keep: false));
        }
    }

    private static long[] SpatialSizes(IReadOnlyList<int> sizes) => [.. sizes.Skip(2).Select(size => (long)size)];

    private static IEnumerable<long> Spatial(Windows windows) => Enumerable.Range(2, windows.Rank).Select(axis => (long)axis);
}
