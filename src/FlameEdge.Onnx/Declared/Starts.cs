using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Provides a model's initial parameters.</summary>
internal static class Starts
{
    /// <summary>Uses the values in the model file.</summary>
    public static FirstParameters Stored(ForwardGraph graph) =>
        (_, layout, parameters) =>
        {
            foreach (var entry in layout.Entries)
            {
                Tensors.View(graph.Initializers[entry.Name]).CopyTo(parameters[entry.Offset..]);
            }
        };
}
