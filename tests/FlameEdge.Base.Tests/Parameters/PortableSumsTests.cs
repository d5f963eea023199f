using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.Intrinsics;
using System.Text.RegularExpressions;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Parameters;

public sealed class PortableSumsTests
{
    // Up to three groups of blocks, with every number of remaining blocks and values.
    private const int Longest = 220;

    [Fact]
    public void Each_value_of_each_length_is_added_once()
    {
        for (var length = 0; length <= Longest; length++)
        {
            float[] values = [.. Enumerable.Range(1, length).Select(static value => (float)value)];
            double[] doubles = [.. values.Select(static value => (double)value)];
            var squares = length * (length + 1) * ((2 * length) + 1) / 6;

            Assert.Equal(length * (length + 1) / 2, PortableSums.Sum<float>(values));
            Assert.Equal(squares, PortableSums.Dot<float>(values, values));
            Assert.Equal(Math.Sqrt(squares), PortableSums.Distance<double>(doubles, new double[length]));
        }
    }

    // Only a processor whose widest vectors have 256 bits can show the order of the library. The bits below hold on all.
    [Fact]
    public void The_bits_are_those_of_the_library_with_vectors_of_256_bits()
    {
        var random = new PortableRandom(7);
        var hash = 0L;
        for (var length = 0; length <= Longest; length++)
        {
            hash = (hash * 31) + BitConverter.DoubleToInt64Bits(Compare<float>(random, length));
            hash = (hash * 31) + BitConverter.DoubleToInt64Bits(Compare<double>(random, length));
        }

        Assert.Equal(-1164493277632538018, hash);
    }

    [Fact]
    public void An_infinite_value_that_is_read_twice_stays_infinite()
    {
        var values = new float[11];
        values[5] = float.PositiveInfinity;

        Assert.Equal(float.PositiveInfinity, PortableSums.Sum<float>(values));
    }

    [Fact]
    public void The_product_calls_no_function_whose_bits_depend_on_the_instruction_set()
    {
        var call = new Regex(
            @"TensorPrimitives\.(Sum|Dot|Norm|Distance|Cosine|Average|StdDev|Product|Exp|Log|Pow|Sin|Cos|Tan|Sigmoid|SoftMax|Lerp)"
                + @"|MultiplyAddEstimate|Vector\d*\.(Dot|Exp|Log|Sin|Cos|Lerp)",
            RegexOptions.ExplicitCapture,
            SourceTree.RegexBound
        );

        Assert.DoesNotContain(SourceTree.Projects.SelectMany(static project => SourceTree.Lines(project)), line => call.IsMatch(line.Text));
    }

    private static double Compare<T>(PortableRandom random, int length)
        where T : struct, IFloatingPointIeee754<T>
    {
        T[] x = [.. Enumerable.Range(0, length).Select(_ => T.CreateChecked(random.Uniform(-1, 1) / 3))];
        T[] y = [.. Enumerable.Range(0, length).Select(_ => T.CreateChecked(random.Uniform(-1, 1) / 3))];
        T[] sums = [PortableSums.Sum<T>(x), PortableSums.Dot<T>(x, y), PortableSums.Norm<T>(x), PortableSums.Distance<T>(x, y)];
        if (length > 0 && Vector256.IsHardwareAccelerated && !Vector512.IsHardwareAccelerated)
        {
            Assert.Equal(
                [
                    TensorPrimitives.Sum<T>(x),
                    TensorPrimitives.Dot<T>(x, y),
                    TensorPrimitives.Norm<T>(x),
                    TensorPrimitives.Distance<T>(x, y),
                ],
                sums
            );
        }

        return sums.Sum(static sum => double.CreateChecked(sum));
    }
}
