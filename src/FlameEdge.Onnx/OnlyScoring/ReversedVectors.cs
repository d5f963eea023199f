using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.OnlyScoring;

/// <summary>Finds ensembles whose own label is wrong, because they combine the scores of support vectors with the wrong sign.</summary>
/// <remarks>For two classes, an SVMClassifier scores the wrong one higher. skl2onnx 1.20 turns the sign only for raw scores.</remarks>
internal static class ReversedVectors
{
    /// <summary>Rejects such a graph. <paramref name="name"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">A node selects, joins or compares such scores as they are.</exception>
    public static void Check(GraphProto graph, string name)
    {
        var reversed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var node in graph.Node)
        {
            var readsReversed = node.Input.Any(reversed.Contains);
            if (readsReversed && node.OpType is "Slice" or "Concat" or "ArgMax")
            {
                throw new ModelMismatchException(
                    $"{name} combines the scores of an SVC for two classes with the wrong sign, so it does not answer as in scikit-learn; "
                        + "fit a single SVC, or put each one into CalibratedClassifierCV, and export it again"
                );
            }

            if (IsReversed(node) || (readsReversed && node.OpType is "Cast" or "Identity"))
            {
                reversed.Add(node.Output[^1]);
            }
        }
    }

    private static bool IsReversed(NodeProto node) =>
        node is { OpType: "SVMClassifier", Output.Count: 2 }
        && node.Ints("vectors_per_class") is [_, _]
        && node.Find("prob_a") is not { Floats.Count: > 0 };
}
