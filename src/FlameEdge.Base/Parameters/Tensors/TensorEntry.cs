namespace FlameEdge.Parameters.Tensors;

/// <summary>A tensor in a safetensors document.</summary>
/// <param name="Name">Unique within the document.</param>
/// <param name="Type">The type of its values.</param>
/// <param name="Shape">Dimensions, row-major; empty for a scalar.</param>
internal sealed record TensorEntry(string Name, TensorType Type, IReadOnlyList<int> Shape)
{
    /// <summary>The place of its first byte, counted from the end of the header.</summary>
    public long Offset { get; init; }

    /// <summary>The number of values.</summary>
    public int Count => Shape.Contains(0) ? 0 : Shape.Aggregate(1, static (product, size) => checked(product * size));

    /// <summary>The size of its values.</summary>
    public long Bytes => (long)Count * Type.Size;

    /// <summary>A shape in a message, such as <c>[2, 7]</c>.</summary>
    public static string TextOf(IEnumerable<int> shape) => $"[{string.Join(", ", shape)}]";
}
