using System.Numerics.Tensors;
using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Gradients of operators that work on the last axis. Each row is finished while it is in the first cache.</summary>
internal static class RowGradients
{
    /// <summary>Takes the output's gradient, x and the scale. Gives the gradients of x, scale and bias.</summary>
    public static OwnOperator OfLayerNorm { get; } = new("LayerNormGradient", Inputs: 3, Outputs: 3, static node =>
        {
            var epsilon = OrtApi.Floats(node, "epsilon"u8)[0];
            return call => LayerNorm(call, epsilon);
        });

    /// <summary>Takes the output's gradient and the output.</summary>
    public static OwnOperator OfSoftmax { get; } = new("SoftmaxGradient", Inputs: 2, Outputs: 1, static _ => Softmax);

    /// <summary>Takes the gradient of a sum with a bias, and gives the sum of its rows.</summary>
    public static OwnOperator OfBias { get; } = new("BiasGradient", Inputs: 1, Outputs: 1, static _ => Bias);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Bias(KernelCall call)
    {
        var shape = call.ShapeOf(0);
        var dY = call.Input(0, KernelCall.LengthOf(shape));
        var sums = call.Output(0, shape[^1]);
        sums.Clear();
        for (var start = 0; start < dY.Length; start += sums.Length)
        {
            TensorPrimitives.Add(sums, dY.Slice(start, sums.Length), sums);
        }
    }

    // With n = (x - mean) / deviation and g = dY scale: dX = (g - mean(g) - n mean(g n)) / deviation.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void LayerNorm(KernelCall call, float epsilon)
    {
        var shape = call.ShapeOf(1);
        var width = (int)shape[^1];
        var dX = call.Output(0, shape);
        var dY = call.Input(0, dX.Length);
        var x = call.Input(1, dX.Length);
        var scale = call.Input(2, width);
        var dScale = call.Output(1, width);
        var dBias = call.Output(2, width);
        dScale.Clear();
        dBias.Clear();
        using var scratch = new Scratch(width);
        var n = scratch.Values;
        for (var start = 0; start < dX.Length; start += width)
        {
            var row = x.Slice(start, width);
            var given = dY.Slice(start, width);
            var g = dX.Slice(start, width);
            TensorPrimitives.Subtract(row, Lanes.Sum(row) / width, n);
            var inverse = 1 / MathF.Sqrt((Lanes.Dot(n, n) / width) + epsilon);
            TensorPrimitives.Multiply(n, inverse, n);
            TensorPrimitives.MultiplyAdd(given, n, dScale, dScale);
            TensorPrimitives.Add(dBias, given, dBias);
            TensorPrimitives.Multiply(given, scale, g);
            var mean = Lanes.Sum(g) / width;
            TensorPrimitives.MultiplyAdd(n, -Lanes.Dot(g, n) / width, g, g);
            TensorPrimitives.Subtract(g, mean, g);
            TensorPrimitives.Multiply(g, inverse, g);
        }
    }

    // dX = Y (dY - sum(dY Y)).
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Softmax(KernelCall call)
    {
        var shape = call.ShapeOf(1);
        var width = (int)shape[^1];
        var dX = call.Output(0, shape);
        var dY = call.Input(0, dX.Length);
        var y = call.Input(1, dX.Length);
        for (var start = 0; start < dX.Length; start += width)
        {
            var given = dY.Slice(start, width);
            var row = y.Slice(start, width);
            TensorPrimitives.AddMultiply(given, -Lanes.Dot(given, row), row, dX.Slice(start, width));
        }
    }
}
