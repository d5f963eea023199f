using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Parameters;

/// <summary>Sums of floats or doubles that have the same bits on every processor.</summary>
/// <remarks>
/// The sums of <c>TensorPrimitives</c> add in an order that depends on the width of the processor's vectors.
/// These always use the order that it has with 256 bits, so runs that were stored on such a processor resume to the same bits.
/// </remarks>
internal static class PortableSums
{
    private const int BlocksInGroup = 8;

    private interface ITerm<T>
    {
        static abstract T Of(T x, T y);

        static abstract Vector128<T> Of(Vector128<T> x, Vector128<T> y);
    }

    public static T Sum<T>(ReadOnlySpan<T> values)
        where T : struct, IFloatingPointIeee754<T> => Add<T, Value<T>>(values, values);

    public static T Dot<T>(ReadOnlySpan<T> x, ReadOnlySpan<T> y)
        where T : struct, IFloatingPointIeee754<T> => Add<T, Product<T>>(x, y);

    public static T SumOfSquares<T>(ReadOnlySpan<T> values)
        where T : struct, IFloatingPointIeee754<T> => Dot(values, values);

    public static T Norm<T>(ReadOnlySpan<T> values)
        where T : struct, IFloatingPointIeee754<T> => T.Sqrt(SumOfSquares(values));

    public static T Distance<T>(ReadOnlySpan<T> x, ReadOnlySpan<T> y)
        where T : struct, IFloatingPointIeee754<T> => T.Sqrt(Add<T, SquaredDifference<T>>(x, y));

    // A block has 256 bits. Each of its lanes has a sum, and two vectors of 128 bits hold these sums.
    private static T Add<T, TTerm>(ReadOnlySpan<T> x, ReadOnlySpan<T> y)
        where T : struct, IFloatingPointIeee754<T>
        where TTerm : struct, ITerm<T>
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(y.Length, x.Length, nameof(y));
        var half = Vector128<T>.Count;
        var block = 2 * half;
        if (x.Length < half)
        {
            return AddBackwards<T, TTerm>(x, y);
        }

        if (x.Length < block)
        {
            return Vector128.Sum(Terms<T, TTerm>(x, y, 0, 0) + Terms<T, TTerm>(x, y, x.Length - half, half));
        }

        // The order: the whole groups of blocks after the first block, then the first block, then the other blocks.
        var group = BlocksInGroup * block;
        var groupsEnd = block + ((x.Length - block) / group * group);
        var blocksEnd = x.Length / block * block;
        var sums = AddBlocks<T, TTerm>(default, x, y, block, groupsEnd);
        sums = AddBlocks<T, TTerm>(sums, x, y, 0, block);
        sums = AddBlocks<T, TTerm>(sums, x, y, groupsEnd, blocksEnd);

        // The remaining values go into the last lanes.
        var lower = sums.Lower + Terms<T, TTerm>(x, y, x.Length - block, blocksEnd);
        var upper = sums.Upper + Terms<T, TTerm>(x, y, x.Length - half, blocksEnd);
        return Vector128.Sum(lower) + Vector128.Sum(upper);
    }

    // Computes the terms of the vector at 'start'. Terms before the index 'first' are zero.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<T> Terms<T, TTerm>(ReadOnlySpan<T> x, ReadOnlySpan<T> y, int start, int first)
        where T : struct, IFloatingPointIeee754<T>
        where TTerm : struct, ITerm<T> =>
        TTerm.Of(Vector128.Create(x[start..]), Vector128.Create(y[start..]))
        & Vector128.GreaterThanOrEqual(Vector128<T>.Indices, Vector128.Create(T.CreateTruncating(first - start)));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (Vector128<T> Lower, Vector128<T> Upper) AddBlocks<T, TTerm>(
        (Vector128<T> Lower, Vector128<T> Upper) sums,
        ReadOnlySpan<T> x,
        ReadOnlySpan<T> y,
        int start,
        int end
    )
        where TTerm : struct, ITerm<T>
    {
        ref var left = ref MemoryMarshal.GetReference(x);
        ref var right = ref MemoryMarshal.GetReference(y);
        var half = (nuint)Vector128<T>.Count;
        var (lower, upper) = sums;
        for (var at = (nuint)start; at < (nuint)end; at += 2 * half)
        {
            lower += TTerm.Of(Vector128.LoadUnsafe(ref left, at), Vector128.LoadUnsafe(ref right, at));
            upper += TTerm.Of(Vector128.LoadUnsafe(ref left, at + half), Vector128.LoadUnsafe(ref right, at + half));
        }

        return (lower, upper);
    }

    private static T AddBackwards<T, TTerm>(ReadOnlySpan<T> x, ReadOnlySpan<T> y)
        where T : struct, IFloatingPointIeee754<T>
        where TTerm : struct, ITerm<T>
    {
        var sum = T.Zero;
        for (var at = x.Length - 1; at >= 0; at--)
        {
            sum += TTerm.Of(x[at], y[at]);
        }

        return sum;
    }

    private readonly struct Value<T> : ITerm<T>
    {
        public static T Of(T x, T y) => x;

        public static Vector128<T> Of(Vector128<T> x, Vector128<T> y) => x;
    }

    private readonly struct Product<T> : ITerm<T>
        where T : IFloatingPointIeee754<T>
    {
        public static T Of(T x, T y) => x * y;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public static Vector128<T> Of(Vector128<T> x, Vector128<T> y) => x * y;
    }

    private readonly struct SquaredDifference<T> : ITerm<T>
        where T : IFloatingPointIeee754<T>
    {
        public static T Of(T x, T y) => (x - y) * (x - y);

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public static Vector128<T> Of(Vector128<T> x, Vector128<T> y) => (x - y) * (x - y);
    }
}
