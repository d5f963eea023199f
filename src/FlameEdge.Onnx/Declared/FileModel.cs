using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Reads a classifier from a forward ONNX file and fits it to the samples. The batch size becomes variable, and the other sizes become
/// fixed.
/// </summary>
internal static class FileModel
{
    /// <summary>Opens the file that <paramref name="spec"/> names.</summary>
    /// <exception cref="ModelMismatchException">
    /// The file cannot be understood, or is not a classifier for such samples. The message gives the reason.
    /// </exception>
    public static ClassifierModel Open(ModelSpec spec, IReadOnlyList<int> sampleShape, int classCount)
    {
        var path = spec.Path ?? throw new ModelMismatchException("a model of kind onnx needs the path of its file");
        var graph = TrainableFile.Read(spec.Folder, path);
        var input = InputOf(graph);
        var shape = FitInput(graph, input, sampleShape);
        var logits = LogitsOf(graph);
        var weights = TrainableTensors.Of(graph);
        if (weights.Count == 0)
        {
            throw new ModelMismatchException(TrainableTensors.WhyNone(graph));
        }

        var frozen = FrozenTensors.Of(WithoutConstants(spec, graph), weights);
        var trainables = weights.Where(name => !frozen.Contains(name)).ToList();

        // Check before the runtime does: a list of all unsupported operators is more useful than the runtime's first error.
        _ = new GradientPath(graph.Graph, graph.Name, trainables, [logits], []);
        if (classCount == 2 && graph.Types.Of(logits) is { Dimensions: [_, 1] })
        {
            logits = ClassifierHead.Widen(graph.Graph, logits);
            graph = new ForwardGraph(graph.Model, graph.Name);
        }

        CheckLogits(graph, logits, classCount);
        StateOutputs(graph);
        return new ClassifierModel(graph, input.Name, shape, logits, trainables, Starts.Stored(graph))
        {
            Notice = UntrainedLayers.NoticeOf(graph),
        };
    }

    // Constants are already frozen, so remove them from the job's freeze list.
    private static ModelSpec WithoutConstants(ModelSpec spec, ForwardGraph graph)
    {
        var constants = graph
            .Graph.Node.Where(node => node.OpType == "Constant")
            .Select(node => node.Output[0])
            .ToHashSet(StringComparer.Ordinal);
        return constants.Overlaps(spec.Freeze) ? spec with { Freeze = [.. spec.Freeze.Where(name => !constants.Contains(name))] } : spec;
    }

    private static ValueInfoProto InputOf(ForwardGraph graph)
    {
        if (graph.Graph.Input.Count != 1)
        {
            throw new ModelMismatchException(
                $"{graph.Name} must have one input, not {graph.Graph.Input.Count}: {Names(graph.Graph.Input)}; export it with the samples as its only input"
            );
        }

        var input = graph.Graph.Input[0];
        var type = (DataType)(input.Type?.TensorType?.ElemType ?? 0);
        return type == DataType.Float
            ? input
            : throw new ModelMismatchException(
                $"{graph.Name}: samples are float32, but the input '{input.Name}' is {type}; export the model for float32 samples"
            );
    }

    private static List<int> FitInput(ForwardGraph graph, ValueInfoProto input, IReadOnlyList<int> sampleShape)
    {
        var stated = input.Type.TensorType.Shape?.Dim.Skip(1).ToList();
        var shape = stated is null || Fits(stated, sampleShape) ? [.. sampleShape] : Reinterpreted(stated, sampleShape);
        if (shape is null)
        {
            var text = string.Join(", ", stated!.Select(size => size.HasDimValue ? $"{size.DimValue}" : "?"));
            throw new ModelMismatchException(
                $"{graph.Name}: samples are [{string.Join(", ", sampleShape)}], but the input '{input.Name}' takes [{text}]; "
                    + "export the model for such samples, or choose the dataset's features to fit"
            );
        }

        input.Type = GraphWriter.ValueInfo(input.Name, DataType.Float, ["N", .. shape.Cast<object>()]).Type;
        foreach (var output in graph.Graph.Output)
        {
            // The stored type was for the file's own batch size, so it is inferred again.
            output.Type = null;
        }

        return shape;
    }

    private static bool Fits(List<TensorShapeProto.Types.Dimension> stated, IReadOnlyList<int> sampleShape) =>
        stated.Count == sampleShape.Count
        && stated.Zip(sampleShape, (size, own) => !size.HasDimValue || size.DimValue == own).All(fits => fits);

    // A flat row and an image with as many values have the same memory layout. So does a grey image with its channel last.
    private static List<int>? Reinterpreted(List<TensorShapeProto.Types.Dimension> stated, IReadOnlyList<int> sampleShape)
    {
        var sizes = stated.Select(size => size.HasDimValue && size.DimValue <= int.MaxValue ? (int)size.DimValue : 0).ToList();
        var isSameOrder =
            sizes.Count == 1
            || sampleShape.Count == 1
            || sizes.Where(size => size != 1).SequenceEqual(sampleShape.Where(size => size != 1));
        return isSameOrder && sizes.Count > 0 && sizes.All(size => size > 0) && Count(sizes) == Count(sampleShape) ? sizes : null;
    }

    private static double Count(IEnumerable<int> sizes) => sizes.Aggregate(1.0, (product, size) => product * size);

    private static string LogitsOf(ForwardGraph graph)
    {
        var outputs = graph.LossOutputs;
        return outputs.Count == 1 || outputs.Any(output => output.Name == "logits")
            ? outputs.FirstOrDefault(output => output.Name == "logits", outputs[0]).Name
            : throw new ModelMismatchException(
                $"{graph.Name} must have one output, or one named 'logits', not {Names(outputs)}; export it with its logits alone, or call them 'logits'"
            );
    }

    private static void CheckLogits(ForwardGraph graph, string logits, int classCount)
    {
        if (MakerOf(logits, graph) is { OpType: "Softmax" })
        {
            throw new ModelMismatchException(
                $"{graph.Name}: '{logits}' are probabilities; export the model without its last Softmax, or with one output alone"
            );
        }

        switch (graph.Types.Of(logits))
        {
            case { Dimensions: [>= 0 and var rows, _] }:
                throw new ModelMismatchException(
                    $"{graph.Name} only works for batches of {rows} rows; export it with an open batch axis (in PyTorch dynamic_shapes or dynamic_axes)"
                );
            case { Dimensions: [_, var width] } when width == classCount:
                return;
            case var other:
                var text = other is null
                    ? "of unknown shape"
                    : $"[{string.Join(", ", other.Dimensions.Select(size => size < 0 ? "N" : $"{size}"))}]";
                throw new ModelMismatchException(
                    $"{graph.Name}: the output '{logits}' must be [N, {classCount}], one logit per class, but is {text}; "
                        + $"give the model's last layer {classCount} outputs, or correct the job's classes"
                );
        }
    }

    // Sets the output types. Programs that convert or check models need them, although ONNX Runtime does not.
    private static void StateOutputs(ForwardGraph graph)
    {
        foreach (var output in graph.Graph.Output)
        {
            output.Type = graph.Types.Of(output.Name) is { } type
                ? GraphWriter
                    .ValueInfo(
                        output.Name,
                        (DataType)type.Type,
                        type.Dimensions.Select(
                            (size, axis) =>
                                size >= 0 ? size
                                : axis == 0 ? (object)"N"
                                : type.Symbols[axis]
                        )
                    )
                    .Type
                : null;
        }
    }

    // Softmax of an older operator set is followed by a change of shape.
    private static NodeProto? MakerOf(string value, ForwardGraph graph)
    {
        var maker = graph.Graph.Node.LastOrDefault(node => node.Output.Contains(value));
        return maker is { OpType: "Reshape", Input: [var shaped, ..] }
            ? graph.Graph.Node.LastOrDefault(node => node.Output.Contains(shaped))
            : maker;
    }

    private static string Names(IEnumerable<ValueInfoProto> values) => string.Join(", ", values.Select(value => $"'{value.Name}'"));
}
