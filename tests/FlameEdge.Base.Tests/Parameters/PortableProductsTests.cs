using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Tests.Parameters;

public sealed class PortableProductsTests
{
    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(3, 7, 7)]
    [InlineData(4, 16, 16)]
    [InlineData(2, 37, 37)]
    [InlineData(4, 70, 19)]
    public void Each_sum_has_the_bits_of_a_plain_loop_whatever_the_width(int lines, int width, int columns)
    {
        const int Depth = 23;
        const int Stride = Depth + 2;
        var random = new PortableRandom(1);
        float[] left = [.. Enumerable.Range(0, lines * Stride).Select(_ => (float)random.Uniform(-1, 1))];
        float[] right = [.. Enumerable.Range(0, Depth * width).Select(_ => (float)random.Uniform(-1, 1))];
        var result = new float[PortableProducts.Lines * width];

        PortableProducts.Multiply<float>(left, Stride, right, columns, result);

        for (var line = 0; line < lines; line++)
        {
            var expected = new float[columns];
            for (var at = 0; at < Depth * columns; at++)
            {
                var (step, column) = Math.DivRem(at, columns);
                expected[column] += left[(line * Stride) + step] * right[(step * width) + column];
            }

            Assert.Equal(expected, result.AsSpan(line * width, columns).ToArray());
        }
    }
}
