namespace FlameEdge.Topology;

/// <summary>The formats of files that hold samples without columns: arrays, pictures and sound.</summary>
internal static class SampleFormats
{
    public const string Arrays = "npz";
    public const string Pictures = "images";
    public const string Sound = "wav";

    /// <summary>The largest height and width that pictures can be resized to.</summary>
    public const int MaxSide = 4096;

    public static IReadOnlyList<string> All { get; } = [Arrays, Pictures, Sound];

    /// <summary>The format that a file's ending names; null for other files.</summary>
    public static string? OfFile(string path) =>
        Path.GetExtension(path).ToUpperInvariant() switch
        {
            ".NPZ" => Arrays,
            ".PNG" or ".JPG" or ".JPEG" => Pictures,
            ".WAV" => Sound,
            _ => null,
        };
}
