using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlameEdge.Models;

/// <summary>The power spectrum of a window, by Cooley and Tukey's radix-2 transform.</summary>
/// <remarks>No operations are fused or reordered, so every processor computes the same bits.</remarks>
internal static class Fourier
{
    // Tables by the power of two of their size. Two threads may both compute one, and get the same values.
    private static readonly Twiddles?[] s_twiddles = new Twiddles?[32];
    private static readonly int[]?[] s_orders = new int[]?[32];

    /// <summary>|X[k]|²/n² for the bins below half the rate: [n/2]; n must be a power of two.</summary>
    /// <param name="tapered">Receives the same for the first bins under a Hann window, apart from bin 0. At most n/2 values.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double[] Power(ReadOnlySpan<double> samples, Span<double> tapered = default)
    {
        var length = samples.Length;
        var power = new double[length / 2];
        if (power.Length == 0)
        {
            return power;
        }

        var room = ArrayPool<double>.Shared.Rent(2 * length);
        var real = room.AsSpan(0, length);
        var imaginary = room.AsSpan(length, length);
        var order = s_orders[BitOperations.Log2((uint)length)] ??= OrderOf(length);
        imaginary.Clear();
        for (var at = 0; at < length; at++)
        {
            real[at] = samples[order[at]];
        }

        for (var half = 1; half < length; half *= 2)
        {
            var twiddles = s_twiddles[BitOperations.Log2((uint)half)] ??= new(half);
            if (half < Vector<double>.Count)
            {
                Combine(real, imaginary, twiddles);
            }
            else
            {
                CombineVectors(real, imaginary, twiddles);
            }
        }

        // The length is a power of two, so its inverse is exact.
        var share = 1.0 / length;
        for (var bin = 0; bin < power.Length; bin++)
        {
            var (x, y) = (real[bin] * share, imaginary[bin] * share);
            power[bin] = (x * x) + (y * y);
        }

        // A Hann window subtracts a part of each bin's neighbours, so it needs no second transform.
        for (var bin = 1; bin < tapered.Length; bin++)
        {
            var x = ((0.5 * real[bin]) - (0.25 * (real[bin - 1] + real[bin + 1]))) * share;
            var y = ((0.5 * imaginary[bin]) - (0.25 * (imaginary[bin - 1] + imaginary[bin + 1]))) * share;
            tapered[bin] = (x * x) + (y * y);
        }

        ArrayPool<double>.Shared.Return(room);
        return power;
    }

    // Each place with its bits reversed.
    private static int[] OrderOf(int length)
    {
        var order = new int[length];
        for (var at = 1; at < length; at++)
        {
            order[at] = (order[at / 2] / 2) + (at % 2 * (length / 2));
        }

        return order;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Combine(Span<double> real, Span<double> imaginary, Twiddles twiddles)
    {
        var half = twiddles.Cosines.Length;
        for (var k = 0; k < half; k++)
        {
            var (cosine, sine) = (twiddles.Cosines[k], twiddles.Sines[k]);
            for (var (even, odd) = (k, k + half); odd < real.Length; even += 2 * half, odd += 2 * half)
            {
                var x = (real[odd] * cosine) - (imaginary[odd] * sine);
                var y = (imaginary[odd] * cosine) + (real[odd] * sine);
                (real[even], real[odd]) = (real[even] + x, real[even] - x);
                (imaginary[even], imaginary[odd]) = (imaginary[even] + y, imaginary[even] - y);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void CombineVectors(Span<double> realParts, Span<double> imaginaryParts, Twiddles twiddles)
    {
        var real = MemoryMarshal.Cast<double, Vector<double>>(realParts);
        var imaginary = MemoryMarshal.Cast<double, Vector<double>>(imaginaryParts);
        var cosines = MemoryMarshal.Cast<double, Vector<double>>(twiddles.Cosines.AsSpan());
        var sines = MemoryMarshal.Cast<double, Vector<double>>(twiddles.Sines.AsSpan());
        var half = cosines.Length;
        for (var start = 0; start < real.Length; start += 2 * half)
        {
            for (var k = 0; k < half; k++)
            {
                var (even, odd) = (start + k, start + k + half);
                var x = (real[odd] * cosines[k]) - (imaginary[odd] * sines[k]);
                var y = (imaginary[odd] * cosines[k]) + (real[odd] * sines[k]);
                (real[even], real[odd]) = (real[even] + x, real[even] - x);
                (imaginary[even], imaginary[odd]) = (imaginary[even] + y, imaginary[even] - y);
            }
        }
    }

    // The factors of the stage that joins two transforms of this length.
    private sealed class Twiddles(int half)
    {
        public double[] Cosines { get; } = [.. Enumerable.Range(0, half).Select(k => PortableMath.CosTurns((double)k / (2 * half)))];

        public double[] Sines { get; } = [.. Enumerable.Range(0, half).Select(k => -PortableMath.SinTurns((double)k / (2 * half)))];
    }
}
