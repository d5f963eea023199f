using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>Finds the trainable tensors of a model file: stored float tensors that an operator uses as weights, biases or scales.</summary>
/// <remarks>Limits, exponents and shapes are constants of the model.</remarks>
internal static class TrainableTensors
{
    private const string OnlyScore = "To score the file and make a predictor of it, set rounds.count to 0";

    // These operators of ai.onnx.ml have their weights in attributes.
    private static readonly string[] s_finished =
    [
        "LinearClassifier",
        "LinearRegressor",
        "SVMClassifier",
        "SVMRegressor",
        "TreeEnsembleClassifier",
    ];

    /// <summary>The names of the tensors, in the order of their first use. <paramref name="further"/> learn in any case.</summary>
    public static IReadOnlyList<string> Of(ForwardGraph graph, IReadOnlySet<string> further)
    {
        var weights = WeightPlaces.Of(graph.Graph);
        return
        [
            .. graph
                .Graph.Node.SelectMany(node => node.Input)
                .Distinct()
                .Where(name =>
                    further.Contains(name)
                    || (weights.Contains(name) && graph.Initializers.TryGetValue(name, out var tensor) && CanLearn(tensor))
                ),
        ];
    }

    /// <summary>The error message for a model without trainable tensors.</summary>
    public static string WhyNone(ForwardGraph graph) =>
        graph.Graph.Node.Any(static node => node.OpType == TreeChecks.Operator)
            ? $"{graph.Name} holds boosted trees, which predict but have no gradients. To grow trees, use model: {{ kind: trees }}. "
                + OnlyScore
        : graph.Graph.Node.Any(static node => s_finished.Contains(node.OpType))
            ? $"{graph.Name} holds a finished model that cannot learn further. {OnlyScore}"
        : $"{graph.Name} stores no float32 weights that could be trained; export it with its parameters, as float32";

    /// <summary>True for float32 tensors with an axis.</summary>
    public static bool CanLearn(TensorProto tensor) => tensor.DataType == (int)DataType.Float && tensor.Dims.Count > 0;
}
