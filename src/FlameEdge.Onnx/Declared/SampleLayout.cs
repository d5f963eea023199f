using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>How the samples of a dataset reach the input of a model file.</summary>
/// <param name="Shape">Dimensions of one sample at the input.</param>
/// <param name="Order">The order in which the network takes the axes, with the rows first; null if it takes them as they are.</param>
internal sealed record SampleLayout(IReadOnlyList<int> Shape, long[]? Order)
{
    /// <summary>The sizes of one sample that a job's model file states, with 0 for an open size; null without a readable file.</summary>
    public static IReadOnlyList<int>? StatedBy(ModelSpec spec)
    {
        try
        {
            return spec is { Kind: "onnx", Path: not null } && TrainableFile.Read(spec).Graph.Graph.Input is [var input]
                ? SizesOf(input)
                : null;
        }
        catch (ModelMismatchException)
        {
            // The trainer reports the fault.
            return null;
        }
    }

    /// <summary>Gives the input the sizes of the samples. Adds a Transpose if the network has its channels on the other side.</summary>
    /// <exception cref="ModelMismatchException">The network takes other samples.</exception>
    public static SampleLayout Fit(ForwardGraph graph, ValueInfoProto input, IReadOnlyList<int> sampleShape)
    {
        var stated = SizesOf(input) ?? sampleShape;
        var layout = Of(stated, sampleShape)
            ?? throw new ModelMismatchException(
                $"{graph.Name}: samples are [{string.Join(", ", sampleShape)}], but the input '{input.Name}' takes "
                    + $"[{string.Join(", ", stated.Select(static size => size > 0 ? $"{size}" : "?"))}]; "
                    + "export the model for such samples, or choose the dataset's features to fit"
            );
        if (layout.Order is { } order)
        {
            InputNode.Insert(graph.Graph, "Transpose", "turned", Attributes.Of("perm", order));
        }

        input.Type = GraphWriter.ValueInfo(input.Name, DataType.Float, ["N", .. layout.Shape.Cast<object>()]).Type;
        foreach (var output in graph.Graph.Output)
        {
            // The stored type was for the file's own batch size, so it is inferred again.
            output.Type = null;
        }

        return layout;
    }

    /// <summary>Brings an autoencoder's output from the network's order of axes back to that of the samples.</summary>
    public Value Restore(Value output) =>
        Order is not { } order
            ? output
            : output
                .Reshape([0, .. order.Skip(1).Select(axis => (long)Shape[(int)axis - 1])])
                .Transpose([.. order.Select((_, axis) => (long)Array.IndexOf(order, axis))]);

    private static int[]? SizesOf(ValueInfoProto input) =>
        input.Type?.TensorType?.Shape?.Dim.Skip(1).Select(static size => (int)Math.Clamp(size.DimValue, 0, int.MaxValue)).ToArray();

    private static SampleLayout? Of(IReadOnlyList<int> stated, IReadOnlyList<int> sample)
    {
        if (Fits(stated, sample))
        {
            return new(sample, null);
        }

        if (HasSameMemory(stated, sample))
        {
            return new(stated, null);
        }

        long[][] orders = sample.Count switch
        {
            2 =>
            [
                [0, 2, 1],
            ],
            3 =>
            [
                [0, 2, 3, 1],
                [0, 3, 1, 2],
            ],
            _ => [],
        };
        return Array.Find(orders, order => Fits(stated, [.. order.Skip(1).Select(axis => sample[(int)axis - 1])])) is { } found
            ? new(sample, found)
            : null;
    }

    private static bool Fits(IReadOnlyList<int> stated, IReadOnlyList<int> sample) =>
        stated.Count == sample.Count && stated.Zip(sample).All(static sizes => sizes.First == 0 || sizes.First == sizes.Second);

    // A flat row and an image with as many values have the same memory layout. So does a grey image with its channel last.
    private static bool HasSameMemory(IReadOnlyList<int> stated, IReadOnlyList<int> sample)
    {
        var isSameOrder = stated.Count == 1 || sample.Count == 1 || stated.Where(IsAxis).SequenceEqual(sample.Where(IsAxis));
        return isSameOrder && stated.Count > 0 && Count(stated) == Count(sample);

        static bool IsAxis(int size) => size != 1;

        static double Count(IEnumerable<int> sizes) => sizes.Aggregate(1.0, static (product, size) => product * size);
    }
}
