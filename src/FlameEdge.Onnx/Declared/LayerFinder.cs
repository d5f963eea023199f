using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Groups the nodes that read a stored tensor by layer. It uses the exporter's module names, or else the neighbouring weights.
/// </summary>
internal sealed class LayerFinder
{
    private readonly ILookup<string, (NodeProto Node, int Index)> _readers;
    private readonly Dictionary<string, NodeProto> _makers = new(StringComparer.Ordinal);
    private readonly List<TensorProto> _weights;
    private readonly bool _isFormer;

    /// <param name="graph">The graph of a file.</param>
    /// <param name="isFormer">True to find only the layers that versions up to 3d9c7400 found.</param>
    public LayerFinder(GraphProto graph, bool isFormer)
    {
        _isFormer = isFormer;
        _readers = graph
            .Node.SelectMany(node => node.Input.Select((input, index) => (Tensor: input, Reader: (node, index))))
            .ToLookup(pair => pair.Tensor, pair => pair.Reader, StringComparer.Ordinal);
        foreach (var (output, node) in graph.Node.SelectMany(node => node.Output.Select(output => (output, node))))
        {
            _makers.TryAdd(output, node);
        }

        var places = WeightPlaces.Of(graph);
        _weights = [.. graph.Initializer.Where(tensor => places.Contains(tensor.Name) && TrainableTensors.CanLearn(tensor))];
        SharedTensors = [.. _weights.Where(tensor => _readers[tensor.Name].Skip(1).Any())];
    }

    /// <summary>The weights that are read at several places.</summary>
    public IReadOnlyList<TensorProto> SharedTensors { get; }

    private HashSet<string> Matrices =>
        field ??= _weights.Where(tensor => !IsUniform(tensor)).Select(tensor => tensor.Name).ToHashSet(StringComparer.Ordinal);

    /// <summary>True if all values of <paramref name="tensor"/> are the same.</summary>
    public static bool IsUniform(TensorProto tensor) =>
        Tensors.Floats(tensor) is [var first, ..] values && !values.AsSpan().ContainsAnyExcept(first);

    /// <summary>The layers that read <paramref name="tensor"/>. The layer that the tensor is named after comes first.</summary>
    public IReadOnlyList<LayerReaders> ReadersOf(TensorProto tensor)
    {
        var isUniform = IsUniform(tensor);
        if (!isUniform && IsTable(tensor.Name))
        {
            return [];
        }

        return
        [
            .. _readers[tensor.Name]
                .GroupBy(reader => KeyOf(reader, isUniform), StringComparer.Ordinal)
                .Select(group => new LayerReaders(ModuleOf(group.First().Node), [.. group]))
                .OrderByDescending(layer => layer.Module is { } module && tensor.Name.StartsWith($"{module}.", StringComparison.Ordinal))
                .ThenBy(layer => layer.IsAlias),
        ];
    }

    // An embedding table may also serve as the last matrix, under another name.
    private bool IsTable(string tensor) =>
        _readers[tensor]
            .Concat(
                _readers[tensor].Where(reader => reader.Node.OpType == "Identity").SelectMany(reader => _readers[reader.Node.Output[0]])
            )
            .Any(reader => reader is { Node.OpType: "Gather", Index: 0 });

    private string KeyOf((NodeProto Node, int Index) reader, bool isUniform)
    {
        var (node, index) = reader;
        if (node.OpType == "Identity")
        {
            return node.Output[0];
        }

        // Scale, bias and statistics of one normalization are different tensors, even if their values are equal.
        var place = node.OpType.EndsWith("Normalization", StringComparison.Ordinal) ? $" {index}" : "";
        if (ModuleOf(node) is { } module)
        {
            return module + place;
        }

        return isUniform ? string.Join(' ', MatricesAt(node).DefaultIfEmpty(node.Output[0])) + place : "";
    }

    // The node's own matrices, or else those of the nodes before it, because a separate node may add a bias.
    private IEnumerable<string> MatricesAt(NodeProto node) =>
        node.Input.Any(Matrices.Contains)
            ? node.Input.Where(Matrices.Contains)
            : node.Input.SelectMany(input => _makers.GetValueOrDefault(input)?.Input.Where(Matrices.Contains) ?? []);

    // The exporter's optimizer drops the module of a node that it rewrites. The node before it is usually in the same layer.
    private string? ModuleOf(NodeProto node) =>
        ExportMarks.ModuleOf(node)
        ?? (
            !_isFormer && node is { OpType: "Gemm" or "Conv", Input: [var x, ..] } && _makers.GetValueOrDefault(x) is { } maker
                ? ExportMarks.ModuleOf(maker)
                : null
        );
}
