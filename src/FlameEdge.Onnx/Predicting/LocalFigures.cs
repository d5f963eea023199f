using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Training;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Computes the mean and population deviation of each feature, as a trainer does for its own rows. Missing values are skipped, a deviation
/// of 0 becomes 1, and categories are not standardized.
/// </summary>
internal static class LocalFigures
{
    /// <summary>Computes the figures in one pass over the rows.</summary>
    public static StandardFigures Of(DataDescription description, IEnumerable<MeasuredRows> rows)
    {
        using var session = Sessions.Open(
            Graph(description).ToByteArray(),
            "the preparation of rows",
            GraphOptimizationLevel.ORT_ENABLE_ALL
        );
        using var options = new RunOptions();
        var inputs = new RowInputs(session.InputNames, description);
        var moments = new Moments(description.ScaleCount, description.Width / description.ScaleCount);
        foreach (var some in rows.Where(some => some.Count > 0))
        {
            using var values = inputs.Of(some, figures: null);
            using var features = session.Run(options, values.Values, session.OutputNames);
            moments.Add(features[0].GetTensorDataAsSpan<double>());
        }

        var isCategory = description.Features.SelectMany(feature => Enumerable.Repeat(feature.Kind == "category", feature.Width)).ToArray();
        return moments.Figures(feature => description.Shape is null && isCategory[feature]);
    }

    private static ModelProto Graph(DataDescription description)
    {
        var graph = new GraphProto { Name = "rows" };
        var features = Preparation.AppendMeasured(graph, new GraphWriter(graph), description);
        graph.Output.Add(new ValueInfoProto { Name = features.Name });
        var model = new ModelProto { IrVersion = 8, Graph = graph };
        model.OpsetImport.Add(new OperatorSetIdProto { Version = 17 });
        model.OpsetImport.Add(new OperatorSetIdProto { Domain = PredictorGraph.MlDomain, Version = 2 });
        return model;
    }

    // Welford's algorithm, which loses no precision if the mean is large.
    private sealed class Moments(int width, int valuesPerScale)
    {
        private readonly double[] _mean = new double[width];
        private readonly double[] _squares = new double[width];
        private readonly long[] _count = new long[width];

        public void Add(ReadOnlySpan<double> features)
        {
            for (var at = 0; at < features.Length; at++)
            {
                if (!double.IsNaN(features[at]))
                {
                    var feature = at / valuesPerScale % width;
                    var distance = features[at] - _mean[feature];
                    _mean[feature] += distance / ++_count[feature];
                    _squares[feature] += distance * (features[at] - _mean[feature]);
                }
            }
        }

        public StandardFigures Figures(Func<int, bool> isNeutral) =>
            new(
                [.. _mean.Select((mean, feature) => isNeutral(feature) ? 0 : mean)],
                [.. _squares.Select((squares, feature) => isNeutral(feature) || squares == 0 ? 1 : Math.Sqrt(squares / _count[feature]))]
            );
    }
}
