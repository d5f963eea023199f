using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Onnx.Kernels;

/// <summary>How a channel is normalized: (x - Mean) × Slope + Bias, and zero where that is not above Floor.</summary>
internal readonly record struct ChannelLine(float Mean, float Slope, float Bias, float Floor);

/// <summary>One channel of tensors [batch, channels, …]. It has a strip of values in each row. All spans are such tensors.</summary>
internal readonly unsafe struct Channel
{
    private readonly int _strip;
    private readonly int _whole;
    private readonly long _first;
    private readonly long _step;

    public Channel(ReadOnlySpan<long> shape, int index)
    {
        _strip = KernelCall.LengthOf(shape[2..]);
        _whole = _strip - (_strip % Lanes.Count);
        _first = (long)index * _strip;
        _step = shape[1] * _strip;
        Count = shape[0] * _strip;
    }

    /// <summary>The number of values in the channel.</summary>
    public long Count { get; }

    /// <summary>The mean and the population variance.</summary>
    public (float Mean, float Variance) Moments(ReadOnlySpan<float> x)
    {
        var mean = (float)(SumsAround(x, 0).Plain / Count);
        return (mean, (float)(SumsAround(x, mean).Squared / Count));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Normalize(ReadOnlySpan<float> x, ChannelLine line, Span<float> y)
    {
        var (mean, slope, bias, floor) = Vectors(line);
        fixed (float* source = x)
        fixed (float* target = y)
        {
            for (var start = _first; start < x.Length; start += _step)
            {
                for (long i = start, end = start + _whole; i < end; i += Lanes.Count)
                {
                    var result = ((Vector256.Load(source + i) - mean) * slope) + bias;
                    Vector256.AndNot(result, Vector256.LessThanOrEqual(result, floor)).Store(target + i);
                }

                for (var i = start + _whole; i < start + _strip; i++)
                {
                    var result = ((source[i] - line.Mean) * line.Slope) + line.Bias;
                    target[i] = result <= line.Floor ? 0 : result;
                }
            }
        }
    }

    /// <summary>Writes g, the gradient that passes the floor, to <paramref name="dX"/>. Returns Σ g and Σ g (x - mean).</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public (double Sum, double Product) PassGradient(ReadOnlySpan<float> x, ChannelLine line, ReadOnlySpan<float> dY, Span<float> dX)
    {
        var (mean, slope, bias, floor) = Vectors(line);
        var sum = 0.0;
        var product = 0.0;
        fixed (float* source = x)
        fixed (float* gradient = dY)
        fixed (float* target = dX)
        {
            for (var start = _first; start < x.Length; start += _step)
            {
                var sums = Vector256<float>.Zero;
                var products = Vector256<float>.Zero;
                for (long i = start, end = start + _whole; i < end; i += Lanes.Count)
                {
                    var centred = Vector256.Load(source + i) - mean;
                    var g = Vector256.AndNot(Vector256.Load(gradient + i), Vector256.LessThanOrEqual((centred * slope) + bias, floor));
                    g.Store(target + i);
                    sums += g;
                    products += g * centred;
                }

                sum += Lanes.Total(sums);
                product += Lanes.Total(products);
                for (var i = start + _whole; i < start + _strip; i++)
                {
                    var centred = source[i] - line.Mean;
                    target[i] = (centred * line.Slope) + line.Bias <= line.Floor ? 0 : gradient[i];
                    sum += target[i];
                    product += target[i] * centred;
                }
            }
        }

        return (sum, product);
    }

    /// <summary>Replaces g in <paramref name="dX"/> with slope × (g - shift - share × (x - mean)).</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void CentreGradient(ReadOnlySpan<float> x, ChannelLine line, float shift, float share, Span<float> dX)
    {
        var (mean, slope, _, _) = Vectors(line);
        var shifts = Vector256.Create(shift);
        var shares = Vector256.Create(share);
        fixed (float* source = x)
        fixed (float* target = dX)
        {
            for (var start = _first; start < x.Length; start += _step)
            {
                for (long i = start, end = start + _whole; i < end; i += Lanes.Count)
                {
                    (slope * (Vector256.Load(target + i) - shifts - (shares * (Vector256.Load(source + i) - mean)))).Store(target + i);
                }

                for (var i = start + _whole; i < start + _strip; i++)
                {
                    target[i] = line.Slope * (target[i] - shift - (share * (source[i] - line.Mean)));
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (Vector256<float> Mean, Vector256<float> Slope, Vector256<float> Bias, Vector256<float> Floor) Vectors(
        ChannelLine line
    ) => (Vector256.Create(line.Mean), Vector256.Create(line.Slope), Vector256.Create(line.Bias), Vector256.Create(line.Floor));

    // Σ (x - centre) and Σ (x - centre)². Two vectors at a time hide the latency of an addition.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private (double Plain, double Squared) SumsAround(ReadOnlySpan<float> x, float centre)
    {
        var centres = Vector256.Create(centre);
        var pairs = _strip - (_strip % (2 * Lanes.Count));
        var plain = 0.0;
        var squared = 0.0;
        fixed (float* source = x)
        {
            for (var start = _first; start < x.Length; start += _step)
            {
                var sums = Vector256<float>.Zero;
                var squares = Vector256<float>.Zero;
                for (long i = start, end = start + pairs; i < end; i += 2 * Lanes.Count)
                {
                    var a = Vector256.Load(source + i) - centres;
                    var b = Vector256.Load(source + i + Lanes.Count) - centres;
                    sums += a + b;
                    squares += (a * a) + (b * b);
                }

                plain += Lanes.Total(sums);
                squared += Lanes.Total(squares);
                for (var i = start + pairs; i < start + _strip; i++)
                {
                    var a = source[i] - centre;
                    plain += a;
                    squared += a * a;
                }
            }
        }

        return (plain, squared);
    }
}
