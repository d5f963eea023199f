using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>File paths as a job names them: a common folder, an entry under <c>devices</c> for each file, and a common extension.</summary>
internal sealed record DeviceFiles(string Folder, IReadOnlyList<string> Devices, string Extension)
{
    /// <summary>Splits full paths.</summary>
    public static DeviceFiles Of(IReadOnlyList<string> paths)
    {
        var folder = CommonFolder(paths);
        var extension = ExtensionOf(paths[0]);
        if (!(!HasPlace(extension) && paths.All(path => ExtensionOf(path) == extension)))
        {
            extension = string.Empty;
        }

        return new(folder, [.. paths.Select(path => Path.GetRelativePath(folder, path)[..^extension.Length])], extension);
    }

    /// <summary>A unique name for each file. Null if the job can derive unique names from <see cref="Devices"/> itself.</summary>
    public IReadOnlyList<string>? OwnNames()
    {
        string?[] safe = [.. Devices.Select(SafeName.From)];
        if (!safe.Contains(null) && safe.Distinct(StringComparer.Ordinal).Count() == Devices.Distinct(StringComparer.Ordinal).Count())
        {
            return null;
        }

        // Each name ends in a number of its own, so no two are equal.
        var room = SafeName.MaxLength - $"-{Devices.Count}".Length;
        var stems = safe.Select(name => name ?? "file");
        return [.. stems.Select((name, at) => $"{name[..Math.Min(name.Length, room)].TrimEnd('-')}-{at + 1}")];
    }

    private static string CommonFolder(IReadOnlyList<string> paths)
    {
        var folder = Path.GetDirectoryName(paths[0])!; // The full path of a file always has a folder.
        while (Path.GetDirectoryName(folder) is { } above && (HasPlace(folder) || !paths.All(path => IsBelow(path, folder))))
        {
            folder = above;
        }

        return folder;
    }

    // The job reader would replace this placeholder with an entry of the key 'devices'.
    private static bool HasPlace(string text) => text.Contains(SourceReader.DevicePlace, StringComparison.Ordinal);

    private static bool IsBelow(string path, string folder) =>
        path.StartsWith(Path.EndsInDirectorySeparator(folder) ? folder : folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static string ExtensionOf(string path) =>
        Path.GetExtension(path) is ".gz" and var packed ? Path.GetExtension(path[..^packed.Length]) + packed : Path.GetExtension(path);
}
