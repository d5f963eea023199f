using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlameEdge.Parameters;

/// <summary>
/// The arithmetic of <see cref="ExactSum"/>: values to whole steps and back. Each value is computed on its own, so vectors and plain loops
/// give the same bits.
/// </summary>
internal static class FixedPoint
{
    private const double TwoTo32 = 4294967296.0;
    private const double SmallestNormal = 1.1754943508222875e-38;
    private const long NearTheMiddle = 8;

    // A weight below ShortWeight has at most 28 bits. A sum below ExactDouble is exact as a double.
    private const long ShortWeight = 1L << 28;
    private const long ExactDouble = 1L << 53;

    // Adding this to a double below 2^51 in magnitude leaves the nearest integer, ties to even, in the lowest bits.
    private const double Magic = 6755399441055744.0;
    private const double MagicReach = 2251799813685248.0;

    private static int Lanes => Vector<float>.Count;

    private static int HalfLanes => Vector<double>.Count;

    /// <summary>Adds values · factor to the sums, rounding each product to an integer, ties to even.</summary>
    /// <remarks>A negated factor undoes an addition, because this rounding is symmetric.</remarks>
    /// <param name="limit">The largest magnitude allowed.</param>
    /// <param name="factor">The weight divided by the step. No product with an allowed value reaches 2^62.</param>
    /// <param name="sums">One sum per value.</param>
    /// <returns>False, with the sums unchanged, if a value is NaN or its magnitude exceeds <paramref name="limit"/>.</returns>
    public static bool TryAccumulate(ReadOnlySpan<float> values, float limit, double factor, Span<long> sums)
    {
        // Nearly all values are small, so they are checked while they are added. A wrong addition is then undone exactly.
        var largest = AddSmall(values, factor, sums);
        if (largest <= limit && largest * Math.Abs(factor) < MagicReach)
        {
            return true;
        }

        SubtractSmall(values, factor, sums);

        // NaN fails the comparison too.
        if (!(largest <= limit))
        {
            return false;
        }

        var done = AccumulateLarge(values, factor, sums);
        AccumulateScalar(values[done..], factor, sums[done..]);
        return true;
    }

    /// <summary>The nearest float32 to sum · 2^exponent / weight for each sum, ties to even; an exact zero is +0.</summary>
    public static void Mean(ReadOnlySpan<long> sums, long weight, int exponent, Span<float> mean)
    {
        ref var source = ref MemoryMarshal.GetReference(sums);
        ref var target = ref MemoryMarshal.GetReference(mean);
        var scale = Vector.Create(Math.ScaleB(1.0, exponent) / weight);
        var stepsPerUnit = Vector.Create(Math.ScaleB((double)weight, -exponent));
        var isShort = weight < ShortWeight;
        var i = 0;
        for (; i <= sums.Length - Lanes; i += Lanes)
        {
            var low = Vector.LoadUnsafe(ref source, (nuint)i);
            var high = Vector.LoadUnsafe(ref source, (nuint)(i + HalfLanes));
            var lower = Vector.ConvertToDouble(low) * scale;
            var upper = Vector.ConvertToDouble(high) * scale;
            if (
                (AreSafelyRounded(lower) && AreSafelyRounded(upper))
                || (isShort && TrySettle(low, stepsPerUnit, ref lower) && TrySettle(high, stepsPerUnit, ref upper))
            )
            {
                Vector.Narrow(lower, upper).StoreUnsafe(ref target, (nuint)i);
            }
            else
            {
                MeanScalar(sums.Slice(i, Lanes), weight, exponent, mean.Slice(i, Lanes));
            }
        }

        MeanScalar(sums[i..], weight, exponent, mean[i..]);
    }

    internal static void AccumulateScalar(ReadOnlySpan<float> values, double factor, Span<long> sums)
    {
        for (var i = 0; i < values.Length; i++)
        {
            sums[i] += (long)Math.Round(values[i] * factor, MidpointRounding.ToEven);
        }
    }

    /// <summary>Adds products below 2^51 and returns the largest magnitude of the values. Larger products give invalid sums.</summary>
    internal static float AddSmall(ReadOnlySpan<float> values, double factor, Span<long> sums)
    {
        ref var source = ref MemoryMarshal.GetReference(values);
        ref var target = ref MemoryMarshal.GetReference(sums);
        var factors = Vector.Create(factor);
        var magic = Vector.Create(Magic);
        var mask = Vector.Create(int.MaxValue);
        var lanes = Vector<int>.Zero;
        var i = 0;
        for (; i <= values.Length - Lanes; i += Lanes)
        {
            var loaded = Vector.LoadUnsafe(ref source, (nuint)i);
            lanes = Vector.Max(lanes, loaded.As<float, int>() & mask);
            Vector.Widen(loaded, out var lower, out var upper);
            (Vector.LoadUnsafe(ref target, (nuint)i) + Small(lower, factors, magic)).StoreUnsafe(ref target, (nuint)i);
            (Vector.LoadUnsafe(ref target, (nuint)(i + HalfLanes)) + Small(upper, factors, magic)).StoreUnsafe(
                ref target,
                (nuint)(i + HalfLanes)
            );
        }

        for (var at = i; at < values.Length; at++)
        {
            sums[at] += Small(values[at], factor);
        }

        return ParameterMath.LargestOf(lanes, values[i..]);
    }

    /// <summary>Undoes <see cref="AddSmall"/> exactly.</summary>
    internal static void SubtractSmall(ReadOnlySpan<float> values, double factor, Span<long> sums)
    {
        ref var source = ref MemoryMarshal.GetReference(values);
        ref var target = ref MemoryMarshal.GetReference(sums);
        var factors = Vector.Create(factor);
        var magic = Vector.Create(Magic);
        var i = 0;
        for (; i <= values.Length - Lanes; i += Lanes)
        {
            Vector.Widen(Vector.LoadUnsafe(ref source, (nuint)i), out var lower, out var upper);
            (Vector.LoadUnsafe(ref target, (nuint)i) - Small(lower, factors, magic)).StoreUnsafe(ref target, (nuint)i);
            (Vector.LoadUnsafe(ref target, (nuint)(i + HalfLanes)) - Small(upper, factors, magic)).StoreUnsafe(
                ref target,
                (nuint)(i + HalfLanes)
            );
        }

        for (; i < values.Length; i++)
        {
            sums[i] -= Small(values[i], factor);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<long> Small(Vector<double> values, Vector<double> factors, Vector<double> magic) =>
        ((values * factors) + magic).As<double, long>() - magic.As<double, long>();

    private static long Small(float value, double factor) =>
        BitConverter.DoubleToInt64Bits((value * factor) + Magic) - BitConverter.DoubleToInt64Bits(Magic);

    internal static int AccumulateLarge(ReadOnlySpan<float> values, double factor, Span<long> sums)
    {
        ref var source = ref MemoryMarshal.GetReference(values);
        ref var target = ref MemoryMarshal.GetReference(sums);
        var factors = Vector.Create(factor);
        var i = 0;
        for (; i <= values.Length - Lanes; i += Lanes)
        {
            Vector.Widen(Vector.LoadUnsafe(ref source, (nuint)i), out var lower, out var upper);
            (Vector.LoadUnsafe(ref target, (nuint)i) + ToInt64(lower * factors)).StoreUnsafe(ref target, (nuint)i);
            (Vector.LoadUnsafe(ref target, (nuint)(i + HalfLanes)) + ToInt64(upper * factors)).StoreUnsafe(
                ref target,
                (nuint)(i + HalfLanes)
            );
        }

        return i;
    }

    // Few instruction sets convert a double to int64: split into 32-bit halves, which the magic number converts exactly.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<long> ToInt64(Vector<double> value)
    {
        var magic = Vector.Create(Magic);
        var whole = Vector.Round(value);
        var high = Vector.Floor(whole * Vector.Create(1 / TwoTo32));
        var low = whole - (high * Vector.Create(TwoTo32));
        var highBits = (high + magic).As<double, long>() - magic.As<double, long>();
        var lowBits = (low + magic).As<double, long>() - magic.As<double, long>();
        return (highBits << 32) + lowBits;
    }

    // Means of equal weights often lie exactly between two floats, or too close to that midpoint for the quotient to decide. The midpoint
    // has 25 bits, so its product with a short weight and the comparison with the sum are exact. Returns false if a sum or a mean is
    // outside the range in which this holds.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool TrySettle(Vector<long> sums, Vector<double> stepsPerUnit, ref Vector<double> quotients)
    {
        var bits = quotients.As<double, long>();
        var magnitude = (bits & Vector.Create(long.MaxValue)).As<long, double>();
        var isInRange =
            Vector.GreaterThan(magnitude, Vector.Create(SmallestNormal))
            & Vector.LessThan(magnitude, Vector.Create((double)float.MaxValue));
        if (
            !Vector.LessThanAll(Vector.Abs(sums), Vector.Create(ExactDouble))
            || (isInRange | Vector.Equals(sums, Vector<long>.Zero)) != Vector<long>.AllBitsSet
        )
        {
            return false;
        }

        var middle = (bits & Vector.Create(~0x1FFF_FFFFL)) | Vector.Create(0x1000_0000L);
        var beyond = Vector.ConvertToDouble(sums) - (middle.As<long, double>() * stepsPerUnit);
        var sign = Vector.LessThan(beyond, Vector<double>.Zero) - Vector.GreaterThan(beyond, Vector<double>.Zero);
        var negative = bits >> 63;
        var settled = middle + ((sign ^ negative) - negative);
        var isNear = Vector.LessThanOrEqual(Vector.Abs(bits - middle), Vector.Create(NearTheMiddle));
        quotients = Vector.ConditionalSelect(isNear, settled, bits).As<long, double>();
        return true;
    }

    private static void MeanScalar(ReadOnlySpan<long> sums, long weight, int exponent, Span<float> mean)
    {
        var scale = Math.ScaleB(1.0, exponent);
        for (var i = 0; i < sums.Length; i++)
        {
            var quotient = sums[i] / (double)weight * scale;
            mean[i] = IsSafelyRounded(quotient) ? (float)quotient : RoundedOnce(sums[i], weight, exponent);
        }
    }

    // IsSafelyRounded for all lanes at once; zeros are left to the scalar code. Multiplying by the reciprocal costs one more bit, which the
    // margin covers.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool AreSafelyRounded(Vector<double> quotients)
    {
        var bits = quotients.As<double, long>();
        var magnitude = (bits & Vector.Create(long.MaxValue)).As<long, double>();
        var tail = (bits & Vector.Create(0x1FFF_FFFFL)) - Vector.Create(0x1000_0000L);
        return Vector.GreaterThanAll(magnitude, Vector.Create(SmallestNormal))
            && Vector.LessThanAll(magnitude, Vector.Create((double)float.MaxValue))
            && Vector.GreaterThanAll(Vector.Abs(tail), Vector.Create(NearTheMiddle));
    }

    // The double quotient is wrong by at most a few of its last bits. That error cannot change the float unless the quotient is near the
    // midpoint between two floats.
    private static bool IsSafelyRounded(double quotient)
    {
        if (quotient == 0)
        {
            return true;
        }

        var magnitude = Math.Abs(quotient);
        var tail = BitConverter.DoubleToInt64Bits(quotient) & 0x1FFF_FFFF;
        return magnitude > SmallestNormal && magnitude < float.MaxValue && Math.Abs(tail - 0x1000_0000) > NearTheMiddle;
    }

    /// <summary>sum · 2^exponent / weight rounded once to the nearest float32, ties to even, by whole numbers alone.</summary>
    private static float RoundedOnce(long sum, long weight, int exponent)
    {
        if (sum == 0)
        {
            return 0f;
        }

        var numerator = (UInt128)Int128.Abs(sum) << 64;
        var (quotient, rest) = UInt128.DivRem(numerator, (UInt128)(ulong)weight);
        var scaled = exponent - 64;
        var length = 128 - (int)UInt128.LeadingZeroCount(quotient);

        // 24 bits of mantissa, fewer where the result is subnormal (below 2^-126, unit 2^-149).
        var drop = Math.Max(length - 24, -149 - scaled);
        if (drop > 128)
        {
            return sum < 0 ? -0f : 0f;
        }

        UInt128 kept;
        if (drop <= 0)
        {
            kept = quotient << -drop;
        }
        else
        {
            kept = drop == 128 ? UInt128.Zero : quotient >> drop;
            var half = UInt128.One << (drop - 1);
            var dropped = drop == 128 ? quotient : quotient & ((UInt128.One << drop) - 1);
            var roundsUp = dropped > half || (dropped == half && (rest != 0 || (kept & 1) == 1));
            kept += roundsUp ? UInt128.One : UInt128.Zero;
        }

        var magnitude = Math.ScaleB((double)kept, scaled + drop);
        return (float)(sum < 0 ? -magnitude : magnitude);
    }
}
