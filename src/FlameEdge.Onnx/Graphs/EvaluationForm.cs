using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs.Chance;

namespace FlameEdge.Onnx.Graphs;

/// <summary>
/// The model as it is scored and served. Dropout keeps everything, a random mask is its mean, and BatchNormalization uses its stored
/// statistics.
/// </summary>
internal static class EvaluationForm
{
    /// <summary>
    /// Returns the evaluation form without changing <paramref name="forward"/>. Returns the same object if no node is in training mode.
    /// </summary>
    public static ForwardGraph Of(ForwardGraph forward)
    {
        var isRandom = forward.Graph.Node.Any(RandomNodes.Is);
        if (!isRandom && !forward.Graph.Node.Any(node => TrainingModes.IsOn(node, forward)))
        {
            return forward;
        }

        var model = forward.Model.Clone();
        foreach (var node in model.Graph.Node.Where(node => TrainingModes.IsOn(node, forward)).ToList())
        {
            if (node.OpType == "Dropout")
            {
                node.Input[2] = "";
            }
            else
            {
                FixStatistics(node, model.Graph);
            }
        }

        if (isRandom)
        {
            MaskMeans.Apply(model.Graph, new ValueTypes(forward));
        }

        Rewriting.DropUnread(model.Graph);
        return new ForwardGraph(model, forward.Name);
    }

    // The next statistics equal the stored ones. A served model does not need them as outputs, so those outputs are removed.
    private static void FixStatistics(NodeProto node, GraphProto graph)
    {
        node.Attribute.Remove(node.Find("training_mode"));
        for (var index = node.Output.Count - 1; index > 0; index--)
        {
            var next = node.Output[index];
            node.Output.RemoveAt(index);
            if (graph.Output.FirstOrDefault(output => output.Name == next) is { } output)
            {
                graph.Output.Remove(output);
            }

            if (next.Length > 0 && graph.Node.Any(reader => reader.Input.Contains(next)))
            {
                graph.Node.Insert(
                    0,
                    new NodeProto
                    {
                        OpType = "Identity",
                        Name = next,
                        Input = { node.Input[index + 2] },
                        Output = { next },
                    }
                );
            }
        }
    }
}
