using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Gives every layer its own weights back. Exporters store equal tensors once, so the zeros and ones of untrained layers become one tensor.
/// </summary>
/// <remarks>
/// Weights that are tied on purpose stay tied. These are the tensors of a layer that is used twice, and a table that is also the last
/// matrix. In a trained model all ties stay, because trained values do not become equal by chance.
/// </remarks>
internal sealed class MergedTensors
{
    private readonly GraphProto _graph;
    private readonly GraphWriter _writer;
    private readonly Dictionary<string, ValueInfoProto> _marks;
    private readonly HashSet<string> _aliases = new(StringComparer.Ordinal);

    private MergedTensors(GraphProto graph)
    {
        _graph = graph;
        _writer = new GraphWriter(graph);
        _marks = graph.ValueInfo.DistinctBy(value => value.Name).ToDictionary(value => value.Name, StringComparer.Ordinal);
    }

    /// <summary>
    /// Stores a copy for every further layer of <paramref name="graph"/> that reads a merged tensor. <paramref name="where"/> names the
    /// model in errors.
    /// </summary>
    /// <exception cref="ModelMismatchException">The copies would be huge.</exception>
    public static void Separate(GraphProto graph, string where, bool isFormer)
    {
        var layers = new LayerFinder(graph, isFormer);

        // Training changes every value. So a shared tensor with a single repeated value shows that the model is untrained.
        if (!layers.SharedTensors.Any(tensor => Count(tensor) > 1 && LayerFinder.IsUniform(tensor)))
        {
            return;
        }

        var copies = layers
            .SharedTensors.SelectMany(tensor => layers.ReadersOf(tensor).Skip(1).Select(layer => (Tensor: tensor, Layer: layer)))
            .ToList();
        if (copies.Sum(copy => Count(copy.Tensor)) > SizeLimits.MaxValuesPerSample)
        {
            throw new ModelMismatchException(
                $"{where}: {copies.Count + 1} layers share '{copies[0].Tensor.Name}' and others, "
                    + $"which makes more than {SizeLimits.MaxValuesPerSample} values; export the model without merging equal tensors"
            );
        }

        var merged = new MergedTensors(graph);
        foreach (var (tensor, layer) in copies)
        {
            merged.Copy(tensor, layer);
        }

        merged.RemoveAliases();
    }

    private static double Count(TensorProto tensor) => tensor.Dims.Aggregate(1.0, (product, size) => product * size);

    private void Copy(TensorProto tensor, LayerReaders layer)
    {
        var copy = tensor.Clone(); // The clone shares the original's bytes.
        if (layer.IsAlias)
        {
            copy.Name = layer.Readers[0].Node.Output[0];
            _aliases.Add(copy.Name);
        }
        else
        {
            copy.Name = _writer.Fresh(
                layer.Module is { Length: > 0 } module ? $"{module}.{tensor.Name[(tensor.Name.LastIndexOf('.') + 1)..]}" : tensor.Name
            );
            foreach (var (node, index) in layer.Readers)
            {
                node.Input[index] = copy.Name;
            }
        }

        _graph.Initializer.Add(copy);
        if (_marks.GetValueOrDefault(tensor.Name)?.Clone() is { } mark)
        {
            mark.Name = copy.Name;
            _graph.ValueInfo.Add(mark);
        }
    }

    private void RemoveAliases()
    {
        var nodes = _graph.Node.Where(node => node.OpType != "Identity" || !_aliases.Contains(node.Output[0])).ToList();
        _graph.Node.Clear();
        _graph.Node.AddRange(nodes);
    }
}
