namespace FlameEdge.Fuzzing.Inputs;

/// <summary>Files for the parsers that take a path.</summary>
internal static class Scratch
{
    public static string Folder { get; set; } = string.Empty;

    /// <summary>Writes the file and returns its path.</summary>
    public static string Write(string name, byte[] content)
    {
        var path = Path.Combine(Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);

        // Some file systems write a file to the disk at once if it replaces the content of another.
        File.Delete(path);
        File.WriteAllBytes(path, content);
        return path;
    }
}
