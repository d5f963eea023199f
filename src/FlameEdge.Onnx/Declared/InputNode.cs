using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Adapts the only input of a graph.</summary>
internal static class InputNode
{
    /// <summary>Puts a node between the input and all nodes that read it.</summary>
    /// <param name="ending">The node's output has the input's name with this ending.</param>
    public static void Insert(GraphProto graph, string type, string ending, AttributeProto attribute)
    {
        var input = graph.Input[0].Name;
        var output = new GraphWriter(graph).Fresh($"{input}.{ending}");
        foreach (var inputs in graph.Node.Select(static node => node.Input))
        {
            for (int index; (index = inputs.IndexOf(input)) >= 0; )
            {
                inputs[index] = output;
            }
        }

        graph.Node.Insert(
            0,
            new NodeProto
            {
                OpType = type,
                Name = output,
                Input = { input },
                Output = { output },
                Attribute = { attribute },
            }
        );
    }
}
