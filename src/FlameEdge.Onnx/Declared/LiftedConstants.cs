using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Separates constants from parameters. Newer exporters store masks, scales and tables like weights. As Constant nodes, they are not
/// trained.
/// </summary>
internal static class LiftedConstants
{
    // torch.export marks each tensor of a module as PARAMETER, BUFFER or CONSTANT_TENSOR.
    private const string KindKey = "pkg.torch.export.graph_signature.InputSpec.kind";

    private static readonly string[] s_endings = ["/x:0", "/y:0", "_recip:0"];

    /// <summary>
    /// Converts the tensors in <paramref name="graph"/> that are used like weights, but are not parameters, into Constant nodes.
    /// </summary>
    public static void Restore(GraphProto graph)
    {
        var kinds = graph
            .ValueInfo.DistinctBy(value => value.Name)
            .Where(value => KindOf(value) is not null)
            .ToDictionary(value => value.Name, KindOf, StringComparer.Ordinal);
        var weights = WeightPlaces.Of(graph);
        var factors = WeightPlaces.OfProducts(graph);
        var constants = graph.Initializer.ToLookup(tensor =>
            weights.Contains(tensor.Name) && TrainableTensors.CanLearn(tensor) && !IsParameter(tensor)
        );
        if (!constants.Contains(true))
        {
            return;
        }

        List<NodeProto> nodes = [.. constants[true].Select(Constant), .. graph.Node];
        List<TensorProto> stored = [.. constants[false]];
        graph.Node.Clear();
        graph.Node.AddRange(nodes);
        graph.Initializer.Clear();
        graph.Initializer.AddRange(stored);

        bool IsParameter(TensorProto tensor) => IsMeant(tensor.Name) && Array.TrueForAll(Tensors.Floats(tensor), float.IsFinite);

        // Tensors that the exporter precomputed have no mark. A factor of a product then counts as a weight, and any other as a constant.
        bool IsMeant(string name) =>
            kinds.TryGetValue(name, out var kind)
                ? kind == "PARAMETER"
                : factors.Contains(name) || (kinds.Count == 0 && !IsNameOfConstant(name));
    }

    private static NodeProto Constant(TensorProto tensor)
    {
        var node = new NodeProto
        {
            OpType = "Constant",
            Name = tensor.Name,
            Output = { tensor.Name },
        };
        node.Attribute.Add(Attributes.Of("value", tensor));
        return node;
    }

    private static string? KindOf(ValueInfoProto value) => value.MetadataProps.FirstOrDefault(entry => entry.Key == KindKey)?.Value;

    // PyTorch numbers the values that it computes. TensorFlow names a literal operand x or y, and an inverted divisor recip.
    private static bool IsNameOfConstant(string name) =>
        (name.StartsWith("val_", StringComparison.Ordinal) && name.Skip(4).All(char.IsAsciiDigit))
        || s_endings.Any(ending => name.EndsWith(ending, StringComparison.Ordinal));
}
