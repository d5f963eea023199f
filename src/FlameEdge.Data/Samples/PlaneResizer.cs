using System.Buffers;
using System.Numerics.Tensors;

namespace FlameEdge.Data.Samples;

/// <summary>
/// Resizes one channel of a picture with a triangle filter, which is wider where the picture shrinks. That is the bilinear filter of
/// Pillow and of torchvision, so a network from there sees the pixels that it expects.
/// </summary>
internal sealed class PlaneResizer(PlaneSide lines, PlaneSide columns, int height, int width)
{
    private (int First, float[] Weights, double Total)[]? _across;

    /// <summary>Writes the resized channel.</summary>
    /// <param name="levels">[lines, columns], from 0 to 255.</param>
    /// <param name="plane">[height, width]</param>
    public void Write(ReadOnlySpan<float> levels, Span<byte> plane)
    {
        var fromWidth = columns.Count;
        if (lines.Count == height && fromWidth == width)
        {
            for (var at = 0; at < plane.Length; at++)
            {
                plane[at] = Rounded(levels[at]);
            }

            return;
        }

        // One line of the result needs only two lines of memory, whatever the sizes are.
        var buffer = ArrayPool<float>.Shared.Rent(2 * fromWidth);
        var line = buffer.AsSpan(0, fromWidth);
        var weighted = buffer.AsSpan(fromWidth, fromWidth);
        for (var y = 0; y < height; y++)
        {
            line.Clear();
            var down = new Reach(y, lines, height);
            var total = 0f;
            for (var from = down.First; from < down.End; from++)
            {
                var weight = down.WeightOf(from);
                total += weight;
                // Two steps, because a fused one would give other bits on other processors.
                TensorPrimitives.Multiply(levels.Slice(from * fromWidth, fromWidth), weight, weighted);
                TensorPrimitives.Add(line, weighted, line);
            }

            WriteLine(line, total, plane.Slice(y * width, width));
        }

        ArrayPool<float>.Shared.Return(buffer);
    }

    private static byte Rounded(double level) => (byte)Math.Clamp(level + 0.5, 0, byte.MaxValue);

    private void WriteLine(ReadOnlySpan<float> line, float weightOfLine, Span<byte> pixels)
    {
        _across ??= [.. Enumerable.Range(0, width).Select(x => new Reach(x, columns, width).Weights())];
        for (var x = 0; x < width; x++)
        {
            var (first, weights, total) = _across[x];
            var sum = 0.0;
            for (var at = 0; at < weights.Length; at++)
            {
                sum += weights[at] * line[first + at];
            }

            pixels[x] = Rounded(sum / total / weightOfLine);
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
