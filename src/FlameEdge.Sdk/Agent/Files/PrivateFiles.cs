using System.Runtime.InteropServices;

namespace FlameEdge.Agent.Files;

/// <summary>Keeps what a service writes to its owner: models and data of a fleet are nobody else's business on its machine.</summary>
internal static partial class PrivateFiles
{
    private const UnixFileMode Others =
        UnixFileMode.GroupRead
        | UnixFileMode.GroupWrite
        | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead
        | UnixFileMode.OtherWrite
        | UnixFileMode.OtherExecute;

    // To reach a folder below one must pass, not look around.
    private const UnixFileMode Passing = UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // What agents and controllers write into their state folders, up to the first dot. A person may have named a folder that holds other things too.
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

    /// <summary>From here on this process creates files that only their owner can read, whatever umask it was started with; and a state folder that is there already is tightened.</summary>
    /// <param name="state">The service's state folder.</param>
    /// <param name="data">A folder to which others may bring data, wherever it is. Its files stay as they are, and so does the folder where another user has a part in it.</param>
    public static void Keep(string state, string? data = null)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        _ = SetUmask((uint)Others);
        KeepFolder(state, data);
    }

    /// <summary>The same for a part of a program, whose other files are not ours: only the state folder is for its owner alone.</summary>
    public static void KeepFolder(string state, string? data = null)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        if (!Directory.Exists(state))
        {
            Directory.CreateDirectory(state, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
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

    /// <summary>Takes the rights of others away from a folder and all in it; true where another user owns a part of it, who must still get there.</summary>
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

    /// <summary>What is in a folder, but for links: what they lead to belongs elsewhere.</summary>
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
            // It is gone, or its file system keeps no rights: the service can work all the same.
        }
    }

    [LibraryImport("libc", EntryPoint = "umask")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial uint SetUmask(uint mask);
}
