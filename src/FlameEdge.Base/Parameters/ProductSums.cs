using System.Buffers;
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
        var features = values.Length / rows;
        var buffer = ArrayPool<T>.Shared.Rent(values.Length + (PortableProducts.Lines * features));
        var turned = buffer.AsSpan(0, values.Length);
        var products = buffer.AsSpan(values.Length, PortableProducts.Lines * features);
        for (var feature = 0; feature < features; feature++)
        {
            for (var row = 0; row < rows; row++)
            {
                turned[(row * features) + feature] = values[(feature * rows) + row];
            }
        }

        for (var first = 0; first < features; first += PortableProducts.Lines)
        {
            var end = Math.Min(features, first + PortableProducts.Lines);
            PortableProducts.Multiply<T>(values[(first * rows)..(end * rows)], rows, turned, end, products);
            for (var i = first; i < end; i++)
            {
                var line = products.Slice((i - first) * features, i + 1);
                var totals = sums.Slice(LengthOf(i), line.Length);
                for (var j = 0; j < line.Length; j++)
                {
                    totals[j] += double.CreateTruncating(line[j]);
                }
            }
        }

        ArrayPool<T>.Shared.Return(buffer);
    }
}
