using System.Buffers;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using Sdcb.SimdCodecs.Abstractions;

namespace FlameEdge.Data.Samples;

/// <summary>Decodes a picture, turns it upright, and resizes it.</summary>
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

    // The shared pool would keep the buffers of a 4K frame, which are a quarter of a small gateway's heap.
    private static readonly ArrayPool<byte> s_pool = ArrayPool<byte>.Create(maxArrayLength: 4 << 20, maxArraysPerBucket: 4);

    /// <summary>The channels, height and width of the upright picture; null if its header cannot be read. Grey has one channel.</summary>
    public static int[]? ShapeOf(FileStream file) => InfoOf(file) is { } info ? ShapeOf(info) : null;

    /// <summary>The picture as bytes: [channels, height, width].</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    /// <exception cref="DatasetException">The picture is beyond a limit.</exception>
    public static byte[] Read(string path, FileStream file, PictureForm form) =>
        WithWhole(path, file, content => Decode(path, content.Span, form));

    /// <summary>The picture of a message as bytes: [channels, height, width].</summary>
    /// <inheritdoc cref="Read(string, FileStream, PictureForm)" path="/exception"/>
    public static byte[] Read(ReadOnlySpan<byte> content, PictureForm form) => Decode("the picture", content, form);

    /// <summary>The shape of the upright picture, and the bytes of a decoded pixel.</summary>
    /// <exception cref="InvalidDataException">The header cannot be read.</exception>
    public static (int[] Shape, int BytesOfPixel) HeaderOf(ReadOnlySpan<byte> content)
    {
        var info = InfoOf(content);
        return (ShapeOf(info), BytesOfPixel(info));
    }

    /// <summary>The brightest level of a picture of 16 bits; 0 for other pictures.</summary>
    /// <inheritdoc cref="Read(string, FileStream, PictureForm)" path="/exception"/>
    public static int PeakOf(string path, FileStream file) =>
        InfoOf(file) is not { SampleFormat: SampleFormat.UInt16, Channels: 1 or 3 } info ? 0 : WithWhole(path, file, content =>
            {
                using var image = Decode(path, content.Span, info, denominator: 1);
                return TensorPrimitives.Max(MemoryMarshal.Cast<byte, ushort>(image.Pixels));
            });

    private static byte[] Decode(string path, ReadOnlySpan<byte> content, PictureForm form)
    {
        var info = InfoOf(content);
        var (own, shape) = (ShapeOf(info), form.Shape);
        var denominator = 1;
        while (own[1] / (2 * denominator) >= Oversampling * shape[1] && own[2] / (2 * denominator) >= Oversampling * shape[2])
        {
            denominator *= 2;
        }

        using var image = Decode(path, content, info, denominator);

        // The decoder's last blocks may be partial. They lie at the right and lower edge of the stored picture, which EXIF may turn.
        var turn = (int)info.Orientation;
        var isExact = form.Rules.ShrinksLikePillow;
        var down = new PlaneSide(image.Height, isExact ? (double)own[1] / denominator : image.Height, turn is 3 or 4 or 7 or 8);
        var across = new PlaneSide(image.Width, isExact ? (double)own[2] / denominator : image.Width, turn is 2 or 3 or 6 or 7);
        return Resized(image, new(down, across, shape[1], shape[2]), form);
    }

    private static IDecodedImage Decode(string path, ReadOnlySpan<byte> content, ImageInfo info, int denominator)
    {
        RequireFit(path, ShapeOf(info));
        if (info.SampleFormat is not (SampleFormat.UInt8 or SampleFormat.UInt16))
        {
            throw new InvalidDataException("its pixels are floating-point numbers; save it with 8 or 16 bits");
        }

        var pixels = (long)info.Height * info.Width;
        var decoded = pixels / (PictureCodecs.ShrinksEarly(content) ? (long)Math.Pow(Math.Min(denominator, 8), 2) : 1);
        ReadingBudget.Current.Hold(path, "picture", content.Length + (decoded * BytesOfPixel(info)));
        ReadingBudget.Current.Release(path, "picture");

        // A progressive JPEG holds all its coefficients, however much it is shrunk.
        HeapRoom.MakeFor(pixels * BytesOfPixel(info));
        var options = new DecodeOptions
        {
            ScaleDenominator = denominator,
            ApplyOrientation = true,
            Pool = s_pool,
        };
        return PictureCodecs.Decode(content, options);
    }

    private static T WithWhole<T>(string path, FileStream file, Func<ReadOnlyMemory<byte>, T> read)
    {
        RequireFit(path, ShapeOf(file));
        return file.Length <= MaxBytes
            ? WithBytes(file, MaxBytes, read)
            : throw SourceFile.Fault(path, $"the file is larger than {MaxBytes >> 20} MB; shrink or remove it");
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

    private static ImageInfo? InfoOf(FileStream file)
    {
        var isEarly = WithBytes(file, PictureCodecs.SignatureBytes, static start => PictureCodecs.HasEarlyHeader(start.Span));
        return WithBytes(file, isEarly || file.Length > MaxBytes ? HeaderBytes : MaxBytes, static content =>
            PictureCodecs.InfoOf(content.Span)
        );
    }

    private static ImageInfo InfoOf(ReadOnlySpan<byte> content) =>
        PictureCodecs.InfoOf(content)
        ?? throw new InvalidDataException(
            PackedTiff.RemedyOf(content) ?? "it is no PNG, JPEG, BMP or TIFF picture, or its header is damaged"
        );

    private static int BytesOfPixel(ImageInfo info) => info.Channels * (info.SampleFormat == SampleFormat.UInt8 ? 1 : 2);

    private static int[] ShapeOf(ImageInfo info) =>
        [info.Channels <= 2 ? 1 : 3, info.SwapsDimensions ? info.Width : info.Height, info.SwapsDimensions ? info.Height : info.Width];

    private static byte[] Resized(IDecodedImage image, PlaneResizer resizer, PictureForm form)
    {
        var picture = new byte[form.Bytes];
        var colours = form.Shape[0] == 1 || image.Channels <= 2 ? 1 : 3;
        var length = image.Width * image.Channels;
        resizer.Write(colours, ReadLine, picture);

        // A grey picture has the same plane in each channel.
        var plane = form.Shape[1] * form.Shape[2];
        for (var channel = colours; channel < form.Shape[0]; channel++)
        {
            Array.Copy(picture, 0, picture, channel * plane, plane);
        }

        return picture;

        void ReadLine(int line, Span<float> levels)
        {
            if (image.SampleFormat != SampleFormat.UInt8)
            {
                var pixels = MemoryMarshal.Cast<byte, ushort>(image.Pixels).Slice(line * length, length);
                WriteLevels(pixels, image.Channels, colours, (1 << (form.Bits ?? 16)) - 1, levels);
            }
            else if (image.Channels != colours)
            {
                WriteLevels(image.Pixels.Slice(line * length, length), image.Channels, colours, byte.MaxValue, levels);
            }
            else
            {
                TensorPrimitives.ConvertChecked(image.Pixels.Slice(line * length, length), levels);
            }
        }
    }

    // Writes levels from 0 to 255. Grey follows ITU-R BT.601, and what is transparent lies on white.
    private static void WriteLevels<T>(ReadOnlySpan<T> pixels, int channels, int colours, float white, Span<float> levels)
        where T : struct, System.Numerics.IBinaryInteger<T>, System.Numerics.IMinMaxValue<T>
    {
        var full = float.CreateTruncating(T.MaxValue);
        for (var at = 0; at * channels < pixels.Length; at++)
        {
            var pixel = pixels.Slice(at * channels, channels);
            var opacity = channels % 2 == 0 ? float.CreateTruncating(pixel[^1]) / full : 1;
            for (var colour = 0; colour < colours; colour++)
            {
                var level =
                    channels <= 2 || colours > 1
                        ? float.CreateTruncating(pixel[colour])
                        : (0.299f * float.CreateTruncating(pixel[0]))
                            + (0.587f * float.CreateTruncating(pixel[1]))
                            + (0.114f * float.CreateTruncating(pixel[2]));
                levels[(at * colours) + colour] = ((level * opacity) + (white * (1 - opacity))) * (byte.MaxValue / white);
            }
        }
    }
}
