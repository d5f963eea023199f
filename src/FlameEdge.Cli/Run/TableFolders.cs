using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Run;

/// <summary>Recognizes a folder whose tables lie in subfolders, such as the recordings of an accelerometer for each class.</summary>
internal static class TableFolders
{
    /// <summary>Refuses such a folder, and names the way to learn from its files.</summary>
    /// <exception cref="TopologyException">The path is such a folder.</exception>
    public static void Refuse(string path)
    {
        if (!Directory.Exists(path) || FileSearch.FirstOf(path) is null || FirstTableBelow(path) is not { } table)
        {
            return;
        }

        var pattern = ShellWord.Of(Path.Join(path, "*", $"*{Path.GetExtension(table)}"));
        throw new TopologyException(
            $"{path}: this folder has no job, and its tables are in subfolders. A subfolder names a class only for pictures and WAV files. "
                + $"Give each table a column with its class, then run: flame-edge run {pattern} --label COLUMN. "
                + "For the samples of a signal, add --window 256"
        );
    }

    private static string? FirstTableBelow(string folder) =>
        Directory
            .EnumerateDirectories(folder, "*", new EnumerationOptions())
            .Where(FileSearch.NamesData)
            .SelectMany(static inner => Directory.EnumerateFiles(inner, "*", new EnumerationOptions()))
            .FirstOrDefault(FileSearch.NamesData);
}
