using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Separates constants from parameters. Newer exporters store masks, scales and tables like weights. As Constant nodes, they are not
/// trained.
/// </summary>
internal static class LiftedConstants
{
    private static readonly string[] s_endings = ["/x:0", "/y:0", "_recip:0"];

    /// <summary>
    /// Converts the tensors in <paramref name="graph"/> that are used like weights, but are not parameters, into Constant nodes.
    /// The tensors in <paramref name="parameters"/> are known to be parameters.
    /// </summary>
    public static void Restore(GraphProto graph, ExportMarks marks, IReadOnlySet<string> parameters)
    {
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
            parameters.Contains(name)
            || (marks.IsParameter(name) ?? (factors.Contains(name) || (!marks.HasKinds && !IsNameOfConstant(name))));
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

    // PyTorch numbers the values that it computes. TensorFlow names a literal operand x or y, and an inverted divisor recip.
    private static bool IsNameOfConstant(string name) =>
        (name.StartsWith("val_", StringComparison.Ordinal) && name.Skip(4).All(char.IsAsciiDigit))
        || s_endings.Any(ending => name.EndsWith(ending, StringComparison.Ordinal));
}
