using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Parameters;

/// <summary>Arithmetic on parameter buffers of the same length.</summary>
public static class ParameterMath
{
    /// <summary>difference = to − from: what training changed.</summary>
    public static void Delta(ReadOnlySpan<float> from, ReadOnlySpan<float> to, Span<float> difference)
    {
        Require(from.Length, to.Length, difference.Length);
        unsafe
        {
            fixed (
                float* left = from,
                    right = to,
                    target = difference
            )
            {
                var one = (nint)left;
                var other = (nint)right;
                var result = (nint)target;
                Ranges.Run(difference.Length, (_, start, count) =>
                    TensorPrimitives.Subtract(
                        new ReadOnlySpan<float>((float*)other + start, count),
                        new ReadOnlySpan<float>((float*)one + start, count),
                        new Span<float>((float*)result + start, count)
                    )
                );
            }
        }
    }

    /// <summary>target += scale · change.</summary>
    public static void AddScaled(ReadOnlySpan<float> change, float scale, Span<float> target)
    {
        Require(change.Length, target.Length, target.Length);
        unsafe
        {
            fixed (
                float* source = change,
                    sum = target
            )
            {
                var from = (nint)source;
                var to = (nint)sum;
                Ranges.Run(target.Length, (_, start, count) =>
                {
                    var part = new Span<float>((float*)to + start, count);
                    TensorPrimitives.MultiplyAdd(new ReadOnlySpan<float>((float*)from + start, count), scale, part, part);
                });
            }
        }
    }

    private static void Require(int first, int second, int third)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(first, third);
        ArgumentOutOfRangeException.ThrowIfNotEqual(second, third);
    }

    /// <summary>The Euclidean norm over all values, summed in double.</summary>
    public static double Norm(ReadOnlySpan<float> values)
    {
        ref var source = ref MemoryMarshal.GetReference(values);
        var even = Vector256<double>.Zero;
        var odd = Vector256<double>.Zero;
        var i = 0;
        for (; i <= values.Length - 8; i += 8)
        {
            var (lower, upper) = Vector256.Widen(Vector256.LoadUnsafe(ref source, (nuint)i));
            even += lower * lower;
            odd += upper * upper;
        }

        var lanes = even + odd;
        var sum = lanes[0] + lanes[1] + lanes[2] + lanes[3];
        for (; i < values.Length; i++)
        {
            sum += (double)values[i] * values[i];
        }

        return Math.Sqrt(sum);
    }

    /// <summary>The sum of magnitudes, in double and in an order that is the same on every machine.</summary>
    public static double SumOfMagnitudes(ReadOnlySpan<float> values)
    {
        ref var source = ref MemoryMarshal.GetReference(values);
        var even = Vector256<double>.Zero;
        var odd = Vector256<double>.Zero;
        var i = 0;
        for (; i <= values.Length - 8; i += 8)
        {
            var (lower, upper) = Vector256.Widen(Vector256.Abs(Vector256.LoadUnsafe(ref source, (nuint)i)));
            even += lower;
            odd += upper;
        }

        var lanes = even + odd;
        var sum = lanes[0] + lanes[1] + lanes[2] + lanes[3];
        for (; i < values.Length; i++)
        {
            sum += Math.Abs(values[i]);
        }

        return sum;
    }

    /// <summary>The largest magnitude; NaN if any value is NaN, 0 for no values.</summary>
    public static float LargestMagnitude(ReadOnlySpan<float> values)
    {
        // Without their sign bits, floats sort like integers, with NaN above infinity.
        ref var source = ref MemoryMarshal.GetReference(MemoryMarshal.Cast<float, int>(values));
        var mask = Vector.Create(int.MaxValue);
        var first = Vector<int>.Zero;
        var second = Vector<int>.Zero;
        var i = 0;
        for (; i <= values.Length - (2 * Vector<int>.Count); i += 2 * Vector<int>.Count)
        {
            first = Vector.Max(first, Vector.LoadUnsafe(ref source, (nuint)i) & mask);
            second = Vector.Max(second, Vector.LoadUnsafe(ref source, (nuint)(i + Vector<int>.Count)) & mask);
        }

        return LargestOf(Vector.Max(first, second), values[i..]);
    }

    /// <summary>target += change, in one pass that also returns the largest magnitude of the sums; NaN if any is NaN.</summary>
    internal static float AddAndMeasure(ReadOnlySpan<float> change, Span<float> target)
    {
        ref var source = ref MemoryMarshal.GetReference(change);
        ref var sum = ref MemoryMarshal.GetReference(target);
        var mask = Vector.Create(int.MaxValue);
        var lanes = Vector<int>.Zero;
        var i = 0;
        for (; i <= target.Length - Vector<float>.Count; i += Vector<float>.Count)
        {
            var loaded = Vector.LoadUnsafe(ref sum, (nuint)i) + Vector.LoadUnsafe(ref source, (nuint)i);
            lanes = Vector.Max(lanes, loaded.As<float, int>() & mask);
            loaded.StoreUnsafe(ref sum, (nuint)i);
        }

        for (var at = i; at < target.Length; at++)
        {
            target[at] += change[at];
        }

        return LargestOf(lanes, target[i..]);
    }

    /// <summary>
    /// The largest magnitude in <paramref name="lanes"/>, which holds float bits without their sign, and in <paramref name="rest"/>.
    /// </summary>
    internal static float LargestOf(Vector<int> lanes, ReadOnlySpan<float> rest)
    {
        var largest = 0;
        for (var lane = 0; lane < Vector<int>.Count; lane++)
        {
            largest = Math.Max(largest, lanes[lane]);
        }

        foreach (var value in rest)
        {
            largest = Math.Max(largest, BitConverter.SingleToInt32Bits(value) & int.MaxValue);
        }

        return BitConverter.Int32BitsToSingle(largest);
    }
}
