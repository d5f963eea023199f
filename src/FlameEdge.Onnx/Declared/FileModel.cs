using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Solving;
using FlameEdge.Tasklets;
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
    public static ClassifierModel Open(ModelSpec spec, IReadOnlyList<int> sampleShape, int classCount, PredictionKind predicts)
    {
        var file = TrainableFile.Read(spec);
        PatchNetwork.RefuseLearned(file.Graph);
        if (spec.IsSolved)
        {
            file = file with { Graph = EvaluationForm.Of(file.Graph), Weights = [] };
        }

        var graph = file.Graph;
        var input = InputOf(graph);
        var codes = WholeNumbers.Takes(input) ? WholeNumbers.AddCast(graph) : null;
        var layout = SampleLayout.Fit(graph, input, sampleShape);
        file = spec.RenewsLastLayer ? LastLayer.Renew(file, classCount, isScaled: spec.LastLayer == LastLayers.Scaled) : file;
        graph = file.Graph;
        SolvedMark.Update(graph, spec);
        var logits = LogitsOf(graph);
        var weights = file.Weights;
        if (weights.Count == 0)
        {
            throw new ModelMismatchException(TrainableTensors.WhyNone(graph));
        }

        var doubts = spec.IsSolved ? null : ExportDoubts.Of(file, spec);
        var frozen = Frozen(WithoutConstants(spec, graph), weights, doubts);
        var trainables = weights.Where(name => !frozen.Contains(name)).ToList();

        // Check before the runtime does: a list of all unsupported operators is more useful than the runtime's first error.
        RequireRules(file, trainables, logits);
        var width = predicts == PredictionKind.Class ? Math.Max(classCount, WidthOf(graph, logits) ?? 0) : classCount;
        if (ClassifierHead.Fit(graph, logits, width, predicts, layout) is { } fitted)
        {
            logits = fitted;
            graph = new ForwardGraph(graph.Model, graph.Name);
        }

        CheckLogits(graph, logits, width, predicts);
        if (width > classCount)
        {
            SpareOutputs.Hide(graph.Graph, logits, width, classCount);
            graph = new ForwardGraph(graph.Model, graph.Name);
            var spare = $"{width - classCount} of the network's {width} outputs are spare; the classes take the first {classCount}";
            doubts = doubts is null ? spare : $"{spare}. {doubts}";
        }

        StateOutputs(graph);
        SharedWeights.ShareIfLarge(graph.Model);
        return new ClassifierModel(graph, input.Name, layout.Shape, logits, trainables, Starts.Stored(graph))
        {
            Notice = doubts,
            Codes = codes,
            IsSolved = spec.IsSolved,
        };
    }

    /// <summary>Counts the values that the file's own weights learn. It needs no samples.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be understood, or does not fit the job's <c>freeze</c>.</exception>
    public static long LearnedValues(ModelSpec spec)
    {
        var file = TrainableFile.Read(spec);
        var frozen = Frozen(WithoutConstants(spec, file.Graph), file.Weights, doubts: null);
        var learned = file.Weights.Where(name => !frozen.Contains(name)).ToHashSet(StringComparer.Ordinal);
        return file
            .Graph.Graph.Initializer.Where(tensor => learned.Contains(tensor.Name))
            .Sum(static tensor => tensor.Dims.Aggregate(1L, static (product, size) => product * size));
    }

    // The length of the output's only axis beside the rows; null if it has several, or is unknown.
    private static int? WidthOf(ForwardGraph graph, string logits) =>
        graph.Types.Of(logits)?.Dimensions.Skip(1).Where(static size => size != 1).ToList() is [> 0 and var width] ? (int)width : null;

    // Without its optimizer, PyTorch's default exporter leaves operators such as SplitToSequence in the file.
    private static void RequireRules(TrainableFile file, IReadOnlyList<string> trainables, string logits)
    {
        try
        {
            _ = new GradientPath(file.Graph.Graph, file.Graph.Name, trainables, [logits], []);
        }
        catch (ModelMismatchException refusal) when (file.Marks.HasKinds)
        {
            throw new ModelMismatchException($"{refusal.Message}. First try to {ExportDoubts.WholeExport}", refusal);
        }
    }

    // A pattern may match nothing because the exporter has renamed the weights.
    private static IReadOnlySet<string> Frozen(ModelSpec spec, IReadOnlyList<string> weights, string? doubts)
    {
        try
        {
            return FrozenTensors.Of(spec, weights);
        }
        catch (ModelMismatchException refusal) when (doubts is not null)
        {
            throw new ModelMismatchException($"{refusal.Message}. {doubts}", refusal);
        }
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

    /// <summary>The only input, which takes float32 or whole numbers.</summary>
    public static ValueInfoProto InputOf(ForwardGraph graph)
    {
        if (graph.Graph.Input.Count != 1)
        {
            throw new ModelMismatchException(
                $"{graph.Name} must have one input, not {graph.Graph.Input.Count}: {Names(graph.Graph.Input)}; export it with the samples as its only input"
                    + ForScikit(graph)
            );
        }

        var input = graph.Graph.Input[0];
        var type = (DataType)(input.Type?.TensorType?.ElemType ?? 0);
        return type == DataType.Float || WholeNumbers.Takes(input)
            ? input
            : throw new ModelMismatchException(
                $"{graph.Name}: samples are float32, but the input '{input.Name}' is {type}; export the model for float32 samples, or for int64 codes"
                    + ForScikit(graph)
            );
    }

    // skl2onnx takes the types from a sample: float64 from most arrays, and an input for each column from a DataFrame.
    private static string ForScikit(ForwardGraph graph) =>
        graph.Model.ProducerName == "skl2onnx" ? ". In scikit-learn, fit and export it with numpy.asarray(X, numpy.float32)" : "";

    /// <summary>The name of the output that the loss reads.</summary>
    public static string LogitsOf(ForwardGraph graph)
    {
        var outputs = graph.LossOutputs;
        return outputs.Count == 1 || outputs.Any(output => output.Name == "logits")
            ? outputs.FirstOrDefault(output => output.Name == "logits", outputs[0]).Name
            : throw new ModelMismatchException(
                $"{graph.Name} must have one output, or one named 'logits', not {Names(outputs)}; export it with its logits alone, or call them 'logits'"
            );
    }

    private static void CheckLogits(ForwardGraph graph, string logits, int classCount, PredictionKind predicts)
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
                var (meaning, remedy) = predicts switch
                {
                    PredictionKind.Input => ("one value per input", "let the model give a sample of the size that it takes"),
                    PredictionKind.Number => (
                        "one value per label",
                        $"give the model's last layer {classCount} outputs, or correct the job's labels"
                    ),
                    _ => (
                        "one logit per class",
                        $"give the model's last layer {classCount} outputs, or correct the job's classes, or write newLastLayer: true"
                    ),
                };
                throw new ModelMismatchException(
                    $"{graph.Name}: the output '{logits}' must be [N, {classCount}], {meaning}, but is {text}; {remedy}",
                    predicts == PredictionKind.Class && WidthOf(graph, logits) is { } outputs && outputs < classCount
                        ? new TooFewOutputsException(graph.Name, outputs)
                        : null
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
