using System.Collections.Frozen;
using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs.Sizes;

/// <summary>Finds the values whose only open size is a fixed multiple of the batch size.</summary>
/// <remarks>The runtime loses the batch's name at a Reshape that merges it with another axis, as attention does with its heads.</remarks>
internal sealed class BatchMultiples
{
    // The first output has as many values as the first input.
    private static readonly FrozenSet<string> s_keepingCount = Names(
        "Reshape Flatten Squeeze Unsqueeze Transpose Identity Dropout Cast Softmax LayerNormalization Relu Gelu Erf Tanh Sigmoid"
    );

    // Each size of the output is a size of an input.
    private static readonly FrozenSet<string> s_keepingSizes = Names("Add Sub Mul Div Pow Where MatMul Gemm Gather");

    private readonly Dictionary<string, long> _multiples = new(StringComparer.Ordinal);
    private readonly ValueTypes _types;
    private readonly string? _batch;

    public BatchMultiples(GraphProto graph, ValueTypes types)
    {
        _types = types;
        if (graph.Input is [var input] && OpenNameOf(input.Name) is { Length: > 0 } batch)
        {
            _batch = batch;
            _multiples[input.Name] = 1;
        }

        foreach (var node in graph.Node)
        {
            if (node.Output is [var output, ..] && MultipleOf(node, output) is { } multiple)
            {
                _multiples[output] = multiple;
            }
        }
    }

    /// <summary>True if each value has one open size, and these two sizes are sure to be equal for every batch.</summary>
    public bool AreEqual(string left, string right) =>
        _multiples.TryGetValue(left, out var multiple) && _multiples.GetValueOrDefault(right) == multiple;

    private static FrozenSet<string> Names(string list) => list.Split(' ').ToFrozenSet(StringComparer.Ordinal);

    private long? MultipleOf(NodeProto node, string output)
    {
        if (OpenNameOf(output) is not { } name)
        {
            return null;
        }

        if (name == _batch)
        {
            return 1;
        }

        if (s_keepingCount.Contains(node.OpType) && _multiples.TryGetValue(node.Input[0], out var given))
        {
            var multiple = given * FixedCountOf(node.Input[0]) / FixedCountOf(output);
            return multiple is >= 1 and <= int.MaxValue && double.IsInteger(multiple) ? (long)multiple : null;
        }

        // An input without a type is a scalar, or its shape is unknown. Only Gemm's output has a rank in the second case.
        var open = node.Input.Where(input => _types.Of(input) is { } type ? !type.IsStatic : node.OpType == "Gemm");
        List<long> multiples = [.. open.Select(input => _multiples.GetValueOrDefault(input)).Distinct()];
        return s_keepingSizes.Contains(node.OpType) && multiples is [> 0 and var only] ? only : null;
    }

    // Null unless exactly one size is open; empty if that size has no name.
    private string? OpenNameOf(string value) =>
        _types.Of(value) is { } type && type.Symbols.Where((_, axis) => type.Dimensions[axis] < 0).ToList() is [var name] ? name : null;

    private double FixedCountOf(string value) =>
        _types.Of(value)?.Dimensions.Aggregate(1.0, static (product, size) => product * Math.Abs(size)) ?? 0;
}
