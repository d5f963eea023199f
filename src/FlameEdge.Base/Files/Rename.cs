using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Files;

/// <summary>Renames files and folders, and waits for other programs as <see cref="BusyFile"/> does.</summary>
[SuppressMessage("ApiDesign", "RS0030", Justification = "All renames come here.")]
internal static class Rename
{
    /// <summary>Renames a file.</summary>
    public static void File(string from, string to, bool overwrite = false) =>
        BusyFile.Retry(() => System.IO.File.Move(from, to, overwrite));

    /// <summary>Renames a folder.</summary>
    public static void Folder(string from, string to) => BusyFile.Retry(() => Directory.Move(from, to));
}
