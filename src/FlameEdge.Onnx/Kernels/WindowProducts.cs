using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace FlameEdge.Onnx.Kernels;

/// <summary>The inner loop of <see cref="ConvWeightGradient"/>. Its sums stay in registers.</summary>
/// <remarks>It multiplies and adds separately. A fused operation rounds differently, and not every build has one.</remarks>
internal static unsafe class WindowProducts
{
    /// <summary>The number of weights that one call sums.</summary>
    public const int Rows = 8;

    /// <summary>The number of output channels that one call sums.</summary>
    public static int Width => Avx512F.IsSupported ? Vector512<float>.Count : Vector<float>.Count;

    /// <summary>sums[r × width + c] += Σ planes[weights[r] + places[p]] × gradients[p × <see cref="Width"/> + c].</summary>
    public static void Add(float* planes, ReadOnlySpan<int> weights, ReadOnlySpan<int> places, float* gradients, float* sums, int width)
    {
        if (Avx512F.IsSupported)
        {
            AddWide(planes, weights, places, gradients, sums, width);
        }
        else
        {
            AddUsual(planes, weights, places, gradients, sums, width);
        }
    }

    // Vector<float> has at most 256 bits, even on a processor with 512.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddWide(
        float* planes,
        ReadOnlySpan<int> weights,
        ReadOnlySpan<int> places,
        float* gradients,
        float* sums,
        int width
    )
    {
        var x0 = planes + weights[0];
        var x1 = planes + weights[1];
        var x2 = planes + weights[2];
        var x3 = planes + weights[3];
        var x4 = planes + weights[4];
        var x5 = planes + weights[5];
        var x6 = planes + weights[6];
        var x7 = planes + weights[7];
        Vector512<float> s0 = default,
            s1 = default,
            s2 = default,
            s3 = default,
            s4 = default,
            s5 = default,
            s6 = default,
            s7 = default;
        foreach (nint place in places)
        {
            var gradient = Vector512.Load(gradients);
            gradients += Vector512<float>.Count;
            s0 += gradient * x0[place];
            s1 += gradient * x1[place];
            s2 += gradient * x2[place];
            s3 += gradient * x3[place];
            s4 += gradient * x4[place];
            s5 += gradient * x5[place];
            s6 += gradient * x6[place];
            s7 += gradient * x7[place];
        }

        (Vector512.Load(sums) + s0).Store(sums);
        (Vector512.Load(sums + width) + s1).Store(sums + width);
        (Vector512.Load(sums + (2 * width)) + s2).Store(sums + (2 * width));
        (Vector512.Load(sums + (3 * width)) + s3).Store(sums + (3 * width));
        (Vector512.Load(sums + (4 * width)) + s4).Store(sums + (4 * width));
        (Vector512.Load(sums + (5 * width)) + s5).Store(sums + (5 * width));
        (Vector512.Load(sums + (6 * width)) + s6).Store(sums + (6 * width));
        (Vector512.Load(sums + (7 * width)) + s7).Store(sums + (7 * width));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddUsual(
        float* planes,
        ReadOnlySpan<int> weights,
        ReadOnlySpan<int> places,
        float* gradients,
        float* sums,
        int width
    )
    {
        var x0 = planes + weights[0];
        var x1 = planes + weights[1];
        var x2 = planes + weights[2];
        var x3 = planes + weights[3];
        var x4 = planes + weights[4];
        var x5 = planes + weights[5];
        var x6 = planes + weights[6];
        var x7 = planes + weights[7];
        Vector<float> s0 = default,
            s1 = default,
            s2 = default,
            s3 = default,
            s4 = default,
            s5 = default,
            s6 = default,
            s7 = default;
        foreach (nint place in places)
        {
            var gradient = Vector.Load(gradients);
            gradients += Vector<float>.Count;
            s0 += gradient * x0[place];
            s1 += gradient * x1[place];
            s2 += gradient * x2[place];
            s3 += gradient * x3[place];
            s4 += gradient * x4[place];
            s5 += gradient * x5[place];
            s6 += gradient * x6[place];
            s7 += gradient * x7[place];
        }

        (Vector.Load(sums) + s0).Store(sums);
        (Vector.Load(sums + width) + s1).Store(sums + width);
        (Vector.Load(sums + (2 * width)) + s2).Store(sums + (2 * width));
        (Vector.Load(sums + (3 * width)) + s3).Store(sums + (3 * width));
        (Vector.Load(sums + (4 * width)) + s4).Store(sums + (4 * width));
        (Vector.Load(sums + (5 * width)) + s5).Store(sums + (5 * width));
        (Vector.Load(sums + (6 * width)) + s6).Store(sums + (6 * width));
        (Vector.Load(sums + (7 * width)) + s7).Store(sums + (7 * width));
    }
}
