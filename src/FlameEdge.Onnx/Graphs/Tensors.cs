using System.Numerics;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using Google.Protobuf;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Tensors as an ONNX file stores them: raw little-endian bytes or typed lists, always inside the file.</summary>
internal static class Tensors
{
    /// <summary>A float32 tensor; <paramref name="values"/> row-major.</summary>
    public static TensorProto Of(string name, IEnumerable<long> shape, ReadOnlySpan<float> values) =>
        Raw(name, shape, DataType.Float, MemoryMarshal.AsBytes(values));

    /// <summary>A float32 or double tensor; <paramref name="values"/> row-major.</summary>
    public static TensorProto OfType(DataType type, string name, IEnumerable<long> shape, ReadOnlySpan<float> values) =>
        type == DataType.Double
            ? Raw(name, shape, type, MemoryMarshal.AsBytes<double>(Array.ConvertAll(values.ToArray(), value => (double)value)))
            : Of(name, shape, values);

    /// <summary>A double tensor; <paramref name="values"/> row-major.</summary>
    public static TensorProto Of(string name, IEnumerable<long> shape, ReadOnlySpan<double> values) =>
        Raw(name, shape, DataType.Double, MemoryMarshal.AsBytes(values));

    /// <summary>An int64 tensor; <paramref name="values"/> row-major.</summary>
    public static TensorProto Of(string name, IEnumerable<long> shape, ReadOnlySpan<long> values) =>
        Raw(name, shape, DataType.Int64, MemoryMarshal.AsBytes(values));

    /// <summary>An int64, int32 or boolean tensor; <paramref name="values"/> row-major.</summary>
    public static TensorProto OfWhole(DataType type, string name, IEnumerable<long> shape, long[] values) =>
        type switch
        {
            DataType.Bool => Raw(name, shape, type, Array.ConvertAll(values, static value => (byte)value)),
            DataType.Int32 => Raw(name, shape, type, MemoryMarshal.AsBytes<int>(Array.ConvertAll(values, static value => (int)value))),
            _ => Of(name, shape, values),
        };

    /// <summary>The tensor of a Constant node, or null if the node holds another kind of value.</summary>
    public static TensorProto? Of(NodeProto constant) =>
        constant.Attribute.FirstOrDefault() switch
        {
            { Name: "value", T: { } tensor } => tensor,
            { Name: "value_int" } one => Of("", [], [one.I]),
            { Name: "value_ints" } list => Of("", [list.Ints.Count], [.. list.Ints]),
            { Name: "value_float" } one => Of("", [], [one.F]),
            { Name: "value_floats" } list => Of("", [list.Floats.Count], [.. list.Floats]),
            _ => null,
        };

    /// <summary>Rejects a tensor whose values are in another file or do not match its dimensions. Allocates nothing.</summary>
    /// <exception cref="ModelMismatchException">The tensor is damaged or external.</exception>
    public static void Check(TensorProto tensor, string where)
    {
        if (tensor.DataLocation == TensorProto.Types.DataLocation.External || tensor.ExternalData.Count > 0)
        {
            throw new ModelMismatchException(
                $"{where}: the values of '{tensor.Name}' are in another file; export the model with its values inside"
            );
        }

        var claimed = CountClaimed(tensor, where);
        var (stored, unit) = tensor.HasRawData ? (tensor.RawData.Length, BytesOf(tensor.DataType, where)) : (TypedCount(tensor), 1);
        if (claimed * unit != stored)
        {
            throw ModelFile.Damaged(where, $"'{tensor.Name}' claims [{string.Join(", ", tensor.Dims)}] but stores {stored / unit} values");
        }
    }

    /// <summary>How many bytes the values of <paramref name="tensor"/> take, by its dimensions and type.</summary>
    /// <exception cref="ModelMismatchException">The size exceeds that of any file, or the type has no fixed size.</exception>
    public static long BytesClaimed(TensorProto tensor, string where) =>
        CountClaimed(tensor, where) * BytesOf(tensor.DataType, where) is var bytes && bytes <= long.MaxValue
            ? (long)bytes
            : throw ModelFile.Damaged(
                where,
                $"'{tensor.Name}' has the shape [{string.Join(", ", tensor.Dims)}], which is too large for any file"
            );

    /// <summary>The values of a float32 tensor.</summary>
    public static float[] Floats(TensorProto tensor) => [.. View(tensor)];

    /// <summary>The values of a float32 tensor. Raw bytes are not copied.</summary>
    public static ReadOnlySpan<float> View(TensorProto tensor) =>
        tensor.HasRawData ? MemoryMarshal.Cast<byte, float>(tensor.RawData.Span) : tensor.FloatData.ToArray();

    /// <summary>The values of a float32 or double tensor as float32, or null if the tensor has another type.</summary>
    public static float[]? TryFloats(TensorProto tensor) =>
        ((DataType)tensor.DataType, tensor.HasRawData) switch
        {
            (DataType.Float, _) => Floats(tensor),
            (DataType.Double, true) => [.. MemoryMarshal.Cast<byte, double>(tensor.RawData.Span).ToArray().Select(value => (float)value)],
            (DataType.Double, false) => [.. tensor.DoubleData.Select(value => (float)value)],
            _ => null,
        };

    /// <summary>The values of a tensor of booleans or bytes.</summary>
    public static byte[] Bytes(TensorProto tensor) =>
        tensor.HasRawData ? tensor.RawData.ToByteArray() : [.. tensor.Int32Data.Select(value => (byte)value)];

    /// <summary>The values of an int64 or int32 tensor.</summary>
    public static long[] Integers(TensorProto tensor) =>
        ((DataType)tensor.DataType, tensor.HasRawData) switch
        {
            (DataType.Int64, true) => [.. MemoryMarshal.Cast<byte, long>(tensor.RawData.Span)],
            (DataType.Int64, false) => [.. tensor.Int64Data],
            (_, true) => [.. MemoryMarshal.Cast<byte, int>(tensor.RawData.Span).ToArray().Select(value => (long)value)],
            _ => [.. tensor.Int32Data.Select(value => (long)value)],
        };

    private static BigInteger CountClaimed(TensorProto tensor, string where)
    {
        var claimed = BigInteger.One;
        foreach (var dimension in tensor.Dims)
        {
            if (dimension < 0)
            {
                throw ModelFile.Damaged(where, $"'{tensor.Name}' has the dimension {dimension}");
            }

            claimed *= dimension;
        }

        return claimed;
    }

    private static TensorProto Raw(string name, IEnumerable<long> shape, DataType type, ReadOnlySpan<byte> bytes)
    {
        // ONNX stores raw data as little-endian. Every platform that ONNX Runtime supports is little-endian too.
        var tensor = new TensorProto
        {
            Name = name,
            DataType = (int)type,
            RawData = ByteString.CopyFrom(bytes),
        };
        tensor.Dims.AddRange(shape);
        return tensor;
    }

    private static int BytesOf(int type, string where) =>
        (DataType)type switch
        {
            DataType.Uint8 or DataType.Int8 or DataType.Bool => 1,
            DataType.Uint16 or DataType.Int16 or DataType.Float16 or DataType.Bfloat16 => 2,
            DataType.Float or DataType.Int32 or DataType.Uint32 => 4,
            DataType.Double or DataType.Int64 or DataType.Uint64 or DataType.Complex64 => 8,
            DataType.Complex128 => 16,
            _ => throw ModelFile.Damaged(where, $"the tensor type {type} is unknown"),
        };

    private static int TypedCount(TensorProto tensor) =>
        (DataType)tensor.DataType switch
        {
            DataType.Float => tensor.FloatData.Count,
            DataType.Int64 => tensor.Int64Data.Count,
            DataType.Double => tensor.DoubleData.Count,
            DataType.String => tensor.StringData.Count,
            DataType.Uint32 or DataType.Uint64 => tensor.Uint64Data.Count,
            DataType.Complex64 => tensor.FloatData.Count / 2,
            DataType.Complex128 => tensor.DoubleData.Count / 2,
            _ => tensor.Int32Data.Count,
        };
}
