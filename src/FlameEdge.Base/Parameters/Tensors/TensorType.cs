using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;

namespace FlameEdge.Parameters.Tensors;

/// <summary>A type of values in a safetensors document. All values are little-endian.</summary>
/// <param name="Name">The type's name in a header.</param>
/// <param name="Size">The bytes of one value.</param>
/// <param name="IsFloat">True for floating-point numbers.</param>
internal sealed record TensorType(string Name, int Size, bool IsFloat)
{
    public static readonly TensorType Float32 = new("F32", 4, IsFloat: true);
    public static readonly TensorType Int64 = new("I64", 8, IsFloat: false);
    public static readonly TensorType Byte = new("U8", 1, IsFloat: false);

    /// <summary>The types that can be read.</summary>
    public static readonly IReadOnlyList<TensorType> All =
    [
        Float32,
        new("F64", 8, IsFloat: true),
        new("F16", 2, IsFloat: true),
        new("BF16", 2, IsFloat: true),
        Int64,
        new("I32", 4, IsFloat: false),
        new("I16", 2, IsFloat: false),
        new("I8", 1, IsFloat: false),
        new("U64", 8, IsFloat: false),
        new("U32", 4, IsFloat: false),
        new("U16", 2, IsFloat: false),
        Byte,
        new("BOOL", 1, IsFloat: false),
    ];

    /// <summary>Converts stored values to another type of number.</summary>
    public void Decode<T>(ReadOnlySpan<byte> stored, Span<T> values)
        where T : struct, INumberBase<T>
    {
        switch (Name)
        {
            case "F32":
                Convert<float, T>(stored, values);
                break;
            case "F64":
                Convert<double, T>(stored, values);
                break;
            case "F16":
                Convert<Half, T>(stored, values);
                break;
            case "BF16":
                DecodeBFloat16(MemoryMarshal.Cast<byte, ushort>(stored), values);
                break;
            case "I64" or "U64":
                Convert<long, T>(stored, values);
                break;
            case "I32":
                Convert<int, T>(stored, values);
                break;
            case "U32":
                Convert<uint, T>(stored, values);
                break;
            case "I16":
                Convert<short, T>(stored, values);
                break;
            case "U16":
                Convert<ushort, T>(stored, values);
                break;
            case "I8":
                Convert<sbyte, T>(stored, values);
                break;
            default:
                Convert<byte, T>(stored, values);
                break;
        }
    }

    /// <summary>Rounds values to this type, which must be one of floating-point numbers.</summary>
    public void Encode(ReadOnlySpan<float> values, Span<byte> stored)
    {
        switch (Name)
        {
            case "F32":
                MemoryMarshal.AsBytes(values).CopyTo(stored);
                break;
            case "F64":
                TensorPrimitives.ConvertTruncating(values, MemoryMarshal.Cast<byte, double>(stored));
                break;
            case "F16":
                TensorPrimitives.ConvertToHalf(values, MemoryMarshal.Cast<byte, Half>(stored));
                break;
            case "BF16":
                EncodeBFloat16(values, MemoryMarshal.Cast<byte, ushort>(stored));
                break;
            default:
                throw new InvalidOperationException($"{Name} is no type of floating-point numbers");
        }
    }

    private static void Convert<TStored, T>(ReadOnlySpan<byte> stored, Span<T> values)
        where TStored : struct, INumberBase<TStored>
        where T : struct, INumberBase<T>
    {
        var typed = MemoryMarshal.Cast<byte, TStored>(stored);
        for (var at = 0; at < typed.Length; at++)
        {
            values[at] = T.CreateSaturating(typed[at]);
        }
    }

    // A bfloat16 is the upper half of a float32.
    private static void DecodeBFloat16<T>(ReadOnlySpan<ushort> stored, Span<T> values)
        where T : struct, INumberBase<T>
    {
        for (var at = 0; at < stored.Length; at++)
        {
            values[at] = T.CreateSaturating(BitConverter.Int32BitsToSingle(stored[at] << 16));
        }
    }

    // Rounds to the nearest value, and to the even one in a tie.
    private static void EncodeBFloat16(ReadOnlySpan<float> values, Span<ushort> stored)
    {
        for (var at = 0; at < values.Length; at++)
        {
            var bits = BitConverter.SingleToUInt32Bits(values[at]);
            stored[at] = (ushort)((bits + 0x7FFF + ((bits >> 16) & 1)) >> 16);
        }
    }
}
