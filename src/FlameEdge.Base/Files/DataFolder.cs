namespace FlameEdge.Files;

/// <summary>Opens files that a job or a remote configuration names, and refuses files outside the data folder.</summary>
/// <remarks>
/// Immutable and thread-safe. It checks the file that a name resolves to, so links, <c>..</c> and letter case need no special rules.
/// </remarks>
internal sealed class DataFolder
{
    private const int BufferBytes = 1 << 16;

    private readonly string[] _folders;
    private readonly string[] _closed = [];

    /// <param name="path">The data folder. It may be reached through links.</param>
    /// <param name="brought">The folder of the files that the job brought; null if it brought none.</param>
    public DataFolder(string path, string? brought = null) =>
        _folders = [
            .. new[] { path, brought }.OfType<string>().Select(folder => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder))),
        ];

    private DataFolder(string[] folders, string[] closed) => (_folders, _closed) = (folders, closed);

    /// <summary>Opens any file. Used for local commands and for the agent's own configuration.</summary>
    public static DataFolder Everywhere { get; } = new([], []);

    /// <summary>True if no file is refused.</summary>
    public bool IsEverywhere => _folders.Length == 0;

    /// <summary>Returns a folder that also refuses these files and folders of the gateway's owner, under any name.</summary>
    public DataFolder Without(IEnumerable<string> declared) => new(_folders, [.. declared.Select(Resolved)]);

    /// <summary>Opens a file for reading.</summary>
    /// <param name="name">Its path; a relative one starts in the data folder.</param>
    /// <exception cref="RefusedFileException">The file is outside the folder, or is not seekable.</exception>
    /// <exception cref="IOException">There is no such file, or it cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The process may not read it.</exception>
    public FileStream Open(string name)
    {
        if (IsEverywhere)
        {
            return OpenAny(name);
        }

        var path = FullPath(name);
        if (_closed.Length > 0 && IsBelow(_closed, Path.Join(Resolved(path), "_")))
        {
            throw new RefusedFileException("the gateway's owner has declared it as a dataset; name that dataset under 'onBoard'");
        }

        var file = OperatingSystem.IsLinux() ? OpenOnLinux(path) : OpenWithoutLinks(path);
        if (!file.CanSeek)
        {
            file.Dispose();
            throw NoFile();
        }

        return file;
    }

    /// <summary>The bytes of a file.</summary>
    /// <inheritdoc cref="Open" path="/exception"/>
    public byte[] ReadAllBytes(string name)
    {
        using var file = Open(name);
        var bytes = new byte[file.Length <= Array.MaxLength ? file.Length : throw new IOException("it is larger than 2 GB")];
        file.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Lists the files and folders in a folder.</summary>
    /// <exception cref="RefusedFileException">The folder is outside the data folder, or a link leads out of it.</exception>
    /// <exception cref="IOException">There is no such folder, or it cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The process may not read it.</exception>
    public IEnumerable<FileSystemInfo> List(string name)
    {
        var path = IsEverywhere ? name : FullPath(Path.Join(name, "."), mayBeTop: true);
        return IsEverywhere || IsInside(path) ? new DirectoryInfo(path).EnumerateFileSystemInfos() : throw Outside();
    }

    /// <summary>The reason why a file is refused; null if it is allowed or does not exist yet.</summary>
    public string? Refusal(string name)
    {
        try
        {
            Open(name).Dispose();
            return null;
        }
        catch (RefusedFileException refusal)
        {
            return refusal.Message;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>The reason why a file or a folder is refused; null if it is allowed or does not exist yet.</summary>
    public string? RefusalOfFileOrFolder(string path) =>
        !Directory.Exists(path) ? Refusal(path)
        : IsEverywhere || (IsBelow(_folders, Path.Join(path, "_")) && IsInside(path)) ? null
        : Outside().Message;

    /// <summary>True if a path is a folder or lies below it. Linux follows links in both; other systems ignore case.</summary>
    public static bool Contains(string folder, string path) => IsBelow([Resolved(folder)], Path.Join(Resolved(path), "_"));

    /// <summary>A text that is equal for two paths of the same file. Linux follows links; other systems ignore case.</summary>
    public static string Resolved(string path) =>
        OperatingSystem.IsLinux() ? RealPath(path) ?? Path.GetFullPath(path) : Path.GetFullPath(path).ToUpperInvariant();

    // A logger may have the file open, or rename it meanwhile. Windows allows that only if each reader does.
    private static FileStream OpenAny(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, BufferBytes, FileOptions.SequentialScan);

    private static RefusedFileException NoFile() =>
        new("this is a pipe or a device, not a file; write its content to a file in the data folder");

    private static RefusedFileException Outside() =>
        new(
            "it is outside the gateway's data folder, or a link leads out of it; "
                + "copy the file into the folder, or declare the dataset in the gateway's own configuration"
        );

    private static bool IsBelow(IEnumerable<string> folders, string path) =>
        folders.Any(folder =>
            path.StartsWith(Path.EndsInDirectorySeparator(folder) ? folder : folder + Path.DirectorySeparatorChar, StringComparison.Ordinal)
        );

    // Checks the name alone, so that a refusal does not reveal whether the file exists.
    private string FullPath(string name, bool mayBeTop = false)
    {
        if (name.Length == 0 || name.Contains('\0', StringComparison.Ordinal))
        {
            throw new RefusedFileException("the file's name is empty or holds a NUL character; correct it");
        }

        var path = Path.GetFullPath(name, _folders[0]);
        return IsBelow(_folders, mayBeTop ? Path.Join(path, "_") : path) ? path : throw Outside();
    }

    private bool IsInside(string folder) =>
        OperatingSystem.IsLinux() && RealPath(folder) is { } real
            ? IsBelow(_folders.Select(RealPath).OfType<string>(), Path.Join(real, "_"))
            : !HasLink(folder);

    private FileStream OpenOnLinux(string path)
    {
        using var found = LinuxFile.Find(path);
        if (LinuxFile.PathOf(found) is not { } real)
        {
            return OpenWithoutLinks(path);
        }

        // The owner may move the data folder while the agent runs, so its place is looked up each time.
        return IsBelow(_folders.Select(RealPath).OfType<string>(), real)
            ? new FileStream(LinuxFile.Read(found) ?? throw NoFile(), FileAccess.Read, BufferBytes)
            : throw Outside();
    }

    private static string? RealPath(string folder)
    {
        try
        {
            using var found = LinuxFile.Find(folder);
            return LinuxFile.PathOf(found);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    // For systems that cannot report the real path of an open file.
    private FileStream OpenWithoutLinks(string path) => HasLink(path) ? throw Outside() : OpenAny(path);

    private bool HasLink(string path)
    {
        // The path is inside one of the folders, so this is not null.
        for (var part = Path.TrimEndingDirectorySeparator(path); !_folders.Contains(part); part = Path.GetDirectoryName(part)!)
        {
            if (new FileInfo(part).LinkTarget is not null)
            {
                return true;
            }
        }

        return false;
    }
}
