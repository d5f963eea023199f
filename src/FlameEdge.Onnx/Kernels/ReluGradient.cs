using System.Numerics;
using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>The gradient of a Relu: the output's gradient where the output is above zero, and zero elsewhere.</summary>
internal static class ReluGradient
{
    /// <summary>Takes the output's gradient and the output.</summary>
    public static OwnOperator Operator { get; } = new("ReluGradient", Inputs: 2, Outputs: 1, static _ => Compute);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Compute(KernelCall call)
    {
        var dX = call.Output(0, call.ShapeOf(1));
        var dY = call.Input(0, dX.Length);
        var y = call.Input(1, dX.Length);
        var i = 0;
        for (; i <= dX.Length - Vector<float>.Count; i += Vector<float>.Count)
        {
            (Vector.GreaterThan<float>(Vector.Create(y[i..]), Vector<float>.Zero) & Vector.Create(dY[i..])).CopyTo(dX[i..]);
        }

        for (; i < dX.Length; i++)
        {
            dX[i] = y[i] > 0 ? dY[i] : 0;
        }
    }
}
