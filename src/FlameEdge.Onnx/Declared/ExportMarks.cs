using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Declared;

/// <summary>What PyTorch's exporters record about a file's tensors and nodes.</summary>
internal sealed class ExportMarks(ModelProto model)
{
    // torch.export marks each tensor of a module as PARAMETER, BUFFER or CONSTANT_TENSOR.
    private const string KindKey = "pkg.torch.export.graph_signature.InputSpec.kind";

    // The modules around a node, outermost first, then the operation: ['', 'blocks.0', 'blocks.0.norm', 'layer_norm'].
    private const string ScopesKey = "pkg.torch.onnx.name_scopes";
    private const string ClassesKey = "pkg.torch.onnx.class_hierarchy";

    private readonly Dictionary<string, string> _kinds = model
        .Graph.ValueInfo.SelectMany(
            static value => value.MetadataProps.Where(static entry => entry.Key == KindKey),
            static (value, entry) => (value.Name, entry.Value)
        )
        .DistinctBy(static mark => mark.Name)
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>True if PyTorch wrote the file.</summary>
    public bool IsOfPyTorch { get; } = model.ProducerName == "pytorch";

    /// <summary>True if the file marks its tensors, as PyTorch's default exporter does.</summary>
    public bool HasKinds => _kinds.Count > 0;

    /// <summary>True for a name that an exporter has numbered, such as <c>val_6</c> or <c>onnx::MatMul_39</c>.</summary>
    public static bool IsNumbered(string name) =>
        name.StartsWith("onnx::", StringComparison.Ordinal)
        || name[(name.LastIndexOf('.') + 1)..].Split('_') is ["val", _, ..] parts
            && parts.Skip(1).All(static part => part.All(char.IsAsciiDigit));

    /// <summary>True for the names that PyTorch and Keras give the statistics of a batch normalization.</summary>
    public static bool IsStatistic(string name) =>
        name.Split('.', '/')[^1] is "running_mean" or "running_var" or "moving_mean" or "moving_variance";

    /// <summary>The module that a node belongs to; null if the file does not name it, empty for the model itself.</summary>
    public static string? ModuleOf(NodeProto node)
    {
        if (ScopesOf(node) is not [.., var name, _])
        {
            return null;
        }

        // A module that is called again may carry the number of the call.
        return name.LastIndexOf('@') is > 0 and var mark ? name[..mark] : name;
    }

    /// <summary>True if a node was written for this operation of PyTorch, such as <c>group_norm</c>.</summary>
    public static bool IsFrom(NodeProto node, string operation) =>
        ScopesOf(node) is [.., var name] && name.StartsWith(operation, StringComparison.Ordinal);

    /// <summary>True if a node is what remains of a Dropout module.</summary>
    public static bool WasDropout(NodeProto node) =>
        node.OpType == "Identity" && Read(node, ClassesKey)?.Contains(".modules.dropout.", StringComparison.Ordinal) == true;

    /// <summary>Whether a tensor is marked as a parameter; null if it has no mark.</summary>
    public bool? IsParameter(string tensor) => _kinds.TryGetValue(tensor, out var kind) ? kind == "PARAMETER" : null;

    private static string[]? ScopesOf(NodeProto node) =>
        Read(node, ScopesKey)?.Trim('[', ']').Split(", ").Select(static scope => scope.Trim('\'')).ToArray();

    private static string? Read(NodeProto node, string key) => node.MetadataProps.FirstOrDefault(entry => entry.Key == key)?.Value;
}
