using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Solving;
using FlameEdge.Topology;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.OnlyScoring;

/// <summary>A model file as a graph from prepared rows to one output, [N, outputs]. It needs no weights or gradient rules.</summary>
/// <param name="Shape">Dimensions of one sample at the input.</param>
/// <param name="Codes">Not null if the model takes whole numbers.</param>
internal sealed record ScoredGraph(ModelProto Model, IReadOnlyList<int> Shape, WholeNumbers? Codes)
{
    private const string Logits = "logits";

    // The width stays open, so that a run shows the real one.
    private const string OpenWidth = "outputs";

    // Keeps the logarithm of a probability of 0 finite.
    private const float LeastProbability = 1e-30f;

    /// <summary>The places of the map, if the model has learned good parts. Its output is then [N, rows, columns].</summary>
    public int? Places { get; private init; }

    /// <summary>Takes ownership of a model, and fits it to the rows.</summary>
    /// <param name="name">The model's name in errors.</param>
    /// <exception cref="ModelMismatchException">The model takes other rows, or has other outputs.</exception>
    public static ScoredGraph Of(ModelProto model, string name, IReadOnlyList<int> sampleShape, int outputs, PredictionKind predicts)
    {
        foreach (var node in model.Graph.Node)
        {
            TreeChecks.Check(node, name);
        }

        var described = ModelMetadata.DescriptionOf(model);
        if (described is null)
        {
            ReversedVectors.Check(model.Graph, name);
        }

        var map = predicts == PredictionKind.Input ? PatchNetwork.MapShapeOf(model.Graph) : null;
        if (described is { IsPredictor: true })
        {
            CutPreparation(model.Graph, name, described.Description.SampleShape);
            EndAt(model.Graph, map is null ? Logits : PatchNetwork.Map);
        }

        SpareOutputs.Show(model.Graph);
        var label = predicts == PredictionKind.Class && FileLabel.Of(model.Graph) is { IsHighestScore: false } own ? own : null;
        if (predicts == PredictionKind.Class && label is null)
        {
            ClassifierHead.Remove(model.Graph);
        }

        var graph = new ForwardGraph(model, name);
        var input = FileModel.InputOf(graph);
        var codes = WholeNumbers.Takes(input) ? WholeNumbers.AddCast(graph) : null;
        var layout = SampleLayout.Fit(graph, input, sampleShape);
        graph = EvaluationForm.Of(graph);
        if (map is [var rows, var columns])
        {
            var mapped = new ScoredGraph(graph.Model, layout.Shape, codes) { Places = rows * columns };
            mapped.State([rows, columns]);
            return mapped;
        }

        var output = label is null
            ? FileModel.LogitsOf(graph)
            : new LabelledScores(new(graph.Model, layout.Shape, codes), label, name).Append(outputs);

        // scikit-learn puts the probabilities of each row into a table.
        var table = graph.Graph.Node.FirstOrDefault(node => node is { OpType: "ZipMap", Input.Count: 1 } && node.Output[0] == output);
        EndAt(graph.Graph, table?.Input[0] ?? output);
        var scored = new ScoredGraph(graph.Model, layout.Shape, codes);
        var sizes = scored.StateSizes(name, outputs, predicts);
        output = graph.Graph.Output[0].Name;
        if (described is not null && predicts == PredictionKind.Class && sizes is [var width] && width > outputs)
        {
            SpareOutputs.Hide(graph.Graph, output, (int)width, outputs);
        }
        else
        {
            ClassifierHead.Fit(new ForwardGraph(graph.Model, name), output, outputs, predicts, layout);
        }

        scored.State([OpenWidth]);
        return scored;
    }

    /// <summary>Turns an output of probabilities into logits, whose softmax gives the same probabilities again.</summary>
    public void AppendLogarithm()
    {
        var writer = new GraphWriter(Model.Graph);
        EndAt(Model.Graph, writer.Op("Max", writer.Existing(Model.Graph.Output[0].Name), writer.Scalar(LeastProbability)).Log().Name);
        State([OpenWidth]);
    }

    /// <summary>A copy whose only output is one of this graph's values.</summary>
    public ScoredGraph CutAt(string value)
    {
        var copy = this with { Model = Model.Clone() };
        EndAt(copy.Model.Graph, value);
        return copy;
    }

    private long[] StateSizes(string name, int outputs, PredictionKind predicts)
    {
        using var trial = new ScoredSession(this, name, outputs, new());
        var sizes = trial.OutputSizes();
        if (sizes is [])
        {
            // A network with one output often leaves out that axis.
            var output = Model.Graph.Output[0].Name;
            var sigmoid = Model.Graph.Node.LastOrDefault(node => node.OpType == "Sigmoid" && node.Output[0] == output);
            var logit = predicts is PredictionKind.Class or PredictionKind.Classes ? sigmoid?.Input[0] : null;
            EndAt(Model.Graph, new GraphWriter(Model.Graph).Existing(logit ?? output).Unsqueeze(1).Name);
            sizes = [1];
        }

        State(sizes.Cast<object>());
        return sizes;
    }

    // The data loader prepares rows exactly as these nodes do. They compute in double, and end with the only Cast to float32.
    private static void CutPreparation(GraphProto graph, string name, IReadOnlyList<int> sampleShape)
    {
        var last = graph.Node.FirstOrDefault(static node => node.OpType == "Cast" && node.Int("to", 0) == (long)DataType.Float)
            ?? throw ModelFile.Damaged(name, "it lacks the steps that prepare its rows");
        graph.Node.Remove(last);
        graph.Input.Clear();
        graph.Input.Add(GraphWriter.ValueInfo(last.Output[0], DataType.Float, ["N", .. sampleShape.Cast<object>()]));
    }

    private static void EndAt(GraphProto graph, string output)
    {
        graph.Output.Clear();
        graph.Output.Add(new ValueInfoProto { Name = output });
        ClassifierHead.DropUnread(graph);
    }

    private void State(IEnumerable<object> sizes) =>
        Model.Graph.Output[0] = GraphWriter.ValueInfo(Model.Graph.Output[0].Name, DataType.Float, ["N", .. sizes]);
}
