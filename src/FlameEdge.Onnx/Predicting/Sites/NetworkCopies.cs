using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>Copies exported networks into one model. Equal tensors, such as those of a frozen backbone, are stored once.</summary>
internal sealed class NetworkCopies(ModelProto target, GraphWriter writer)
{
    private readonly Dictionary<TensorProto, string> _stored = [];

    /// <summary>Appends the nodes that compute <paramref name="output"/> from rows [N, values], and returns that value.</summary>
    public Value Append(ModelProto network, Value rows, string output)
    {
        // All copies come from one file, so they need the same operator sets.
        target.IrVersion = network.IrVersion;
        target.OpsetImport.Clear();
        target.OpsetImport.AddRange(network.OpsetImport);

        var input = network.Graph.Input.Single();
        var shaped = rows.Reshape([0, .. input.Type.TensorType.Shape.Dim.Skip(1).Select(static size => size.DimValue)]);
        Dictionary<string, string> names = new(StringComparer.Ordinal) { [string.Empty] = string.Empty, [input.Name] = shaped.Name };
        var (nodes, read) = Needed(network.Graph, output);
        foreach (var tensor in network.Graph.Initializer.Where(tensor => read.Contains(tensor.Name)))
        {
            names[tensor.Name] = Store(tensor);
        }

        foreach (var node in nodes)
        {
            var copy = node.Clone();
            copy.Name = writer.Fresh(node.OpType);
            for (var at = 0; at < copy.Input.Count; at++)
            {
                copy.Input[at] = names[copy.Input[at]];
            }

            for (var at = 0; at < copy.Output.Count; at++)
            {
                names.TryAdd(node.Output[at], writer.Fresh(copy.Name));
                copy.Output[at] = names[node.Output[at]];
            }

            target.Graph.Node.Add(copy);
        }

        return writer.Existing(names[output]);
    }

    private static (IEnumerable<NodeProto> Nodes, HashSet<string> Read) Needed(GraphProto graph, string output)
    {
        HashSet<string> read = new(StringComparer.Ordinal) { output };
        Stack<NodeProto> nodes = [];
        foreach (var node in graph.Node.Reverse().Where(node => node.Output.Any(read.Contains)))
        {
            nodes.Push(node);
            read.UnionWith(node.Input.Where(static name => name.Length > 0));
        }

        return (nodes, read);
    }

    private string Store(TensorProto tensor)
    {
        var content = tensor.Clone();
        content.Name = string.Empty;
        if (!_stored.TryGetValue(content, out var name))
        {
            var copy = tensor.Clone();
            copy.Name = writer.Fresh(tensor.Name);
            name = writer.Add(copy).Name;
            _stored[content] = name;
        }

        return name;
    }
}
