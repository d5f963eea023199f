using System.Numerics;
using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>The gradient of an exact Gelu in one pass. Its slope is P(x) + x p(x), with the standard normal distribution P.</summary>
/// <remarks>It multiplies and adds separately. The exponential of .NET fuses them on some processors, which changes bits.</remarks>
/// <seealso href="https://personal.math.ubc.ca/~cbm/aands/page_932.htm">Abramowitz and Stegun, formula 26.2.17</seealso>
internal static class GeluGradient
{
    // Beyond this distance from zero, the slope is 0 or 1 in float32.
    private const float Far = 10;

    /// <summary>Takes the output's gradient and x.</summary>
    public static OwnOperator Operator { get; } = new("GeluGradient", Inputs: 2, Outputs: 1, static _ => Compute);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Compute(KernelCall call)
    {
        var dX = call.Output(0, call.ShapeOf(1));
        var dY = call.Input(0, dX.Length);
        var x = call.Input(1, dX.Length);
        var i = 0;
        for (; i <= dX.Length - Vector<float>.Count; i += Vector<float>.Count)
        {
            (Vector.Create(dY[i..]) * Slope(Vector.Create(x[i..]))).CopyTo(dX[i..]);
        }

        for (; i < dX.Length; i++)
        {
            dX[i] = dY[i] * Slope(Vector.Create(x[i]))[0];
        }
    }

    // The slopes at x and -x add up to 1, so only the negative side is computed.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<float> Slope(Vector<float> x)
    {
        var distance = Vector.MinNative(Vector.Abs(x), Vector.Create(Far));
        var density = 0.39894228f * PowerOfTwo(-0.72134752f * distance * distance);
        var t = Vector<float>.One / Step(distance, Vector.Create(0.2316419f), 1);
        var tail =
            t * Step(t, Step(t, Step(t, Step(t, Vector.Create(1.330274429f), -1.821255978f), 1.781477937f), -0.356563782f), 0.31938153f);
        var below = density * (tail - distance);
        return Vector.ConditionalSelect(Vector.LessThan(x, Vector<float>.Zero), below, Vector<float>.One - below);
    }

    // The whole part becomes the float's exponent. The rest is at most a half, so six terms of Taylor's series suffice.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<float> PowerOfTwo(Vector<float> exponent)
    {
        var whole = Vector.Round(exponent);
        var r = 0.69314718f * (exponent - whole);
        var series = Step(r, Step(r, Step(r, Vector.Create(1 / 720f), 1 / 120f), 1 / 24f), 1 / 6f);
        series = Step(r, Step(r, Step(r, series, 0.5f), 1), 1);
        return series * Vector.AsVectorSingle((Vector.ConvertToInt32Native(whole) + Vector.Create(127)) << 23);
    }

    // One step of Horner's scheme.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<float> Step(Vector<float> x, Vector<float> sum, float term) => (x * sum) + Vector.Create(term);
}
