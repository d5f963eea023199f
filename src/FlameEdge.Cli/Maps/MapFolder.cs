using System.Text;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Cli.Maps;

/// <summary>A folder that holds only maps. A file marks it, so that no run takes the maps for pictures of parts.</summary>
internal sealed class MapFolder
{
    private const string Ending = ".map.png";

    // File systems allow 255 bytes, and a letter has up to three.
    private const int LongestStem = 64;

    // Some file systems ignore case.
    private readonly HashSet<string> _taken = new(StringComparer.OrdinalIgnoreCase);
    private readonly string _path;

    /// <summary>Creates the folder, or takes one that is empty or has maps.</summary>
    /// <exception cref="StateException">The folder has other files, or cannot be written.</exception>
    public MapFolder(string path)
    {
        _path = path;
        Guarded(path, () =>
        {
            if (Directory.CreateDirectory(path).EnumerateFileSystemInfos().Any() && !IsMarked(path))
            {
                throw new StateException($"{path} has other files, and maps need a folder of their own; name a new or empty one");
            }
        });
        var about = $"flame-edge has drawn these maps, and reads no pictures from this folder.\n{MapPicture.Legend}\n";
        DurableFile.Write(Path.Join(path, FolderLevels.MapsFile), new(Encoding.UTF8.GetBytes(about)));
    }

    /// <summary>True for a folder of maps.</summary>
    public static bool IsMarked(string? path) => File.Exists(Path.Join(path, FolderLevels.MapsFile));

    /// <summary>Deletes the maps, and the folder if it has nothing else. Any other folder stays as it is.</summary>
    /// <exception cref="StateException">A file cannot be deleted.</exception>
    public static void Clear(string path)
    {
        if (!IsMarked(path))
        {
            return;
        }

        Guarded(path, () =>
        {
            Array.ForEach(Directory.GetFiles(path, $"*{Ending}"), BusyFile.Delete);
            if (Directory.GetFileSystemEntries(path) is [_])
            {
                BusyFile.DeleteFolder(path);
            }
        });
    }

    /// <summary>Writes a map, and returns its file's name. No two maps of this instance get the same name.</summary>
    /// <param name="picture">A picture's path, of which the name keeps the end.</param>
    /// <param name="prefix">The start of the name.</param>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public string Write(string picture, byte[] png, string prefix = "")
    {
        var letters = Path.ChangeExtension(picture, null).Select(static one => char.IsLetterOrDigit(one) || one == '_' ? one : '-');
        var stem = prefix + (string.Concat(letters.TakeLast(LongestStem)).Trim('-') is { Length: > 0 } kept ? kept : "picture");

        // No stem has a tilde, and the count grows with each map.
        var name = (_taken.Contains(stem + Ending) ? $"{stem}~{_taken.Count + 1}" : stem) + Ending;
        _taken.Add(name);
        DurableFile.Write(Path.Join(_path, name), new(png));
        return name;
    }

    private static void Guarded(string path, Action change)
    {
        try
        {
            change();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new StateException($"maps cannot be written to '{path}': {error.Message.TrimEnd('.')}. Name a writable folder.", error);
        }
    }
}
