using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Codecs;

/// <summary>
/// Encodes blocks of a float32 scale and one signed byte per value. The scale is max|x| / 127, the code is x / scale rounded half to even,
/// and a value decodes to code · scale. Codes lie in [-127, 127]; a block of zeros has scale 0. The last block may be shorter.
/// </summary>
internal sealed class Int8Values(int block = Int8Values.UsualBlock) : ValueFormat
{
    /// <summary>The default block length. Its scales add 1.6 % to the size of the codes.</summary>
    public const int UsualBlock = 256;

    private const int ScaleBytes = 4;
    private const float Largest = 127;

    private static int Lanes => Vector<float>.Count;

    public override string Name => Block == UsualBlock ? "int8" : $"int8 {Block}";

    public override byte Id => 3;

    public override int Block => block;

    public override long BytesOf(int count) => count + ((((long)count + block - 1) / block) * ScaleBytes);

    public override void Write(ReadOnlySpan<float> values, Span<byte> bytes)
    {
        for (; values.Length > 0; values = values[Math.Min(block, values.Length)..])
        {
            var count = Math.Min(block, values.Length);
            var scale = ParameterMath.LargestMagnitude(values[..count]) / Largest;
            BinaryPrimitives.WriteSingleLittleEndian(bytes, scale);
            Quantize(values[..count], scale, MemoryMarshal.Cast<byte, sbyte>(bytes.Slice(ScaleBytes, count)));
            bytes = bytes[(ScaleBytes + count)..];
        }
    }

    public override ReadOnlySpan<float> Read(ReadOnlySpan<byte> bytes, Span<float> buffer)
    {
        for (var rest = buffer; rest.Length > 0; rest = rest[Math.Min(block, rest.Length)..])
        {
            var count = Math.Min(block, rest.Length);
            Dequantize(MemoryMarshal.Cast<byte, sbyte>(bytes.Slice(ScaleBytes, count)), ScaleOf(bytes), rest[..count]);
            bytes = bytes[(ScaleBytes + count)..];
        }

        return buffer;
    }

    /// <inheritdoc/>
    /// <remarks>Decodes and adds in one pass, so the decoded values stay in registers.</remarks>
    public override float AddTo(ReadOnlySpan<byte> bytes, Span<float> target, Span<float> buffer)
    {
        var largest = Vector<int>.Zero;
        for (var rest = target; rest.Length > 0; rest = rest[Math.Min(block, rest.Length)..])
        {
            var count = Math.Min(block, rest.Length);
            var codes = MemoryMarshal.Cast<byte, sbyte>(bytes.Slice(ScaleBytes, count));
            DequantizeOnto(codes, ScaleOf(bytes), rest[..count], ref largest);
            bytes = bytes[(ScaleBytes + count)..];
        }

        return ParameterMath.LargestOf(largest, []);
    }

    private static float ScaleOf(ReadOnlySpan<byte> bytes)
    {
        var scale = BinaryPrimitives.ReadSingleLittleEndian(bytes);
        return scale >= 0 && float.IsFinite(scale * Largest)
            ? scale
            : throw new PayloadException($"a block's scale is {scale}: the values are not finite");
    }

    private static void Quantize(ReadOnlySpan<float> values, float scale, Span<sbyte> codes)
    {
        if (!(scale > 0) || !float.IsFinite(scale))
        {
            codes.Clear();
            return;
        }

        ref var source = ref MemoryMarshal.GetReference(values);
        ref var target = ref MemoryMarshal.GetReference(codes);
        var i = 0;
        for (; i <= values.Length - (4 * Lanes); i += 4 * Lanes)
        {
            var first = Vector.Narrow(Codes(ref source, i, scale), Codes(ref source, i + Lanes, scale));
            var second = Vector.Narrow(Codes(ref source, i + (2 * Lanes), scale), Codes(ref source, i + (3 * Lanes), scale));
            Vector.Narrow(first, second).StoreUnsafe(ref target, (nuint)i);
        }

        for (; i < values.Length; i++)
        {
            codes[i] = (sbyte)Math.Clamp(MathF.Round(values[i] / scale, MidpointRounding.ToEven), -Largest, Largest);
        }
    }

    private static Vector<int> Codes(ref float source, int at, float scale)
    {
        var rounded = Vector.Round(Vector.LoadUnsafe(ref source, (nuint)at) / Vector.Create(scale));
        return Vector.ConvertToInt32Native(Vector.Min(Vector.Max(rounded, Vector.Create(-Largest)), Vector.Create(Largest)));
    }

    private static void DequantizeOnto(ReadOnlySpan<sbyte> codes, float scale, Span<float> sums, ref Vector<int> most)
    {
        ref var source = ref MemoryMarshal.GetReference(codes);
        ref var target = ref MemoryMarshal.GetReference(sums);
        var lowest = Vector<sbyte>.Zero;
        var largest = most;
        var lowestOfRest = 0;
        var scales = Vector.Create(scale);
        var i = 0;
        for (; i <= codes.Length - (4 * Lanes); i += 4 * Lanes)
        {
            var quarter = Vector.LoadUnsafe(ref source, (nuint)i);
            lowest = Vector.Min(lowest, quarter);
            Vector.Widen(quarter, out var first, out var second);
            Vector.Widen(first, out var a, out var b);
            Vector.Widen(second, out var c, out var d);
            largest = Vector.Max(Vector.Max(largest, Add(a, ref target, i)), Add(b, ref target, i + Lanes));
            largest = Vector.Max(Vector.Max(largest, Add(c, ref target, i + (2 * Lanes))), Add(d, ref target, i + (3 * Lanes)));
        }

        for (; i < codes.Length; i++)
        {
            lowestOfRest = Math.Min(lowestOfRest, codes[i]);
            sums[i] += codes[i] * scale;
            largest = Vector.Max(largest, Vector.Create(BitConverter.SingleToInt32Bits(sums[i]) & int.MaxValue));
        }

        RequireCodes(lowest, lowestOfRest);
        most = largest;

        Vector<int> Add(Vector<int> loaded, ref float target, int at)
        {
            var sum = Vector.LoadUnsafe(ref target, (nuint)at) + (Vector.ConvertToSingle(loaded) * scales);
            sum.StoreUnsafe(ref target, (nuint)at);
            return sum.As<float, int>() & Vector.Create(int.MaxValue);
        }
    }

    private static void RequireCodes(Vector<sbyte> lowest, int lowestOfRest)
    {
        if (lowestOfRest == sbyte.MinValue || Vector.EqualsAny(lowest, Vector.Create(sbyte.MinValue)))
        {
            throw new PayloadException("an int8 block has the code -128, which is not allowed");
        }
    }

    private static void Dequantize(ReadOnlySpan<sbyte> codes, float scale, Span<float> values)
    {
        ref var source = ref MemoryMarshal.GetReference(codes);
        ref var target = ref MemoryMarshal.GetReference(values);
        var lowest = Vector<sbyte>.Zero;
        var lowestOfRest = 0;
        var scales = Vector.Create(scale);
        var i = 0;
        for (; i <= codes.Length - (4 * Lanes); i += 4 * Lanes)
        {
            var quarter = Vector.LoadUnsafe(ref source, (nuint)i);
            lowest = Vector.Min(lowest, quarter);
            Vector.Widen(quarter, out var first, out var second);
            Store(first, ref target, i);
            Store(second, ref target, i + (2 * Lanes));
        }

        for (; i < codes.Length; i++)
        {
            lowestOfRest = Math.Min(lowestOfRest, codes[i]);
            values[i] = codes[i] * scale;
        }

        RequireCodes(lowest, lowestOfRest);

        void Store(Vector<short> half, ref float target, int at)
        {
            Vector.Widen(half, out var lower, out var upper);
            (Vector.ConvertToSingle(lower) * scales).StoreUnsafe(ref target, (nuint)at);
            (Vector.ConvertToSingle(upper) * scales).StoreUnsafe(ref target, (nuint)(at + Lanes));
        }
    }
}
