using System.Numerics;
using System.Runtime.InteropServices;

namespace FlameEdge.Parameters;

/// <summary>Multiplies matrices to the same bits on every processor.</summary>
/// <remarks>Each sum has a lane of its own, and adds its terms in order. So the width of the vectors changes only the speed.</remarks>
internal static class PortableProducts
{
    /// <summary>The lines of the result that one call computes. Their sums fit the registers.</summary>
    public const int Lines = 4;

    /// <summary>Multiplies a few lines by the first columns of a matrix.</summary>
    /// <param name="left">[lines, stride], with 1 to <see cref="Lines"/> lines. Each line's first values count.</param>
    /// <param name="stride">The length of a line of <paramref name="left"/>; at least the lines of <paramref name="right"/>.</param>
    /// <param name="right">[depth, width].</param>
    /// <param name="columns">The columns to compute; at most the width.</param>
    /// <param name="result">[<see cref="Lines"/>, width]. Lines that <paramref name="left"/> lacks repeat its last one.</param>
    public static void Multiply<T>(ReadOnlySpan<T> left, int stride, ReadOnlySpan<T> right, int columns, Span<T> result)
        where T : struct, IFloatingPointIeee754<T>
    {
        var width = result.Length / Lines;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(columns, width);
        var depth = right.Length / width;
        var last = left.Length - stride;
        var a = left[..depth];
        var b = left.Slice(Math.Min(stride, last), depth);
        var c = left.Slice(Math.Min(2 * stride, last), depth);
        var d = left.Slice(Math.Min(3 * stride, last), depth);
        var half = Vector<T>.Count;
        if (width < 2 * half)
        {
            MultiplyNarrow(left, stride, right, result);
            return;
        }

        for (var next = 0; next < columns; next += 2 * half)
        {
            // The last block may repeat some columns.
            var column = Math.Min(next, width - (2 * half));
            Vector<T> a0 = default,
                a1 = default,
                b0 = default,
                b1 = default,
                c0 = default,
                c1 = default,
                d0 = default,
                d1 = default;
            for (var at = 0; at < a.Length; at++)
            {
                var place = (nuint)((at * width) + column);
                var lower = Vector.LoadUnsafe(ref MemoryMarshal.GetReference(right), place);
                var upper = Vector.LoadUnsafe(ref MemoryMarshal.GetReference(right), place + (nuint)half);
                a0 += lower * a[at];
                a1 += upper * a[at];
                b0 += lower * b[at];
                b1 += upper * b[at];
                c0 += lower * c[at];
                c1 += upper * c[at];
                d0 += lower * d[at];
                d1 += upper * d[at];
            }

            Store(a0, a1, result[column..]);
            Store(b0, b1, result[(width + column)..]);
            Store(c0, c1, result[((2 * width) + column)..]);
            Store(d0, d1, result[((3 * width) + column)..]);
        }
    }

    private static void Store<T>(Vector<T> lower, Vector<T> upper, Span<T> values)
    {
        lower.CopyTo(values);
        upper.CopyTo(values[Vector<T>.Count..]);
    }

    private static void MultiplyNarrow<T>(ReadOnlySpan<T> left, int stride, ReadOnlySpan<T> right, Span<T> result)
        where T : struct, IFloatingPointIeee754<T>
    {
        var width = result.Length / Lines;
        result.Clear();
        for (var line = 0; line < Lines; line++)
        {
            var factors = left[Math.Min(line * stride, left.Length - stride)..];
            for (var at = 0; at < right.Length; at++)
            {
                result[(line * width) + (at % width)] += right[at] * factors[at / width];
            }
        }
    }
}
