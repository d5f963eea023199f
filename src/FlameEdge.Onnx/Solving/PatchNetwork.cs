using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime.Tensors;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Solving;

/// <summary>A frozen network that turns a picture into patches [channels, rows, columns].</summary>
/// <param name="Graph">The network, with the patches as its only output.</param>
/// <param name="SampleShape">Dimensions of one sample at its input.</param>
/// <param name="Channels">The values of a patch.</param>
/// <param name="Rows">The patches from top to bottom.</param>
/// <param name="Columns">The patches from left to right.</param>
internal sealed record PatchNetwork(ForwardGraph Graph, IReadOnlyList<int> SampleShape, int Channels, int Rows, int Columns)
{
    /// <summary>The output of a learned model: each place's distance from good parts, as a multiple of its usual distance.</summary>
    public const string Map = "map";

    /// <summary>What to do in place of training a learned model further.</summary>
    public const string Remedy = "Learn anew from the old and the new pictures, without this file; or only score it, with rounds.count=0";

    private const string Patches = "patches";
    private const int MaxValues = 1 << 20;

    /// <summary>Reads the job's file.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be understood, takes other samples, or gives no patches.</exception>
    public static PatchNetwork Of(ModelSpec spec, IReadOnlyList<int> sampleShape)
    {
        var graph = EvaluationForm.Of(TrainableFile.Read(spec).Graph);
        RefuseLearned(graph);
        var layout = SampleLayout.Fit(graph, FileModel.InputOf(graph), sampleShape);
        var name = (graph.Graph.Output.FirstOrDefault(static output => output.Name == Patches) ?? graph.Graph.Output[0]).Name;
        if (
            graph.Types.Of(name)
                is not { Type: TensorElementType.Float, Dimensions: [_, > 0 and var channels, > 0 and var rows, > 0 and var columns] }
            || channels > LinearDiscriminants.MaxBlock
            || (long)channels * rows * columns > MaxValues
        )
        {
            throw new ModelMismatchException(
                $"{graph.Name}: good parts are learned from patches, but '{name}' is not [N, channels, rows, columns] with at most "
                    + $"{LinearDiscriminants.MaxBlock} channels and {MaxValues} values; export a layer as the output '{Patches}'"
            );
        }

        graph.Graph.Output.Clear();
        graph.Graph.Output.Add(GraphWriter.ValueInfo(name, DataType.Float, ["N", channels, rows, columns]));
        ClassifierHead.DropUnread(graph.Graph);
        SharedWeights.ShareIfLarge(graph.Model);
        return new(new(graph.Model, graph.Name), layout.Shape, channels, rows, columns);
    }

    /// <summary>The rows and columns of the map of a model that has learned good parts; null for any other model.</summary>
    public static int[]? MapShapeOf(GraphProto graph) =>
        graph.Name == Map
        && graph.Output.FirstOrDefault(static output => output.Name == Map)?.Type?.TensorType?.Shape?.Dim
            is [_, { DimValue: > 0 and <= MaxValues and var rows }, { DimValue: > 0 and <= MaxValues and var columns }]
        && rows * columns <= MaxValues
            ? [(int)rows, (int)columns]
            : null;

    /// <summary>Why a model that has learned good parts cannot learn further; null for any other model.</summary>
    public static string? ObstacleOf(ForwardGraph graph) =>
        MapShapeOf(graph.Graph) is null ? null : $"{graph.Name} has learned good parts from sums, and cannot learn further. {Remedy}";

    /// <exception cref="ModelMismatchException">The model has learned good parts.</exception>
    public static void RefuseLearned(ForwardGraph graph)
    {
        if (ObstacleOf(graph) is { } obstacle)
        {
            throw new ModelMismatchException(obstacle);
        }
    }

    /// <summary>The network with <see cref="UsualPatches.MapOf"/> behind it. It gives <see cref="Map"/> [N, rows, columns].</summary>
    public ModelProto With(UsualPatches usual, ReadOnlySpan<float> model)
    {
        var whole = Graph.Model.Clone();
        var writer = new GraphWriter(whole.Graph);
        var gaps = writer.Existing(whole.Graph.Output[0].Name) - writer.Tensor([Channels, Rows, Columns], model[usual.Means].ToArray());
        var white = writer.Op("Conv", gaps, writer.Tensor([Channels, Channels, 1, 1], model[usual.Whitening].ToArray()));
        _ = (white * white).Sum([1], keep: false) / writer.Tensor([Rows, Columns], model[usual.Usual].ToArray());
        var map = whole.Graph.Node[^1].Output[0] = writer.Fresh(Map);
        whole.Graph.Output[0] = GraphWriter.ValueInfo(map, DataType.Float, ["N", Rows, Columns]);
        whole.Graph.Name = Map;
        return whole;
    }
}
