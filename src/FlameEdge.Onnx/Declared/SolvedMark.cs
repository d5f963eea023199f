using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Declared;

/// <summary>Marks a network whose last layer was solved. Its weights are large, so the usual steps on all layers ruin the model.</summary>
internal static class SolvedMark
{
    private const string Key = "flameedge.lastLayer";

    /// <summary>Marks the network if the job solves its last layer, and removes the mark if the job trains a new one.</summary>
    /// <exception cref="ModelMismatchException">The network is marked, and the job would train all its layers.</exception>
    public static void Update(ForwardGraph graph, ModelSpec spec)
    {
        var properties = graph.Model.MetadataProps;
        var mark = properties.FirstOrDefault(static property => property.Key == Key);
        if (mark is not null && spec is { RenewsLastLayer: false, TrainLast: null, Freeze: [] })
        {
            throw new ModelMismatchException(
                $"{graph.Name}: its last layer was solved from sums, and gradient steps on all layers would ruin it. "
                    + "Solve it anew from the old and the new rows with model.lastLayer=solved"
            );
        }

        if (mark is not null && spec.RenewsLastLayer)
        {
            properties.Remove(mark);
        }

        if (spec.IsSolved)
        {
            properties.Add(new StringStringEntryProto { Key = Key, Value = LastLayers.Solved });
        }
    }
}
