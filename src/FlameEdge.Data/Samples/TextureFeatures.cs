using System.Buffers;
using System.Numerics.Tensors;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;

namespace FlameEdge.Data.Samples;

/// <summary>Computes the <see cref="Texture"/> of a picture. Its planes are whole numbers, so a graph finds equal quantiles.</summary>
internal static class TextureFeatures
{
    private const int Cells = Texture.Grid * Texture.Grid;

    // Counting each level is faster than sorting, unless there are this many times more levels than values.
    private const int LevelsPerValue = 16;

    /// <summary>The features of bytes [channels, height, width]. Planes for which the picture is too small give zeros.</summary>
    public static float[] Of(byte[] pixels, IReadOnlyList<int> shape)
    {
        var (height, width) = (shape[1], shape[2]);
        var size = height * width;
        var (green, blue) = shape[0] == 1 ? (0, 0) : (size, 2 * size);
        var features = new float[Texture.Count];
        var rest = features.AsSpan();
        var grey = new Plane(new int[size], height, width);
        for (var at = 0; at < size; at++)
        {
            grey.Values[at] = pixels[at] + pixels[green + at] + pixels[blue + at];
        }

        var room = ArrayPool<int>.Shared.Rent(size);
        Spread(grey.Fill(room, 0, 0, at => grey.Values[at]), ref rest);
        Spread(grey.Fill(room, 0, 0, at => pixels[at] - pixels[green + at]), ref rest);
        Spread(grey.Fill(room, 0, 0, at => pixels[blue + at] - pixels[green + at]), ref rest);
        for (var scale = 0; scale < Texture.Scales; scale++, grey = grey.Halved())
        {
            Details(grey, room, ref rest);
            if (scale == Texture.LayoutScaleOf(height, width) && grey is { Height: > 2, Width: > 2 })
            {
                Layout(grey, room, features.AsSpan(Texture.Count - (5 * Cells)));
            }
        }

        ArrayPool<int>.Shared.Return(room);
        return features;
    }

    private static void Details(Plane grey, int[] room, ref Span<float> rest)
    {
        var (g, _, down) = grey;
        Spread(grey.Fill(room, 1, 0, at => Math.Abs(g[at + down] - g[at])), ref rest);
        Spread(grey.Fill(room, 0, 1, at => Math.Abs(g[at + 1] - g[at])), ref rest);
        Spread(grey.Fill(room, 1, 1, at => Math.Abs(g[at + down + 1] - g[at + down] - g[at + 1] + g[at])), ref rest);
        Spread(
            grey.Fill(room, 2, 2, at => (4 * g[at + down + 1]) - g[at + 1] - g[at + down] - g[at + down + 2] - g[at + (2 * down) + 1]),
            ref rest
        );
    }

    private static void Layout(Plane grey, int[] room, Span<float> features)
    {
        var (g, height, width) = grey;
        var brightness = features[..Cells];
        Means(g, height, width, 1, brightness);
        TensorPrimitives.Subtract(brightness, PortableSums.Sum<float>(brightness) / Cells, brightness);
        var edges = features[Cells..];
        (int Down, int Across)[] directions = [(1, 0), (0, 1), (1, 1), (1, -1)];
        foreach (var (index, (down, across)) in directions.Index())
        {
            var plane = grey.Fill(room, 2, 2, at =>
                Math.Abs((down * (g[at + (2 * width) + 1] - g[at + 1])) + (across * (g[at + width + 2] - g[at + width])))
            );
            Means(plane, height - 2, width - 2, down * across == 0 ? 1 : Texture.Diagonal, edges.Slice(index * Cells, Cells));
        }

        for (var cell = 0; cell < Cells; cell++)
        {
            var mean = (edges[cell] + edges[Cells + cell] + edges[(2 * Cells) + cell] + edges[(3 * Cells) + cell]) / directions.Length;
            for (var at = cell; at < edges.Length; at += Cells)
            {
                edges[at] /= mean + Texture.LeastEdge;
            }
        }
    }

    private static void Means(ReadOnlySpan<int> plane, int height, int width, float factor, Span<float> means)
    {
        Span<long> sums = stackalloc long[Cells];
        Span<int> counts = stackalloc int[Cells];
        var columns = Enumerable.Range(0, width).Select(x => Texture.CellOf(x, width)).ToArray();
        for (var y = 0; y < height; y++)
        {
            var first = Texture.CellOf(y, height) * Texture.Grid;
            for (var x = 0; x < width; x++)
            {
                sums[first + columns[x]] += plane[(y * width) + x];
                counts[first + columns[x]]++;
            }
        }

        for (var cell = 0; cell < Cells; cell++)
        {
            means[cell] = factor * (float)((double)sums[cell] / Math.Max(1, counts[cell]));
        }
    }

    // Writes the quantiles and the deviation, and moves on behind them.
    private static void Spread(Span<int> plane, ref Span<float> rest)
    {
        var spread = rest[..Texture.SpreadCount];
        rest = rest[Texture.SpreadCount..];
        if (plane.IsEmpty)
        {
            return;
        }

        Sort(plane);
        foreach (var (at, rank) in Texture.RanksOf(plane.Length).Index())
        {
            spread[at] = plane[rank];
        }

        var (sum, squares) = (0L, 0L);
        foreach (long value in plane)
        {
            sum += value;
            squares += value * value;
        }

        spread[^1] = (float)(Math.Sqrt((double)(((Int128)squares * plane.Length) - ((Int128)sum * sum))) / plane.Length);
    }

    private static void Sort(Span<int> plane)
    {
        var least = TensorPrimitives.Min<int>(plane);
        var levels = TensorPrimitives.Max<int>(plane) - least + 1;
        if (levels > LevelsPerValue * plane.Length)
        {
            plane.Sort();
            return;
        }

        var counts = ArrayPool<int>.Shared.Rent(levels);
        counts.AsSpan(0, levels).Clear();
        foreach (var value in plane)
        {
            counts[value - least]++;
        }

        for (int level = 0, at = 0; level < levels; level++)
        {
            for (var left = counts[level]; left > 0; left--)
            {
                plane[at++] = least + level;
            }
        }

        ArrayPool<int>.Shared.Return(counts);
    }

    private sealed record Plane(int[] Values, int Height, int Width)
    {
        // Computes a value for each place but the last lines and columns.
        public Span<int> Fill(int[] room, int lastLines, int lastColumns, Func<int, int> valueAt)
        {
            var count = 0;
            for (var y = 0; y < Height - lastLines; y++)
            {
                for (var x = 0; x < Width - lastColumns; x++)
                {
                    room[count++] = valueAt((y * Width) + x);
                }
            }

            return room.AsSpan(0, count);
        }

        public Plane Halved()
        {
            var half = new Plane(new int[Height / 2 * (Width / 2)], Height / 2, Width / 2);
            for (var at = 0; at < half.Values.Length; at++)
            {
                var corner = (at / half.Width * 2 * Width) + (at % half.Width * 2);
                half.Values[at] = Values[corner] + Values[corner + 1] + Values[corner + Width] + Values[corner + Width + 1];
            }

            return half;
        }
    }
}
