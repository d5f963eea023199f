using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Onnx.Kernels;

/// <summary>A convolution with one filter for each channel, and its gradients.</summary>
/// <remarks>It computes a window at every place of the padded plane, so that vectors read neighbouring values with any stride.</remarks>
internal sealed unsafe class Depthwise
{
    private const int Block = 4 * Lanes.Count;

    private readonly WindowGrid _grid;
    private readonly int _taps;
    private readonly int _inputs;
    private readonly int _outputs;

    // Both planes are zero where they are not written. The spread one has a margin before it, because the input's gradient looks back.
    private readonly float[] _padded;
    private readonly float[] _spread;
    private readonly float[] _result;
    private readonly int _margin;

    private Depthwise(nint node)
    {
        _grid = new(OrtApi.Integers(node, "sizes"u8));
        _taps = _grid.Taps.Length;
        _inputs = _grid.InputLength;
        _outputs = _grid.Places.Length;
        _margin = _grid.Taps[^1];
        _padded = new float[_grid.PlaneLength + Block];
        _spread = new float[_margin + _padded.Length];
        _result = new float[_padded.Length];
    }

    /// <summary>Takes x, the weights and the bias.</summary>
    public static OwnOperator Forward { get; } = new("Depthwise", Inputs: 3, Outputs: 1, static node => new Depthwise(node).Convolve);

    /// <summary>Takes the output's gradient and the weights.</summary>
    public static OwnOperator OfInput { get; } =
        new("DepthwiseInputGradient", Inputs: 2, Outputs: 1, static node => new Depthwise(node).InputGradient);

    /// <summary>Takes x and the output's gradient.</summary>
    public static OwnOperator OfWeights { get; } =
        new("DepthwiseWeightGradient", Inputs: 2, Outputs: 1, static node => new Depthwise(node).WeightGradient);

    private int Channels => _grid.Groups;

    private void Convolve(KernelCall call)
    {
        var rows = call.ShapeOf(0)[0];
        var x = call.Input(0, rows * Channels * _inputs);
        var weights = call.Input(1, (long)Channels * _taps);
        var bias = call.Input(2, Channels);
        var y = call.Images(rows, Channels, _grid.Output);
        for (var plane = 0; plane < rows * Channels; plane++)
        {
            _grid.Pad(x[(plane * _inputs)..], _padded);
            Correlate(_padded, direction: 1, weights.Slice(plane % Channels * _taps, _taps), bias[plane % Channels], _grid.Places[^1] + 1);
            _grid.Collect(_result, y[(plane * _outputs)..]);
        }
    }

    private void InputGradient(KernelCall call)
    {
        var rows = call.ShapeOf(0)[0];
        var dY = call.Input(0, rows * Channels * _outputs);
        var weights = call.Input(1, (long)Channels * _taps);
        var dX = call.Images(rows, Channels, _grid.Input);
        var spread = _spread.AsSpan(_margin);
        for (var plane = 0; plane < rows * Channels; plane++)
        {
            _grid.Spread(dY[(plane * _outputs)..], spread);
            Correlate(spread, direction: -1, weights.Slice(plane % Channels * _taps, _taps), 0, _grid.PlaneLength);
            _grid.Crop(_result, dX[(plane * _inputs)..]);
        }
    }

    private void WeightGradient(KernelCall call)
    {
        var rows = call.ShapeOf(0)[0];
        var x = call.Input(0, rows * Channels * _inputs);
        var dY = call.Input(1, rows * Channels * _outputs);
        var dW = call.Images(Channels, 1, _grid.Kernel);
        dW.Clear();
        for (var plane = 0; plane < rows * Channels; plane++)
        {
            _grid.Pad(x[(plane * _inputs)..], _padded);
            _grid.Spread(dY[(plane * _outputs)..], _spread);
            for (var tap = 0; tap < _taps; tap++)
            {
                dW[(plane % Channels * _taps) + tap] += Dot(_spread, _padded.AsSpan(_grid.Taps[tap]), _grid.Places[^1] + 1);
            }
        }
    }

    // Reads up to one block beyond the length. The left values are zero there.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static float Dot(ReadOnlySpan<float> left, ReadOnlySpan<float> right, int length)
    {
        Vector256<float> a = default,
            b = default,
            c = default,
            d = default;
        fixed (float* lefts = left)
        fixed (float* rights = right)
        {
            for (float* l = lefts, r = rights; l < lefts + length; l += Block, r += Block)
            {
                a += Vector256.Load(l) * Vector256.Load(r);
                b += Vector256.Load(l + 8) * Vector256.Load(r + 8);
                c += Vector256.Load(l + 16) * Vector256.Load(r + 16);
                d += Vector256.Load(l + 24) * Vector256.Load(r + 24);
            }
        }

        return Lanes.Total((a + b) + (c + d));
    }

    // result[q] = first + Σ weights[t] plane[q + direction × tap t]. Reads and writes up to one block beyond the length.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Correlate(ReadOnlySpan<float> plane, int direction, ReadOnlySpan<float> weights, float first, int length)
    {
        var taps = _grid.Taps;
        fixed (float* source = plane)
        fixed (float* target = _result)
        {
            for (var q = 0; q < length; q += Block)
            {
                Vector256<float> a = Vector256.Create(first),
                    b = a,
                    c = a,
                    d = a;
                for (var tap = 0; tap < taps.Length; tap++)
                {
                    var at = source + q + (direction * taps[tap]);
                    var weight = Vector256.Create(weights[tap]);
                    a += weight * Vector256.Load(at);
                    b += weight * Vector256.Load(at + 8);
                    c += weight * Vector256.Load(at + 16);
                    d += weight * Vector256.Load(at + 24);
                }

                a.Store(target + q);
                b.Store(target + q + 8);
                c.Store(target + q + 16);
                d.Store(target + q + 24);
            }
        }
    }
}
