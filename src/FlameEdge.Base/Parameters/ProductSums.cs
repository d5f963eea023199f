using System.Numerics;

namespace FlameEdge.Parameters;

/// <summary>Sums the products of each pair of features over rows. Only the lower triangle is kept, row by row.</summary>
internal static class ProductSums
{
    /// <summary>The number of sums for so many features.</summary>
    public static int LengthOf(int features) => features * (features + 1) / 2;

    /// <summary>The place of the sum of two features. <paramref name="j"/> is at most <paramref name="i"/>.</summary>
    public static int PlaceOf(int i, int j) => LengthOf(i) + j;

    /// <summary>Adds some rows.</summary>
    /// <param name="values">[features, rows].</param>
    /// <param name="rows">The number of rows; above 0.</param>
    /// <param name="sums">The triangle.</param>
    public static void Add<T>(ReadOnlySpan<T> values, int rows, Span<double> sums)
        where T : struct, IFloatingPointIeee754<T>
    {
        var at = 0;
        for (var i = 0; i < values.Length; i += rows)
        {
            for (var j = 0; j <= i; j += rows)
            {
                sums[at++] += double.CreateTruncating(PortableSums.Dot(values.Slice(i, rows), values.Slice(j, rows)));
            }
        }
    }
}
