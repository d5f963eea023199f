using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.OnlyScoring;

/// <summary>Appends scores whose highest is the file's own label in every row. Where the two agree, the scores stay as they are.</summary>
/// <remarks>
/// The graph compares them, because a trial would miss rare rows: with <c>probability=True</c>, an SVC contradicts itself only near the
/// border between its classes.
/// </remarks>
/// <param name="graph">The file's graph, with its input fitted to the rows.</param>
/// <param name="name">The model's name in errors.</param>
internal sealed class LabelledScores(ScoredGraph graph, FileLabel label, string name)
{
    // Small for a reader, but large enough to survive a logarithm and a softmax in float32.
    private const float Lead = 1e-4f;

    private readonly GraphWriter _writer = new(graph.Model.Graph);

    /// <summary>Returns the name of the new scores, [N, classes].</summary>
    /// <param name="outputs">The number of the job's classes.</param>
    /// <exception cref="ModelMismatchException">The file cannot run, or has not one score for each class.</exception>
    public string Append(int outputs)
    {
        var scores = ScoresOfClasses(outputs);
        var rows = Try(scores, outputs);
        var width = rows[0].Length;
        if (label.ScoresPairs || (label.Classes is { } classes && classes.Count != width))
        {
            throw new ModelMismatchException(
                $"{name} has not one score for each of its {label.Classes?.Count} classes, as when it scores pairs of them; "
                    + "in scikit-learn, set decision_function_shape=\"ovr\" and export it again"
            );
        }

        var places = _writer.Integers([.. Enumerable.Range(0, width).Select(static place => (long)place)]);
        var isLabel = IsLabel(places);
        if (rows.Zip(Try(isLabel.ToFloat(), outputs)).All(static row => IsReversed(row.First, row.Second)))
        {
            scores = -scores;
        }

        var top = _writer.Op("TopK", 2, [scores, _writer.Integers(1)], Attributes.Of("axis", 1));
        var isMissed = _writer.Op("And", isLabel, _writer.Op("Not", _writer.Op("Equal", top[1], places)));
        var led = isMissed.Choose(top[0] + (Lead * (_writer.Op("Abs", top[0]) + 1)), scores);
        return (Array.TrueForAll(rows, ScoredSession.AreProbabilities) ? led / ((led - scores).Sum([1], keep: true) + 1) : led).Name;
    }

    // For two classes, skl2onnx gives the scores of an SVC as d and -d, with the higher one for the wrong class.
    private static bool IsReversed(float[] scores, float[] isLabel) =>
        scores is [var first, var second] && Math.Abs(first + second) <= Lead * Math.Abs(first) && isLabel[first < second ? 0 : 1] > 0;

    // A single score is that of the second class. The softmax of 0 and z equals the sigmoid of z.
    private Value ScoresOfClasses(int outputs)
    {
        var scores = _writer.Existing(label.Scores);
        if (Try(scores, outputs)[0].Length > 1)
        {
            return _writer.Op("Flatten", [scores], Attributes.Of("axis", 1));
        }

        var logit = _writer.MakerOf(scores) is { OpType: "Sigmoid", Input: [var input] } ? _writer.Existing(input) : scores;
        return logit.Reshape(-1, 1) * _writer.Tensor([1, 2], [0, 1]);
    }

    // True at the place of each row's label, [N, classes].
    private Value IsLabel(Value places)
    {
        var given = _writer.Existing(label.Output).Reshape(-1, 1);
        if (label is not { IsText: true, Classes: { } texts })
        {
            var numbers = label.Classes is { } classes ? _writer.Integers([.. classes.Select(FileLabel.NumberOf).OfType<long>()]) : places;
            return _writer.Op("Equal", _writer.Op("Cast", [given], Attributes.Of("to", (long)DataType.Int64)), numbers);
        }

        var place = _writer.Op(
            "CategoryMapper",
            [given],
            Attributes.Of("cats_strings", texts),
            Attributes.Of("cats_int64s", texts.Select(static (_, at) => (long)at))
        );
        graph.Model.Graph.Node[^1].Domain = PredictorGraph.MlDomain;
        if (graph.Model.OpsetImport.All(static import => import.Domain != PredictorGraph.MlDomain))
        {
            graph.Model.OpsetImport.Add(new OperatorSetIdProto { Domain = PredictorGraph.MlDomain, Version = 1 });
        }

        return _writer.Op("Equal", place, places);
    }

    private float[][] Try(Value value, int outputs)
    {
        using var trial = new ScoredSession(graph.CutAt(value.Name), name, outputs, new());
        return trial.TrialAnswers();
    }
}
