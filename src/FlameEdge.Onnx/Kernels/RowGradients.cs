using System.Numerics;
using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Gradients of operators that work on the last axis. Each row is finished while it is in the first cache.</summary>
/// <remarks>Rows are short, so plain loops are faster here than calls of TensorPrimitives.</remarks>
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
            var row = dY.Slice(start, sums.Length);
            var i = 0;
            for (; i <= sums.Length - Vector<float>.Count; i += Vector<float>.Count)
            {
                (new Vector<float>(sums[i..]) + Vector.Create(row[i..])).CopyTo(sums[i..]);
            }

            for (; i < sums.Length; i++)
            {
                sums[i] += row[i];
            }
        }
    }

    // With n = (x - mean) / deviation and g = dY scale: dX = (g - mean(g) - n mean(g n)) / deviation.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static unsafe void LayerNorm(KernelCall call, float epsilon)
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
            var g = dX.Slice(start, width);
            Center(x.Slice(start, width), n);
            var inverse = 1 / MathF.Sqrt((Lanes.Dot(n, n) / width) + epsilon);
            fixed (
                float* given = dY[start..],
                    factors = scale,
                    scaleSums = dScale,
                    biasSums = dBias,
                    result = g
            )
            {
                var i = 0;
                for (; i <= width - Vector<float>.Count; i += Vector<float>.Count)
                {
                    var slope = Vector.Load(given + i);
                    var normal = Vector.Load(scratch.First + i) * inverse;
                    normal.Store(scratch.First + i);
                    ((slope * normal) + Vector.Load(scaleSums + i)).Store(scaleSums + i);
                    (Vector.Load(biasSums + i) + slope).Store(biasSums + i);
                    (slope * Vector.Load(factors + i)).Store(result + i);
                }

                for (; i < width; i++)
                {
                    n[i] *= inverse;
                    scaleSums[i] += given[i] * n[i];
                    biasSums[i] += given[i];
                    result[i] = given[i] * factors[i];
                }
            }

            RemoveMeans(g, n, inverse);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Center(ReadOnlySpan<float> row, Span<float> centered)
    {
        var mean = Lanes.Sum(row) / row.Length;
        var i = 0;
        for (; i <= row.Length - Vector<float>.Count; i += Vector<float>.Count)
        {
            (Vector.Create(row[i..]) - Vector.Create(mean)).CopyTo(centered[i..]);
        }

        for (; i < row.Length; i++)
        {
            centered[i] = row[i] - mean;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void RemoveMeans(Span<float> g, ReadOnlySpan<float> n, float inverse)
    {
        var mean = Lanes.Sum(g) / g.Length;
        var along = -Lanes.Dot(g, n) / g.Length;
        var i = 0;
        for (; i <= g.Length - Vector<float>.Count; i += Vector<float>.Count)
        {
            (((Vector.Create(n[i..]) * along) + new Vector<float>(g[i..]) - Vector.Create(mean)) * inverse).CopyTo(g[i..]);
        }

        for (; i < g.Length; i++)
        {
            g[i] = ((n[i] * along) + g[i] - mean) * inverse;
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
            var result = dX.Slice(start, width);
            var sum = Lanes.Dot(given, row);
            var i = 0;
            for (; i <= width - Vector<float>.Count; i += Vector<float>.Count)
            {
                ((Vector.Create(given[i..]) - Vector.Create(sum)) * Vector.Create(row[i..])).CopyTo(result[i..]);
            }

            for (; i < width; i++)
            {
                result[i] = (given[i] - sum) * row[i];
            }
        }
    }
}
