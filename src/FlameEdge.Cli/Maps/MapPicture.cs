using System.Numerics.Tensors;
using FlameEdge.Data;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Onnx.Predicting;
using SkiaSharp;

namespace FlameEdge.Cli.Maps;

/// <summary>Draws a picture in grey, with its unusual places in colour. The colours depend only on the errors and the limit.</summary>
internal static class MapPicture
{
    /// <summary>What the colours mean.</summary>
    public const string Legend = "Yellow is near the limit, red above it, and violet far above it. An unusual picture has a red frame.";

    // The bounds of the longer side, in pixels.
    private const int ShortestSide = 256;
    private const int LongestSide = 800;
    private const int FramePixels = 4;

    // In multiples of the limit. The largest error of a good part is typically 0.6.
    private const float YellowFrom = 0.7f;
    private const float Violet = 100;

    // The flaw must stay visible below the colour.
    private const float OpacityAtLimit = 0.3f;
    private const float MostOpacity = 0.6f;

    /// <summary>The content of a PNG file.</summary>
    /// <param name="path">The picture.</param>
    /// <param name="map">Its map from <paramref name="predictor"/>.</param>
    /// <exception cref="DatasetException">The picture cannot be read any more.</exception>
    public static byte[] Of(string path, ReadOnlySpan<float> map, Predictor predictor, double limit)
    {
        var (grey, height, width) = SourceFile.Guarded(path, () => Read(path, predictor.Description.Bits));
        var (rows, columns) = (predictor.MapShape[0], predictor.MapShape[1]);
        var frame = predictor.IsUnusual(TensorPrimitives.Max(map)) == true ? FramePixels : 0;
        var pixels = new SKColor[grey.Length];
        for (var at = 0; at < pixels.Length; at++)
        {
            var (y, x) = Math.DivRem(at, width);
            var error = ErrorAt(map, columns, PlaceOf(y, height, rows), PlaceOf(x, width, columns));
            var isFrame = Math.Min(Math.Min(x, width - 1 - x), Math.Min(y, height - 1 - y)) < frame;
            pixels[at] = isFrame ? SKColors.Red : Tinted(grey[at], (float)(error / limit));
        }

        using var bitmap = new SKBitmap(width, height, isOpaque: true);
        bitmap.Pixels = pixels;
        using var pixmap = bitmap.PeekPixels();

        // The default searches all filters, and takes several times as long as the prediction.
        using var png = pixmap.Encode(new SKPngEncoderOptions(SKPngEncoderFilterFlags.Sub, zLibLevel: 1));
        return png?.ToArray() ?? throw new StateException($"the map of {path} cannot be encoded; free memory, and try again");
    }

    private static (byte[] Grey, int Height, int Width) Read(string path, int? bits)
    {
        using var file = DataFolder.Everywhere.Open(path);
        try
        {
            var own = PictureFile.ShapeOf(file) ?? throw new InvalidDataException("its header is damaged");
            var longer = Math.Max(own[1], own[2]);
            var scale = (double)Math.Clamp(longer, ShortestSide, LongestSide) / longer;
            var (height, width) = (Math.Max(1, (int)Math.Round(own[1] * scale)), Math.Max(1, (int)Math.Round(own[2] * scale)));
            return (PictureFile.Read(path, file, new([1, height, width], bits)), height, width);
        }
        catch (InvalidDataException error)
        {
            throw SourceFile.Fault(path, "the picture has changed since its prediction, and cannot be read; try again", error);
        }
    }

    // A place's error belongs to the middle of its cell.
    private static float PlaceOf(int pixel, int pixels, int places) => Math.Clamp(((pixel + 0.5f) * places / pixels) - 0.5f, 0, places - 1);

    private static float ErrorAt(ReadOnlySpan<float> map, int columns, float row, float column)
    {
        var above = map.Slice((int)row * columns, columns);
        var below = map.Slice((int)MathF.Ceiling(row) * columns, columns);
        return float.Lerp(Between(above, column), Between(below, column), row - (int)row);
    }

    private static float Between(ReadOnlySpan<float> errors, float place) =>
        float.Lerp(errors[(int)place], errors[(int)MathF.Ceiling(place)], place - (int)place);

    private static SKColor Tinted(byte grey, float ofLimit)
    {
        // A clear flaw lifts a wide area above the limit, so the scale must still rise where the flaw itself is.
        var depth = ofLimit > 1 ? Math.Min(1, MathF.Log(ofLimit, Violet)) : 0;
        var (green, opacity) = ofLimit switch
        {
            > 1 => (0, float.Lerp(OpacityAtLimit, MostOpacity, depth)),
            > YellowFrom => (220, OpacityAtLimit * (ofLimit - YellowFrom) / (1 - YellowFrom)),
            _ => (0, 0f),
        };
        return new(Mixed(255 - (135 * depth)), Mixed(green), Mixed(255 * depth));

        byte Mixed(float level) => (byte)MathF.Round(float.Lerp(grey, level, opacity));
    }
}
