using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Finds layers whose weights stay as the file stores them because no gradient rule covers them, such as recurrent cells below a trained
/// head.
/// </summary>
internal static class UntrainedLayers
{
    /// <summary>Returns one line that names these layers; null if there are none.</summary>
    public static string? NoticeOf(ForwardGraph graph)
    {
        var layers = graph
            .Graph.Node.Where(node =>
                GradientRules.Find(node.OpType) is null
                && node.Input.Any(input => graph.Initializers.TryGetValue(input, out var tensor) && TrainableTensors.CanLearn(tensor))
            )
            .Select(node => $"{node.OpType} '{node.Name}'")
            .ToList();
        return layers.Count == 0
            ? null
            : $"{graph.Name}: {string.Join(", ", layers)} cannot be trained and {(layers.Count == 1 ? "keeps its" : "keep their")} "
                + "stored weights; only the other layers learn";
    }
}
