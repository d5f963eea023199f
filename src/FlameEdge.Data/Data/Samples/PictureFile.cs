using System.Buffers;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using Sdcb.SimdCodecs.Abstractions;
using Sdcb.SimdCodecs.Jpeg;
using Sdcb.SimdCodecs.Png;

namespace FlameEdge.Data.Samples;

/// <summary>Decodes a PNG or JPEG file, turns it upright, and resizes it. Its content decides the format, not its ending.</summary>
internal static class PictureFile
{
    /// <summary>The most pixels of a picture. The largest cameras of phones have 200 million.</summary>
    public const long MaxPixels = 250_000_000;

    /// <summary>The largest file.</summary>
    public const int MaxBytes = 512 << 20;

    // A JPEG's header may hold a preview and colour profiles.
    private const int HeaderBytes = 1 << 20;

    // The decoder shrinks a picture only so far that the filter still has two pixels for each one that it makes.
    private const int Oversampling = 2;

    /// <summary>The channels, height and width of the upright picture; null if its header cannot be read. Grey has one channel.</summary>
    public static int[]? ShapeOf(FileStream file) =>
        WithBytes(file, HeaderBytes, static content => InfoOf(content.Span) is { } info ? ShapeOf(info) : null);

    /// <summary>The picture as bytes: [channels, height, width].</summary>
    /// <param name="shape">The channels, 1 or 3, and the height and width.</param>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    /// <exception cref="DatasetException">The picture is beyond a limit.</exception>
    public static byte[] Read(string path, FileStream file, IReadOnlyList<int> shape)
    {
        RequireFit(path, ShapeOf(file));
        return file.Length <= MaxBytes
            ? WithBytes(file, MaxBytes, content => Decode(path, content.Span, shape))
            : throw SourceFile.Fault(path, $"the file is larger than {MaxBytes >> 20} MB; shrink or remove it");
    }

    /// <inheritdoc cref="Read"/>
    public static byte[] Decode(string path, ReadOnlySpan<byte> content, IReadOnlyList<int> shape)
    {
        var info = InfoOf(content) ?? throw new InvalidDataException("it is no PNG or JPEG picture, or its header is damaged");
        var own = ShapeOf(info);
        RequireFit(path, own);
        var denominator = 1;
        while (own[1] / (2 * denominator) >= Oversampling * shape[1] && own[2] / (2 * denominator) >= Oversampling * shape[2])
        {
            denominator *= 2;
        }

        var isPng = PngImageDecoder.CanDecode(content);
        if (!isPng && !HasEnd(content))
        {
            throw new InvalidDataException("it is cut off");
        }

        var decoded = (long)own[1] * own[2] / (isPng ? 1 : (long)Math.Pow(Math.Min(denominator, 8), 2));
        var kept = (long)own[1] * own[2] / denominator / denominator;
        var bytesOfPixel = info.Channels * (info.SampleFormat == SampleFormat.UInt8 ? 1 : 2);
        ReadingBudget.Current.Hold(path, "picture", content.Length + (decoded * bytesOfPixel) + (kept * sizeof(float)));
        ReadingBudget.Current.Release(path, "picture");
        var options = new DecodeOptions
        {
            ScaleDenominator = denominator,
            ApplyOrientation = true,
            Pool = ArrayPool<byte>.Shared,
        };
        using var image = isPng ? PngImageDecoder.Decode(content, options) : JpegImageDecoder.Decode(content, options);
        return Resized(image, shape);
    }

    // The decoder fills the rest of a JPEG that was cut off, without an error. A preview in the header has an end of its own.
    private static bool HasEnd(ReadOnlySpan<byte> jpeg)
    {
        const byte StartOfScan = 0xDA;
        const byte EndOfImage = 0xD9;
        var rest = jpeg[2..];
        while (rest is [0xFF, not StartOfScan and var marker, var high, var low, ..])
        {
            rest = rest[Math.Min(rest.Length, marker == 0xFF ? 1 : 2 + (high << 8) + low)..];
        }

        return rest.IndexOf([(byte)0xFF, EndOfImage]) >= 0;
    }

    private static void RequireFit(string path, int[]? own)
    {
        if (own is [_, var height, var width] && (long)height * width > MaxPixels)
        {
            throw SourceFile.Fault(
                path,
                $"the picture has {width} x {height} pixels, and at most {MaxPixels} are read; shrink or remove it"
            );
        }
    }

    private static T WithBytes<T>(FileStream file, int most, Func<ReadOnlyMemory<byte>, T> read)
    {
        var length = (int)Math.Min(file.Length, most);
        var buffer = ArrayPool<byte>.Shared.Rent(length);
        try
        {
            file.Position = 0;
            file.ReadExactly(buffer, 0, length);
            return read(buffer.AsMemory(0, length));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private static ImageInfo? InfoOf(ReadOnlySpan<byte> content) =>
        PngImageDecoder.CanDecode(content) && PngImageDecoder.TryReadInfo(content, out var png) ? png
        : JpegImageDecoder.CanDecode(content) && JpegImageDecoder.TryReadInfo(content, out var jpeg) ? jpeg
        : null;

    private static int[] ShapeOf(ImageInfo info) =>
        [info.Channels <= 2 ? 1 : 3, info.SwapsDimensions ? info.Width : info.Height, info.SwapsDimensions ? info.Height : info.Width];

    private static byte[] Resized(IDecodedImage image, IReadOnlyList<int> shape)
    {
        var picture = new byte[shape[0] * shape[1] * shape[2]];
        var plane = ArrayPool<float>.Shared.Rent(image.Width * image.Height);
        var resizer = new PlaneResizer(image.Height, image.Width, shape[1], shape[2]);
        for (var channel = 0; channel < shape[0]; channel++)
        {
            var levels = plane.AsSpan(0, image.Width * image.Height);
            int? colour = shape[0] == 1 ? null : channel;
            if (image.SampleFormat == SampleFormat.UInt8)
            {
                WritePlane(image.Pixels, image.Channels, colour, levels);
            }
            else
            {
                WritePlane(MemoryMarshal.Cast<byte, ushort>(image.Pixels), image.Channels, colour, levels);
            }

            resizer.Write(levels, picture.AsSpan(channel * shape[1] * shape[2], shape[1] * shape[2]));
        }

        ArrayPool<float>.Shared.Return(plane);
        return picture;
    }

    // Writes levels from 0 to 255. Grey follows ITU-R BT.601, and what is transparent lies on white.
    private static void WritePlane<T>(ReadOnlySpan<T> pixels, int channels, int? colour, Span<float> levels)
        where T : struct, System.Numerics.IBinaryInteger<T>, System.Numerics.IMinMaxValue<T>
    {
        var full = float.CreateTruncating(T.MaxValue);
        for (var at = 0; at < levels.Length; at++)
        {
            var pixel = pixels.Slice(at * channels, channels);
            var level =
                channels <= 2 ? float.CreateTruncating(pixel[0])
                : colour is { } one ? float.CreateTruncating(pixel[one])
                : (0.299f * float.CreateTruncating(pixel[0]))
                    + (0.587f * float.CreateTruncating(pixel[1]))
                    + (0.114f * float.CreateTruncating(pixel[2]));
            var opacity = channels % 2 == 0 ? float.CreateTruncating(pixel[^1]) / full : 1;
            levels[at] = ((level * opacity) + (full * (1 - opacity))) * (byte.MaxValue / full);
        }
    }
}
