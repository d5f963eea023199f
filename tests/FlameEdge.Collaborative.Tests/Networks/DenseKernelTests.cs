using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Networks;

/// <summary>Blocks and what is left beside them: sizes around every edge, against sums as one would write them.</summary>
public class DenseKernelTests
{
    // Below, at and above the block of four by two and the vector of any machine up to 512 bits.
    public static TheoryData<int, int, int> Sizes =>
        [
            .. from first in new[] { 1, 4, 7 }
            from second in new[] { 1, 2, 5, 8 }
            from width in new[] { 1, 15, 16, 32, 37 }
            select (first, second, width),
        ];

    [Theory]
    [MemberData(nameof(Sizes))]
    public void A_layers_outputs_are_dot_products_and_biases(int rows, int units, int width)
    {
        var inputs = Numbers(rows * width, 1);
        var weights = Numbers(units * width, 2);
        var biases = Numbers(units, 3);
        var outputs = new float[rows * units];

        DenseKernels.Forward(inputs, weights, biases, outputs, rows, width);

        for (var i = 0; i < outputs.Length; i++)
        {
            var row = i / units;
            var unit = i % units;
            var sum = biases[unit] + Enumerable.Range(0, width).Sum(k => (double)inputs[(row * width) + k] * weights[(unit * width) + k]);
            Assert.Equal(sum, outputs[i], 1e-5 * width);
        }
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void Weighted_sums_of_rows_run_along_either_side_of_the_factors(int terms, int count, int width)
    {
        var factors = Numbers(terms * count, 4);
        var rows = Numbers(terms * width, 5);
        foreach (var (stride, step) in new[] { (1, count), (terms, 1) })
        {
            var sums = Numbers(count * width, 6);

            DenseKernels.WeightedSums(factors, stride, step, rows, terms, sums, count, width);

            for (var i = 0; i < sums.Length; i++)
            {
                var sum = Enumerable
                    .Range(0, terms)
                    .Sum(k => (double)factors[(i / width * stride) + (k * step)] * rows[(k * width) + (i % width)]);
                Assert.Equal(sum, sums[i], 1e-5 * terms);
            }
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(6)]
    [InlineData(15)]
    public void A_narrow_sum_has_the_bits_of_a_plain_loop_that_skips_factors_of_zero(int width)
    {
        const int Terms = 9;
        float[] factors = [.. Numbers(Terms, 4).Select(static (factor, at) => at % 3 == 0 ? 0 : factor)];
        var rows = Numbers(Terms * width, 5);
        rows[0] = float.NaN;
        var sums = new float[width];

        DenseKernels.WeightedSums(factors, Terms, 1, rows, Terms, sums, 1, width);

        var terms = Enumerable.Range(0, Terms).Where(k => factors[k] != 0);
        Assert.Equal(
            Enumerable.Range(0, width).Select(column => terms.Aggregate(0f, (sum, k) => sum + (rows[(k * width) + column] * factors[k]))),
            sums
        );
    }

    private static float[] Numbers(int count, ulong seed)
    {
        var random = new PortableRandom(seed);
        return [.. Enumerable.Range(0, count).Select(_ => (float)random.Normal())];
    }
}
