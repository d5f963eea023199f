using System.Collections.Frozen;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs.Sizes;
using FlameEdge.Onnx.Training;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Graphs;

/// <summary>The inferred type and shape of a value.</summary>
/// <param name="Type">Type of its elements.</param>
/// <param name="Dimensions">The sizes, with -1 for a size that is only known at run time.</param>
/// <param name="Symbols">The names of the open sizes, or empty for an unnamed size. Equal names mean equal sizes.</param>
internal sealed record TensorInfo(TensorElementType Type, IReadOnlyList<int> Dimensions, IReadOnlyList<string> Symbols)
{
    /// <summary>True if every size is known.</summary>
    public bool IsStatic => Dimensions.All(dimension => dimension >= 0);
}

/// <summary>Types and shapes of all values of a forward model, as ONNX Runtime infers them. Nothing is run.</summary>
/// <remarks>The inference also checks operators, types and sizes. A mismatch is rejected with the runtime's own message.</remarks>
internal sealed class ValueTypes
{
    private readonly FrozenDictionary<string, NodeMetadata> _values;
    private readonly ForwardGraph _forward;

    public ValueTypes(ForwardGraph forward)
    {
        _forward = forward;
        using var session = Sessions.Open(WithAllValuesAsOutputs(forward), forward.Name, GraphOptimizationLevel.ORT_DISABLE_ALL);
        _values = session
            .OutputMetadata.Concat(session.InputMetadata)
            .DistinctBy(pair => pair.Key, StringComparer.Ordinal)
            .ToFrozenDictionary(StringComparer.Ordinal);
    }

    /// <summary>The open sizes that follow from the batch size.</summary>
    public BatchMultiples OpenSizes => field ??= new(_forward.Graph, this);

    /// <summary>The type and shape of <paramref name="value"/>, or null if its rank is unknown.</summary>
    public TensorInfo? Of(string value)
    {
        if (_forward.Initializers.TryGetValue(value, out var tensor))
        {
            var dimensions = tensor.Dims.Select(dimension => checked((int)dimension)).ToList();
            return new TensorInfo((TensorElementType)tensor.DataType, dimensions, [.. dimensions.Select(_ => "")]);
        }

        // The runtime reports no dimensions both for a scalar and for an unknown shape, so both count as unknown.
        return _values.TryGetValue(value, out var type) && type.IsTensor && type.Dimensions.Length > 0
            ? new TensorInfo(type.ElementDataType, type.Dimensions, type.SymbolicDimensions)
            : null;
    }

    /// <summary>The type of the elements of <paramref name="value"/>.</summary>
    public TensorElementType ElementsOf(string value) =>
        _forward.Initializers.TryGetValue(value, out var tensor) ? (TensorElementType)tensor.DataType
        : _values.TryGetValue(value, out var type) && type.IsTensor ? type.ElementDataType
        : TensorElementType.DataTypeMax;

    /// <summary>The integers of <paramref name="value"/>, or null if it is not an integer constant.</summary>
    public long[]? ConstantOf(string value)
    {
        var tensor = _forward.ConstantOf(value);
        return tensor is { DataType: (int)TensorElementType.Int64 or (int)TensorElementType.Int32 } ? Tensors.Integers(tensor) : null;
    }

    /// <summary>The numbers of <paramref name="value"/>, or null if it is not a constant of floating-point numbers.</summary>
    public float[]? FloatsOf(string value) => _forward.ConstantOf(value) is { } tensor ? Tensors.TryFloats(tensor) : null;

    private static bool IsWeight(TensorProto tensor) =>
        tensor.DataType == (int)TensorElementType.Float && Tensors.BytesClaimed(tensor, tensor.Name) > SizeTable.MaxCount * sizeof(float);

    private static byte[] WithAllValuesAsOutputs(ForwardGraph forward)
    {
        // No size depends on the values of weights, and the runtime would copy them twice.
        var open = forward.WithInputs(forward.Initializers.Values.Where(IsWeight).Select(static tensor => tensor.Name).ToHashSet());
        var outputs = open.Graph.Output.Select(output => output.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var value in open.Graph.Node.SelectMany(node => node.Output).Where(value => value.Length > 0 && outputs.Add(value)))
        {
            open.Graph.Output.Add(forward.StatedOf(value) ?? new ValueInfoProto { Name = value });
        }

        return open.ToByteArray();
    }
}
