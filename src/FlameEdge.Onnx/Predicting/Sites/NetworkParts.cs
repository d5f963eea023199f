using FlameEdge.Collaborative.Networks;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>Appends the networks that a site runs in plain C#. Each takes and gives rows [N, values].</summary>
internal static class NetworkParts
{
    /// <summary>Appends a dense network.</summary>
    public static Value Through(this Value rows, DenseNetwork network) => rows.Through(network.Layers, network.Parameters);

    /// <summary>Appends layers. A ReLU follows each of them, except for a last layer that is dense.</summary>
    public static Value Through(this Value rows, IReadOnlyList<UnitLayer> layers, ReadOnlySpan<float> parameters)
    {
        foreach (var (index, layer) in layers.Index())
        {
            var biases = rows.Graph.Tensor([layer.Outputs], layer.Biases(parameters).ToArray());
            var weights = layer.Weights(parameters).ToArray();
            if (layer.Convolution is { } shape)
            {
                rows = Convolved(
                    rows,
                    shape,
                    rows.Graph.Tensor([layer.Outputs, shape.Channels, shape.Window, shape.Window], weights),
                    biases
                );
                continue;
            }

            rows = rows.Graph.Op(
                "Gemm",
                [rows, rows.Graph.Tensor([layer.Outputs, layer.Inputs], weights), biases],
                Attributes.Of("transB", 1)
            );
            rows = index < layers.Count - 1 ? rows.Graph.Op("Relu", rows) : rows;
        }

        return rows;
    }

    /// <summary>Appends all layers of a network but the last, each with its ReLU.</summary>
    public static Value ToLastHidden(this Value rows, ISiteModel network)
    {
        rows = rows.Through([.. network.Layers.SkipLast(1)], network.Parameters);
        return network.Layers[^2].Convolution is null ? rows.Graph.Op("Relu", rows) : rows;
    }

    /// <summary>Appends the means over squares of a picture.</summary>
    public static Value Through(this Value rows, InputAveraging averaging) =>
        averaging.Factor == 1
            ? rows
            : Pooled("AveragePool", rows.Reshape(0, averaging.Channels, averaging.Height, averaging.Width), averaging.Factor).Flat();

    /// <summary>Joins all axes but the first.</summary>
    public static Value Flat(this Value rows) => rows.Graph.Op("Flatten", [rows], Attributes.Of("axis", 1));

    /// <summary>Cuts the values to the range from −limit to limit.</summary>
    public static Value Within(this Value values, float limit) =>
        values.Graph.Op("Clip", values, values.Graph.Scalar(-limit), values.Graph.Scalar(limit));

    private static Value Convolved(Value rows, Convolution shape, Value weights, Value biases)
    {
        var image = rows.Reshape(0, shape.Channels, shape.Height, shape.Width);
        var pads = Attributes.Of("pads", Enumerable.Repeat((long)shape.Padding, 4));
        image = rows.Graph.Op("Relu", rows.Graph.Op("Conv", [image, weights, biases], pads));
        return (shape.IsPooled ? Pooled("MaxPool", image, 2) : image).Flat();
    }

    private static Value Pooled(string kind, Value image, long edge) =>
        image.Graph.Op(kind, [image], Attributes.Of("kernel_shape", [edge, edge]), Attributes.Of("strides", [edge, edge]));
}
