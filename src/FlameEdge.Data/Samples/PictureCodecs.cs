using Sdcb.SimdCodecs.Abstractions;
using Sdcb.SimdCodecs.Bmp;
using Sdcb.SimdCodecs.Jpeg;
using Sdcb.SimdCodecs.Png;
using Sdcb.SimdCodecs.Tiff;

namespace FlameEdge.Data.Samples;

/// <summary>Chooses the decoder of a picture by its content, not by its ending.</summary>
internal static class PictureCodecs
{
    /// <summary>The bytes that show the format.</summary>
    public const int SignatureBytes = 32;

    /// <summary>True if the sizes are near the start of the file. A TIFF file may have them at its end.</summary>
    public static bool HasEarlyHeader(ReadOnlySpan<byte> start) => !TiffImageDecoder.CanDecode(start) && !BmpImageDecoder.CanDecode(start);

    /// <summary>True if the decoder shrinks the picture without holding all its pixels.</summary>
    public static bool ShrinksEarly(ReadOnlySpan<byte> content) => JpegImageDecoder.CanDecode(content);

    /// <summary>The header; null if the content is no picture.</summary>
    public static ImageInfo? InfoOf(ReadOnlySpan<byte> content) =>
        PngImageDecoder.CanDecode(content) && PngImageDecoder.TryReadInfo(content, out var png) ? png
        : JpegImageDecoder.CanDecode(content) && JpegImageDecoder.TryReadInfo(content, out var jpeg) ? jpeg
        : BmpImageDecoder.CanDecode(content) && BmpImageDecoder.TryReadInfo(content, out var bmp) ? bmp
        : TiffImageDecoder.CanDecode(content) && TiffImageDecoder.TryReadInfo(content, out var tiff) ? tiff
        : null;

    /// <summary>Decodes a picture that has a header. Of a TIFF file, it is the first page.</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public static IDecodedImage Decode(ReadOnlySpan<byte> content, DecodeOptions options) =>
        PngImageDecoder.CanDecode(content) ? PngImageDecoder.Decode(content, options)
        : JpegImageDecoder.CanDecode(content) ? DecodeJpeg(JpegRepair.Of(content), options)
        : BmpImageDecoder.CanDecode(content) && BmpImageDecoder.TryDecode(content, out var bmp, options) ? bmp
        : TiffImageDecoder.CanDecode(content) && TiffImageDecoder.TryDecode(content, out var tiff, options) ? tiff
        : throw new InvalidDataException(PackedTiff.RemedyOf(content) ?? "it is damaged, or its compression or colours are not read");

    // After stray bytes, the decoder leaves the rest of the picture blank. Only such pictures are examined, because that takes time.
    private static IDecodedImage DecodeJpeg(ReadOnlySpan<byte> jpeg, DecodeOptions options)
    {
        var image = JpegImageDecoder.Decode(jpeg, options);
        int[] corners = [0, image.Width - 1, (image.Height - 1) * image.Width, (image.Height * image.Width) - 1];
        var isBlank = Array.Exists(corners, at => image.Pixels.Slice(at * image.Channels, image.Channels) is [0] or [0, _, 0]);
        if (!isBlank || JpegIntervals.Trim(jpeg) is not { } trimmed)
        {
            return image;
        }

        image.Dispose();
        return JpegImageDecoder.Decode(trimmed, options);
    }
}
