using System.Runtime.InteropServices;
using FlameEdge.State;

namespace FlameEdge.Agent.Files;

/// <summary>
/// Restricts a service's files to their owner, so that other users of the computer cannot read a fleet's models and data.
/// </summary>
internal static partial class PrivateFiles
{
    private const UnixFileMode Others =
        UnixFileMode.GroupRead
        | UnixFileMode.GroupWrite
        | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead
        | UnixFileMode.OtherWrite
        | UnixFileMode.OtherExecute;

    // Reaching a subfolder needs the execute permission, but not the read permission.
    private const UnixFileMode Passing = UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // The names, up to the first dot, that agents and controllers write into a state folder. The folder may hold unrelated files too.
    private static readonly HashSet<string> s_own =
    [
        "certificates",
        "agent",
        "jobs",
        "results",
        "incoming",
        "config",
        "blobs",
        "manifests",
        "lock",
        "state",
        "state-log",
        "former",
    ];

    /// <summary>
    /// Sets the umask so that only the owner can read new files of this process. Also restricts an existing state folder.
    /// </summary>
    /// <param name="state">The service's state folder.</param>
    /// <param name="data">
    /// A folder, in any location, where other users may put data. Its files keep their permissions. The folder keeps its own permissions if
    /// another user shares it.
    /// </param>
    public static void Keep(string state, string? data = null)
    {
        KeepNewFiles();
        KeepFolder(state, data);
    }

    /// <summary>Sets the umask so that only the owner can read new files of this process.</summary>
    public static void KeepNewFiles()
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = SetUmask((uint)Others);
        }
    }

    /// <summary>Restricts only the state folder and leaves the umask alone. For a service that runs inside another program.</summary>
    public static void KeepFolder(string state, string? data = null)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        if (!Directory.Exists(state))
        {
            try
            {
                Directory.CreateDirectory(state, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            }
            catch (IOException error) when (DiskState.FaultOf(error) is not null)
            {
                // The program reports its disk when it opens its state.
            }
        }
        else
        {
            TightenState(
                new DirectoryInfo(Path.GetFullPath(state)),
                data is null ? null : Path.TrimEndingDirectorySeparator(Path.GetFullPath(data))
            );
        }
    }

    private static void TightenState(DirectoryInfo folder, string? data)
    {
        var entries = EntriesOf(folder).ToLookup(entry => entry.FullName == data || s_own.Contains(entry.Name.Split('.')[0]));
        var isShared = Tighten(entries[true], data);
        if (!entries[false].Any() && !FileOwner.IsAnother(folder.FullName))
        {
            Take(folder, isShared ? Others & ~Passing : Others);
        }
    }

    /// <summary>
    /// Removes other users' permissions from a folder and its content. Returns true if another user owns a part of it and still needs to
    /// reach that part.
    /// </summary>
    private static bool Tighten(DirectoryInfo folder, string? data)
    {
        if (folder.FullName == data)
        {
            return TightenData(folder);
        }

        var isShared = Tighten(EntriesOf(folder), data);
        if (FileOwner.IsAnother(folder.FullName))
        {
            return true;
        }

        Take(folder, isShared ? Others & ~Passing : Others);
        return isShared;
    }

    private static bool Tighten(IEnumerable<FileSystemInfo> entries, string? data)
    {
        var isShared = false;
        foreach (var entry in entries)
        {
            if (entry is DirectoryInfo inner)
            {
                isShared |= Tighten(inner, data);
            }
            else if (FileOwner.IsAnother(entry.FullName))
            {
                isShared = true;
            }
            else
            {
                Take(entry, Others);
            }
        }

        return isShared;
    }

    private static bool TightenData(DirectoryInfo folder)
    {
        var isShared =
            (folder.UnixFileMode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) != UnixFileMode.None
            || FileOwner.IsAnother(folder.FullName)
            || EntriesOf(folder).Any(entry => FileOwner.IsAnother(entry.FullName));
        if (!isShared)
        {
            Take(folder, Others);
        }

        return isShared;
    }

    /// <summary>The entries of a folder, except links, whose targets are not part of the folder.</summary>
    private static FileSystemInfo[] EntriesOf(DirectoryInfo folder)
    {
        try
        {
            return
            [
                .. folder.EnumerateFileSystemInfos(
                    "*",
                    new EnumerationOptions { AttributesToSkip = FileAttributes.ReparsePoint, IgnoreInaccessible = true }
                ),
            ];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static void Take(FileSystemInfo entry, UnixFileMode rights)
    {
        try
        {
            if (!OperatingSystem.IsWindows() && (entry.UnixFileMode & rights) != UnixFileMode.None)
            {
                entry.UnixFileMode &= ~rights;
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The entry is gone, or its file system has no permissions. The service can still work.
        }
    }

    [LibraryImport("libc", EntryPoint = "umask")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial uint SetUmask(uint mask);
}
