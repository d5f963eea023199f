using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Checks the trees of a predictor before the runtime follows their indices.</summary>
internal static class TreeChecks
{
    /// <summary>The operator that holds boosted trees.</summary>
    public const string Operator = "TreeEnsembleRegressor";

    /// <summary>Rejects cycles and indices that are out of range. <paramref name="where"/> names the model in errors.</summary>
    /// <remarks>The runtime checks that each child exists, and that the rows have each feature.</remarks>
    /// <exception cref="ModelMismatchException">The node is damaged.</exception>
    public static void Check(NodeProto node, string where)
    {
        if (node.OpType == Operator && FaultOf(node) is { } fault)
        {
            throw ModelFile.Damaged(where, $"{node.OpType} '{node.Name}': {fault}");
        }
    }

    private static string? FaultOf(NodeProto node)
    {
        var outputs = node.Int("n_targets", 0);
        var targets = node.Ints("target_ids") ?? [];
        if (outputs < 1 || outputs > targets.Length || targets.Any(target => target < 0 || target >= outputs))
        {
            return $"its leaves do not fit {outputs} outputs";
        }

        if ((node.Ints("nodes_featureids") ?? []).Any(feature => feature is < 0 or >= SizeLimits.MaxValuesPerSample))
        {
            return "a split names a feature that no row can have";
        }

        var ids = node.Ints("nodes_nodeids") ?? [];
        var left = node.Ints("nodes_truenodeids") ?? [];
        var right = node.Ints("nodes_falsenodeids") ?? [];
        var modes = node.Find("nodes_modes")?.Strings ?? [];
        if (left.Length != ids.Length || right.Length != ids.Length || modes.Count != ids.Length)
        {
            return "its lists of nodes differ in length";
        }

        return Enumerable.Range(0, ids.Length).Any(i => !modes[i].Span.SequenceEqual("LEAF"u8) && Math.Min(left[i], right[i]) <= ids[i])
            ? "a split leads back to an earlier node"
            : null;
    }
}
