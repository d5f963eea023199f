using FlameEdge.Data.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Media;

/// <summary>The limits of a message's picture or clip. They are checked from its header, before anything is decoded.</summary>
internal static class MediaLimits
{
    /// <summary>The largest message. A minute of stereo at 48 kHz and 24 bits has 16.5 MiB.</summary>
    public const int MaxBytes = 18 << 20;

    /// <summary>The most pixels of 8 bits. A 4K frame has up to 4096 x 2160.</summary>
    public const int MaxPixels = 9_000_000;

    /// <summary>The longest side, in pixels.</summary>
    public const int MaxSide = 8192;

    /// <summary>The most windows of a clip, times its channels. A minute of stereo at 48 kHz has 5624.</summary>
    public const int MaxWindows = 1 << 15;

    // Overlapping windows read each sample several times.
    private const int MaxSamples = 1 << 25;

    // Each scan of a progressive JPEG passes over all its blocks. Encoders write about ten.
    private const int MaxScans = 64;

    /// <summary>The channels, height and width of a picture that is within the limits.</summary>
    /// <exception cref="InvalidDataException">It is no picture, or beyond a limit.</exception>
    public static int[] ShapeOf(ReadOnlySpan<byte> content)
    {
        var (shape, bytesOfPixel) = PictureFile.HeaderOf(content);
        var most = bytesOfPixel > sizeof(int) ? MaxPixels / 2 : MaxPixels;
        if (Math.Min(shape[1], shape[2]) < 1 || Math.Max(shape[1], shape[2]) > MaxSide || (long)shape[1] * shape[2] > most)
        {
            throw new InvalidDataException(
                $"it has {shape[2]} x {shape[1]} pixels, and at most {most} are read, {MaxSide} a side; send smaller pictures"
            );
        }

        return ScansOf(content) > MaxScans
            ? throw new InvalidDataException($"it has more than {MaxScans} scans; send baseline JPEG")
            : shape;
    }

    /// <summary>At least the number of a JPEG's scans; 0 for other pictures.</summary>
    public static int ScansOf(ReadOnlySpan<byte> content) =>
        PictureCodecs.ShrinksEarly(content) ? content.Count([(byte)0xFF, (byte)0xDA]) : 0;

    /// <summary>Checks that a clip has at least one window, and not too many.</summary>
    /// <exception cref="InvalidDataException">It has none, or too many.</exception>
    public static void RequireFit(WavFile sound, WindowSpec window, int channels)
    {
        var count = SoundWindows.CountOf(sound, window);
        if (count == 0)
        {
            throw new InvalidDataException($"it is shorter than a window of {window.Samples} samples; send longer clips");
        }

        if (count * channels > MaxWindows || count * sound.Channels * window.Samples > MaxSamples)
        {
            throw new InvalidDataException($"it has {count} windows of {window.Samples} samples, which is too many; send shorter clips");
        }
    }
}
