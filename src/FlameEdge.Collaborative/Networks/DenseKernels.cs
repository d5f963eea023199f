using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Networks;

/// <summary>The two matrix products of dense layers, calculated in blocks that keep their sums in registers.</summary>
/// <remarks>
/// A plain dot product reads two values per multiplication. A block of four by two reads six values for eight multiplications. On the
/// network of the MNIST streams (784-128-64-10), a step then takes a fifth of the time. Each sum has the same order, and so the same bits,
/// with vectors of 128 and 256 bits. The loops are optimized at once, because most jobs end before the runtime would do that.
/// </remarks>
internal static class DenseKernels
{
    private static int Lanes => Vector<float>.Count;

    // A dot product has this many partial sums. Narrow vectors need two passes for them.
    private static int PartialSums => Math.Max(8, Lanes);

    /// <summary>
    /// outputs[r, u] = inputs[r] · weights[u] + biases[u]; inputs [rows, width], weights [units, width], outputs [rows, units].
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Forward(
        ReadOnlySpan<float> inputs,
        ReadOnlySpan<float> weights,
        ReadOnlySpan<float> biases,
        Span<float> outputs,
        int rows,
        int width
    )
    {
        var units = biases.Length;
        var row = 0;
        var pair = units & ~1;
        for (; row + 4 <= rows; row += 4)
        {
            var four = inputs.Slice(row * width, 4 * width);
            for (var unit = 0; unit < pair; unit += 2)
            {
                var two = weights.Slice(unit * width, 2 * width);
                for (var lane = 0; lane < PartialSums; lane += Lanes)
                {
                    DotFourByTwo(four, two, outputs[((row * units) + unit)..], width, units, lane);
                }
            }
        }

        for (var rest = 0; rest < rows; rest++)
        {
            for (var unit = rest < row ? pair : 0; unit < units; unit++)
            {
                outputs[(rest * units) + unit] = PortableSums.Dot(inputs.Slice(rest * width, width), weights.Slice(unit * width, width));
            }

            var output = outputs.Slice(rest * units, units);
            TensorPrimitives.Add(output, biases, output);
        }
    }

    /// <summary>sums[i] = Σ_k factors[i · stride + k · step] · rows[k]; rows [terms, width], sums [count, width], overwritten.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void WeightedSums(
        ReadOnlySpan<float> factors,
        int stride,
        int step,
        ReadOnlySpan<float> rows,
        int terms,
        Span<float> sums,
        int count,
        int width
    )
    {
        var i = 0;
        var blocked = width - (width % (2 * PartialSums));
        for (; i + 4 <= count; i += 4)
        {
            for (var column = 0; column < blocked; column += 2 * Lanes)
            {
                SumFourByTwo(factors[(i * stride)..], stride, step, rows[column..], terms, sums[((i * width) + column)..], width);
            }
        }

        for (var rest = 0; rest < count; rest++)
        {
            var from = rest < i ? blocked : 0;
            SumOne(terms == 0 ? [] : factors[(rest * stride)..], step, rows, terms, sums.Slice(rest * width, width), from);
        }
    }

    // Half of the factors are zero at random, so a mask leaves them out: a branch would often be mispredicted.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void SumOne(ReadOnlySpan<float> factors, int step, ReadOnlySpan<float> rows, int terms, Span<float> sums, int from)
    {
        var width = sums.Length;
        var lanes = Vector128<float>.Count;
        for (var column = from; column < width && width - from >= lanes; column += lanes)
        {
            // The last vector overlaps the one before, and gives its values again.
            var start = Math.Min(column, width - lanes);
            var sum = Vector128<float>.Zero;
            for (var k = 0; k < terms; k++)
            {
                var factor = Vector128.Create(factors[k * step]);
                var product = Vector128.Create(rows[((k * width) + start)..]) * factor;
                sum += Vector128.AndNot(product, Vector128.Equals(factor, Vector128<float>.Zero));
            }

            sum.CopyTo(sums[start..]);
        }

        for (var column = from; column < width && width - from < lanes; column++)
        {
            var sum = 0f;
            for (var k = 0; k < terms; k++)
            {
                sum += factors[k * step] is var factor and not 0 ? rows[(k * width) + column] * factor : 0;
            }

            sums[column] = sum;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void DotFourByTwo(
        ReadOnlySpan<float> inputs,
        ReadOnlySpan<float> weights,
        Span<float> outputs,
        int width,
        int units,
        int lane
    )
    {
        ref var x = ref MemoryMarshal.GetReference(inputs);
        ref var w = ref MemoryMarshal.GetReference(weights);
        Vector<float> a0 = default,
            a1 = default,
            a2 = default,
            a3 = default,
            b0 = default,
            b1 = default,
            b2 = default,
            b3 = default;
        var done = width - (width % PartialSums);
        for (var i = lane; i < done; i += PartialSums)
        {
            var first = At(ref w, i);
            var second = At(ref w, width + i);
            var input = At(ref x, i);
            a0 = Vector.FusedMultiplyAdd(input, first, a0);
            b0 = Vector.FusedMultiplyAdd(input, second, b0);
            input = At(ref x, width + i);
            a1 = Vector.FusedMultiplyAdd(input, first, a1);
            b1 = Vector.FusedMultiplyAdd(input, second, b1);
            input = At(ref x, (2 * width) + i);
            a2 = Vector.FusedMultiplyAdd(input, first, a2);
            b2 = Vector.FusedMultiplyAdd(input, second, b2);
            input = At(ref x, (3 * width) + i);
            a3 = Vector.FusedMultiplyAdd(input, first, a3);
            b3 = Vector.FusedMultiplyAdd(input, second, b3);
        }

        Finish(inputs, weights, outputs, lane, width, a0, b0);
        Finish(inputs[width..], weights, outputs[units..], lane, width, a1, b1);
        Finish(inputs[(2 * width)..], weights, outputs[(2 * units)..], lane, width, a2, b2);
        Finish(inputs[(3 * width)..], weights, outputs[(3 * units)..], lane, width, a3, b3);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Finish(
        ReadOnlySpan<float> input,
        ReadOnlySpan<float> weights,
        Span<float> output,
        int lane,
        int width,
        Vector<float> first,
        Vector<float> second
    )
    {
        var a = Vector.Sum(first);
        var b = Vector.Sum(second);
        if (lane > 0)
        {
            a += output[0];
            b += output[1];
        }

        // The last pass adds the values that fill no vector.
        var rest = lane + Lanes == PartialSums ? width % PartialSums : 0;
        for (var i = width - rest; i < width; i++)
        {
            a += input[i] * weights[i];
            b += input[i] * weights[width + i];
        }

        (output[0], output[1]) = (a, b);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void SumFourByTwo(
        ReadOnlySpan<float> factors,
        int stride,
        int step,
        ReadOnlySpan<float> rows,
        int terms,
        Span<float> sums,
        int width
    )
    {
        ref var source = ref MemoryMarshal.GetReference(rows);
        Vector<float> a0 = default,
            a1 = default,
            a2 = default,
            a3 = default,
            b0 = default,
            b1 = default,
            b2 = default,
            b3 = default;
        for (var k = 0; k < terms; k++)
        {
            var first = At(ref source, k * width);
            var second = At(ref source, (k * width) + Lanes);
            var factor = new Vector<float>(factors[k * step]);
            a0 = Vector.FusedMultiplyAdd(factor, first, a0);
            b0 = Vector.FusedMultiplyAdd(factor, second, b0);
            factor = new Vector<float>(factors[(k * step) + stride]);
            a1 = Vector.FusedMultiplyAdd(factor, first, a1);
            b1 = Vector.FusedMultiplyAdd(factor, second, b1);
            factor = new Vector<float>(factors[(k * step) + (2 * stride)]);
            a2 = Vector.FusedMultiplyAdd(factor, first, a2);
            b2 = Vector.FusedMultiplyAdd(factor, second, b2);
            factor = new Vector<float>(factors[(k * step) + (3 * stride)]);
            a3 = Vector.FusedMultiplyAdd(factor, first, a3);
            b3 = Vector.FusedMultiplyAdd(factor, second, b3);
        }

        Store(a0, b0, sums);
        Store(a1, b1, sums[width..]);
        Store(a2, b2, sums[(2 * width)..]);
        Store(a3, b3, sums[(3 * width)..]);
    }

    private static void Store(Vector<float> first, Vector<float> second, Span<float> sums)
    {
        first.CopyTo(sums);
        second.CopyTo(sums[Lanes..]);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<float> At(ref float start, int index) => Vector.LoadUnsafe(ref start, (nuint)index);
}
