using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Puts the <see cref="Texture"/> of pictures in front of a model that has learned from it. The model then takes pixels.</summary>
internal sealed class TextureGraph(GraphWriter writer)
{
    /// <summary>The name of the unscaled features in the graph.</summary>
    public const string Features = "flameedge.texture";

    /// <summary>The name of the standardized features that an autoencoder should reproduce.</summary>
    public const string Target = "flameedge.target";

    private const int Cells = Texture.Grid * Texture.Grid;

    /// <summary>The model with an input of pixels from 0 to 1, and the description of that input. Other models stay as they are.</summary>
    /// <exception cref="ModelMismatchException">Each site has standardized the features by its own figures.</exception>
    public static (ModelProto Network, DataDescription Description) Before(ModelProto network, DataDescription description)
    {
        if (description is not { IsTexture: true, Shape: [var channels, var height, var width] })
        {
            return (network, description);
        }

        if (description.Standardize == "local")
        {
            throw new ModelMismatchException("the texture of pictures needs one scale for all sites; write standardize: pooled");
        }

        var graph = network.Graph;
        var input = graph.Input.Single(input => graph.Initializer.All(tensor => tensor.Name != input.Name));
        var writer = new GraphWriter(graph);
        var rows = writer.Fresh(description.PredictsInput ? Target : "texture");
        List<NodeProto> learned = [.. graph.Node];
        learned.ForEach(node => Rename(node, input.Name, rows));
        graph.Node.Clear();
        input.Type = GraphWriter.ValueInfo(input.Name, DataType.Float, ["N", channels, height, width]).Type;
        var pixels = writer.Op("Round", byte.MaxValue * writer.Existing(input.Name));
        new TextureGraph(writer).FeaturesOf(pixels, channels, height, width);
        graph.Node[^1].Output[0] = writer.Fresh(Features);
        var features = (float)description.Scale * writer.Existing(graph.Node[^1].Output[0]);
        var figures = description.Standardize == "none" ? null : StandardFigures.Of(description);
        _ = figures is null
            ? writer.Op("Identity", features)
            : (features - Stored(writer, figures.Mean)) / Stored(writer, figures.Deviation);
        graph.Node[^1].Output[0] = rows;
        graph.Node.AddRange(learned);
        return (network, description.OfPixels());
    }

    private static Value Stored(GraphWriter writer, double[] values) =>
        writer.Tensor([values.Length], Array.ConvertAll(values, static value => (float)value));

    private static void Rename(NodeProto node, string from, string to)
    {
        for (var at = 0; at < node.Input.Count; at++)
        {
            node.Input[at] = node.Input[at] == from ? to : node.Input[at];
        }
    }

    private Value FeaturesOf(Value pixels, int channels, int height, int width)
    {
        var red = pixels.At(1, 0);
        var (green, blue) = channels == 1 ? (red, red) : (pixels.At(1, 1), pixels.At(1, 2));
        var grey = new Plane(red + green + blue, height, width);
        var zero = 0f * grey.Values.Sum([1, 2], keep: false).Unsqueeze(1);
        List<Value> parts =
        [
            Spread(grey.Values, height * width),
            Spread(red - green, height * width),
            Spread(blue - green, height * width),
        ];
        Value? layout = null;
        for (var scale = 0; scale < Texture.Scales; scale++, grey = grey.Halved())
        {
            parts.AddRange(
                grey.Details().Select(detail => detail.Count > 0 ? Spread(detail.Make(), detail.Count) : Zeros(zero, Texture.SpreadCount))
            );
            layout ??= scale == Texture.LayoutScaleOf(height, width) && grey is { Height: > 2, Width: > 2 } ? Layout(grey) : null;
        }

        return writer.Concat(1, [.. parts, layout ?? Zeros(zero, 5 * Cells)]);
    }

    private Value Zeros(Value zero, int count) => zero * writer.Tensor([count], new float[count]);

    private Value Spread(Value plane, int count)
    {
        var values = plane.Reshape(0, count);
        var sorted = writer.Op("TopK", 2, [values, writer.Integers(count)], Attributes.Of("largest", 0))[0];
        var ranks = writer.Integers([.. Texture.RanksOf(count).Select(static rank => (long)rank)]);
        var apart = values - (values.Sum([1], keep: true) / writer.Scalar(count));
        var deviation = ((apart * apart).Sum([1], keep: true) / writer.Scalar(count)).Sqrt();
        return writer.Concat(1, writer.Op("Gather", [sorted, ranks], Attributes.Of("axis", 1)), deviation);
    }

    private Value Layout(Plane grey)
    {
        var brightness = Means(grey.Values, grey.Height, grey.Width);
        var down = grey.Part(2, 2, 2, 1) - grey.Part(2, 2, 0, 1);
        var across = grey.Part(2, 2, 1, 2) - grey.Part(2, 2, 1, 0);
        Value[] edges = [EdgeOf(down), EdgeOf(across), Texture.Diagonal * EdgeOf(down + across), Texture.Diagonal * EdgeOf(down - across)];
        var mean = (1f / edges.Length * edges.Aggregate(static (sum, edge) => sum + edge)) + Texture.LeastEdge;
        return writer.Concat(1, [brightness - (1f / Cells * brightness.Sum([1], keep: true)), .. edges.Select(edge => edge / mean)]);

        Value EdgeOf(Value difference) => Means(writer.Op("Abs", difference), grey.Height - 2, grey.Width - 2);
    }

    private Value Means(Value plane, int height, int width) =>
        writer
            .Tensor([Texture.Grid, height], Texture.CellWeightsOf(height))
            .MatMul(plane)
            .MatMul(writer.Tensor([Texture.Grid, width], Texture.CellWeightsOf(width)).Transpose(1, 0))
            .Reshape(0, Cells);

    // The values are [N, height, width].
    private sealed record Plane(Value Values, int Height, int Width)
    {
        public (int Count, Func<Value> Make)[] Details() =>
            [
                (CountOf(1, 0), () => Size(Part(1, 0, 1, 0) - Part(1, 0, 0, 0))),
                (CountOf(0, 1), () => Size(Part(0, 1, 0, 1) - Part(0, 1, 0, 0))),
                (CountOf(1, 1), () => Size(Part(1, 1, 1, 1) - Part(1, 1, 1, 0) - Part(1, 1, 0, 1) + Part(1, 1, 0, 0))),
                (CountOf(2, 2), () => (4f * Part(2, 2, 1, 1)) - Part(2, 2, 0, 1) - Part(2, 2, 1, 0) - Part(2, 2, 1, 2) - Part(2, 2, 2, 1)),
            ];

        // The plane with fewer lines and columns, from this corner.
        public Value Part(int fewerLines, int fewerColumns, int top, int left) =>
            Values.Slice(1, top, top + Height - fewerLines).Slice(2, left, left + Width - fewerColumns);

        public Plane Halved() =>
            new(
                Math.Min(Height, Width) < 2
                    ? Values
                    : Part(Height % 2, Width % 2, 0, 0).Reshape(0, Height / 2, 2, Width / 2, 2).Sum([2, 4], keep: false),
                Height / 2,
                Width / 2
            );

        private static Value Size(Value value) => value.Graph.Op("Abs", value);

        private int CountOf(int fewerLines, int fewerColumns) => Math.Max(0, Height - fewerLines) * Math.Max(0, Width - fewerColumns);
    }
}
