using FlameEdge.Diagnostics;

namespace FlameEdge.State;

/// <summary>Keeps other processes out of a state folder. A program takes it before it changes anything.</summary>
internal sealed class FolderLock : IDisposable
{
    private const string Name = "lock";

    // The outermost folder that was missing before; null if the folder was there.
    private readonly string? _firstMade;
    private FileStream? _file;

    private FolderLock(string folder)
    {
        Folder = folder;
        for (var place = Path.GetFullPath(folder); place is not null && !Path.Exists(place); place = Path.GetDirectoryName(place))
        {
            _firstMade = place;
        }
    }

    public string Folder { get; }

    /// <summary>Creates and locks a folder.</summary>
    /// <exception cref="StateException">The folder cannot be written, or another process holds it.</exception>
    public static FolderLock Take(string folder)
    {
        var taken = new FolderLock(folder);
        taken.Require();
        return taken;
    }

    /// <summary>Like <see cref="Take"/>. If the disk prevents it, <see cref="Require"/> must succeed before a write.</summary>
    public static FolderLock TakeOnAnyDisk(string folder)
    {
        var taken = new FolderLock(folder);
        try
        {
            taken.Require();
        }
        catch (StateException error) when (DiskState.FaultOf(error) is not null)
        {
            // The lock's file is missing, so no other process holds it.
        }

        return taken;
    }

    /// <summary>True if a process holds the folder.</summary>
    public static bool IsHeld(string folder)
    {
        try
        {
            File.OpenHandle(Path.Combine(folder, Name)).Dispose();
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return IsOfOther(error);
        }
    }

    /// <summary>Checks that no process holds the folder. It changes nothing.</summary>
    /// <exception cref="StateException">Another process holds it.</exception>
    public static void RequireFree(string folder)
    {
        if (IsHeld(folder))
        {
            Take(folder).Dispose();
        }
    }

    /// <summary>Takes the lock if it is not held yet.</summary>
    /// <exception cref="StateException">The folder cannot be written, or another process holds it.</exception>
    public void Require()
    {
        if (_file is null)
        {
            MakeFolder();
            _file = Open();
        }
    }

    /// <summary>Removes the folders that were made for the lock, if they hold nothing else.</summary>
    public void RemoveIfUnused()
    {
        try
        {
            if (_firstMade is null || Directory.EnumerateFileSystemEntries(Folder).Any(static entry => Path.GetFileName(entry) != Name))
            {
                return;
            }

            Dispose();
            File.Delete(Path.Combine(Folder, Name));
            for (var place = Path.GetFullPath(Folder); place?.Length >= _firstMade.Length; place = Path.GetDirectoryName(place))
            {
                Directory.Delete(place);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A folder has other content, and stays.
        }
    }

    /// <summary>Releases the lock. <see cref="Require"/> takes it again.</summary>
    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    // EWOULDBLOCK of Linux and of macOS, and the sharing violation of Windows.
    private static bool IsOfOther(Exception error) => error is IOException { HResult: 11 or 35 or unchecked((int)0x80070020) };

    private void MakeFolder()
    {
        try
        {
            DurableFile.CreateFolder(Folder);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var advice = DiskState.AdviceOf(error, "Give the process write access there, free space, or choose another folder");
            throw new StateException($"the state folder {Folder} cannot be made: {error.Message.TrimEnd('.')}. {advice}.", error);
        }
    }

    private FileStream Open()
    {
        var path = Path.Combine(Folder, Name);
        try
        {
            try
            {
                return new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1);
            }
            catch (IOException error) when (DiskState.FaultOf(error) is not null && File.Exists(path))
            {
                // A file can be locked on a read-only disk too.
                return new(path, FileMode.Open, FileAccess.Read, FileShare.None, 1);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var advice = IsOfOther(error)
                ? "Stop the other process that uses it, or choose another folder"
                : DiskState.AdviceOf(error, "Give the process write access there, free space, or choose another folder");
            throw new StateException($"the state folder {Folder} cannot be locked: {error.Message.TrimEnd('.')}. {advice}.", error);
        }
    }
}
