using System.Buffers;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Data.Samples;

/// <summary>
/// Resizes a picture with a triangle filter, which is wider where the picture shrinks. That is the bilinear filter of Pillow and of
/// torchvision, so a network from there sees the pixels that it expects.
/// </summary>
/// <remarks>It multiplies and adds in two steps, because a fused one would give other bits on other processors.</remarks>
internal sealed class PlaneResizer(PlaneSide lines, PlaneSide columns, int height, int width)
{
    // The channels of a pixel are the first lanes of one vector.
    private const int Lanes = 4;

    private (int First, float[] Weights, double Total)[]? _across;

    /// <summary>Writes the resized channels.</summary>
    /// <param name="channels">1 or 3.</param>
    /// <param name="readLine">Writes the levels of a line: [columns, channels], from 0 to 255.</param>
    /// <param name="planes">[channels, height, width]</param>
    public void Write(int channels, Action<int, Span<float>> readLine, Span<byte> planes)
    {
        // One line of the result needs only two lines of memory, whatever the sizes are.
        var length = columns.Count * channels;
        var buffer = ArrayPool<float>.Shared.Rent((2 * length) + Lanes);
        var levels = buffer.AsSpan(0, length);
        var line = buffer.AsSpan(length, length + Lanes);
        for (var y = 0; y < height; y++)
        {
            if (lines.Count == height && columns.Count == width)
            {
                readLine(y, levels);
                CopyLine(levels, channels, planes[(y * width)..]);
                continue;
            }

            line.Clear();
            var down = new Reach(y, lines, height);
            var total = 0f;
            for (var from = down.First; from < down.End; from++)
            {
                var weight = down.WeightOf(from);
                total += weight;
                readLine(from, levels);
                TensorPrimitives.Multiply(levels, weight, levels);
                TensorPrimitives.Add(line[..length], levels, line);
            }

            WriteLine(line, channels, total, planes[(y * width)..]);
        }

        ArrayPool<float>.Shared.Return(buffer);
    }

    // No level is large enough to overflow, and NaN gives 0 on each processor.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static byte Rounded(double level) =>
        (byte)Math.Min(Math.Max(double.ConvertToIntegerNative<int>(level + 0.5), 0), byte.MaxValue);

    private void CopyLine(ReadOnlySpan<float> levels, int channels, Span<byte> pixels)
    {
        for (var channel = 0; channel < channels; channel++)
        {
            var plane = pixels.Slice(channel * height * width, width);
            for (var x = 0; x < plane.Length; x++)
            {
                plane[x] = Rounded(levels[(x * channels) + channel]);
            }
        }
    }

    private void WriteLine(ReadOnlySpan<float> line, int channels, double weightOfLine, Span<byte> pixels)
    {
        _across ??= [.. Enumerable.Range(0, width).Select(x => new Reach(x, columns, width).Weights())];
        for (var x = 0; x < width; x++)
        {
            var (first, weights, total) = _across[x];
            var redGreen = Vector128<double>.Zero;
            var blue = Vector128<double>.Zero;
            for (var at = 0; at < weights.Length; at++)
            {
                var weighted = Vector128.Create(line.Slice((first + at) * channels, Lanes)) * weights[at];
                redGreen += Vector128.WidenLower(weighted);
                blue += Vector128.WidenUpper(weighted);
            }

            redGreen = redGreen / total / weightOfLine;
            pixels[x] = Rounded(redGreen[0]);
            if (channels > 1)
            {
                pixels[(height * width) + x] = Rounded(redGreen[1]);
                pixels[(2 * height * width) + x] = Rounded(blue[0] / total / weightOfLine);
            }
        }
    }

    // The source pixels of one target pixel along an axis.
    private readonly struct Reach
    {
        private readonly double _centre;
        private readonly double _radius;

        public Reach(int pixel, PlaneSide from, int to)
        {
            _centre = (from.IsTurned ? from.Count - from.Length : 0) + ((pixel + 0.5) * from.Length / to);
            _radius = Math.Max(1, from.Length / to);
            First = Math.Max(0, (int)(_centre - _radius + 0.5));
            End = Math.Min(from.Count, (int)(_centre + _radius + 0.5));
        }

        public int First { get; }

        public int End { get; }

        public (int First, float[] Weights, double Total) Weights()
        {
            float[] weights = [.. Enumerable.Range(First, Math.Max(0, End - First)).Select(WeightOf)];
            return (First, weights, weights.Aggregate(0.0, static (total, weight) => total + weight));
        }

        public float WeightOf(int pixel) => (float)Math.Max(0, 1 - (Math.Abs(pixel + 0.5 - _centre) / _radius));
    }
}

/// <summary>One side of a decoded picture.</summary>
/// <param name="Count">Its pixels.</param>
/// <param name="Length">The pixels that the picture covers. It is less if the last one stands for a partial block.</param>
/// <param name="IsTurned">True if that pixel is the first one.</param>
internal readonly record struct PlaneSide(int Count, double Length, bool IsTurned);
