using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>Chooses the channels, height and width that a source's pictures get.</summary>
internal static class PictureShape
{
    /// <summary>The longer side of pictures whose size neither the job nor the model sets. Larger ones are shrunk to it.</summary>
    public const int UsualSide = 96;

    /// <summary>The shape that <c>size</c> and the model's input set: [channels, height, width], with 0 for what they leave open.</summary>
    public static int[] Given(SourceSpec source)
    {
        int[] shape = source.ModelSample switch
        {
            [(1 or 3) and var channels, var height, var width] => [channels, height, width],
            [var height, var width, (1 or 3) and var channels] => [channels, height, width],
            [var height, var width] => [1, height, width],
            _ => [0, 0, 0],
        };
        if (source.Size is [var givenHeight, var givenWidth])
        {
            shape = [shape[0], givenHeight, givenWidth];
        }

        return Array.TrueForAll(shape, static size => size is >= 0 and <= SampleFormats.MaxSide)
            ? shape
            : throw SourceFile.Fault(
                source.Paths[0],
                $"pictures are resized to at most {SampleFormats.MaxSide} pixels a side; use a smaller input"
            );
    }

    /// <summary>Fills what is open: three channels if any picture has colour, and the size of most pictures.</summary>
    /// <param name="own">The shapes of the pictures.</param>
    public static int[] Completed(int[] given, IEnumerable<int[]> own)
    {
        if (!given.Contains(0))
        {
            return given;
        }

        var shapes = own.DefaultIfEmpty([1, 1, 1]).ToList();
        var (height, width) = shapes.CountBy(static shape => (shape[1], shape[2])).MaxBy(static size => size.Value).Key;
        var shrink = Math.Min(1, (double)UsualSide / Math.Max(height, width));
        int[] found = [shapes.Max(static shape => shape[0]), Shrunk(height), Shrunk(width)];
        return [.. given.Zip(found, static (size, instead) => size > 0 ? size : instead)];

        int Shrunk(int side) => Math.Max(1, (int)Math.Round(side * shrink));
    }
}
