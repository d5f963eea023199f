namespace FlameEdge.Topology;

/// <summary>The formats of files that hold samples without columns: arrays, pictures and sound.</summary>
internal static class SampleFormats
{
    public const string Arrays = "npz";
    public const string Pictures = "images";
    public const string Sound = "wav";

    /// <summary>The largest height and width that pictures can be resized to.</summary>
    public const int MaxSide = 4096;

    /// <summary>The samples of a window of sound, unless the user sets them. These are 64 ms at 16 kHz, and 21 ms at 48 kHz.</summary>
    public const int UsualWindow = 1024;

    public static IReadOnlyList<string> All { get; } = [Arrays, Pictures, Sound];

    /// <summary>The format that a file's ending names; null for other files.</summary>
    public static string? OfFile(string path) =>
        Path.GetExtension(path).ToUpperInvariant() switch
        {
            ".NPZ" => Arrays,
            ".PNG" or ".JPG" or ".JPEG" or ".BMP" or ".TIF" or ".TIFF" => Pictures,
            ".WAV" => Sound,
            _ => null,
        };

    /// <summary>The format that a file would have, and how to convert it, if its ending is one that is not read; else null.</summary>
    public static (string Format, string Remedy)? OfUnread(string path) =>
        Path.GetExtension(path).ToLowerInvariant() switch
        {
            (".heic" or ".heif" or ".webp" or ".avif" or ".jxl" or ".jp2" or ".gif" or ".pgm" or ".ppm" or ".dng") and var ending => (
                Pictures,
                $"{ending} files are not read; convert them, for example with ImageMagick: mogrify -format png *{ending}"
            ),
            (".flac" or ".mp3" or ".ogg" or ".opus" or ".m4a" or ".aac" or ".aif" or ".aiff" or ".wma") and var ending => (
                Sound,
                $"{ending} files are not read; convert each, for example with: ffmpeg -i NAME{ending} NAME.wav"
            ),
            ".npy" => (Arrays, ".npy files are not read; put both arrays into one file: numpy.savez('data.npz', x=samples, y=labels)"),
            _ => null,
        };
}
