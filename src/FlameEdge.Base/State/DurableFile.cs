using System.Buffers;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.State;

/// <summary>Writes files atomically and durably.</summary>
internal static partial class DurableFile
{
    /// <summary>Called before a file or folder is flushed. A test of power cuts learns from it what the disk is sure to have.</summary>
    internal static Action<SafeFileHandle>? BeforeFlush { get; set; }

    /// <summary>Writes or replaces a file durably.</summary>
    /// <exception cref="StateException">The folder is full, read-only or absent; the old file, if any, is untouched.</exception>
    public static void Write(string path, ReadOnlySequence<byte> content)
    {
        var temporary = $"{path}.{Environment.ProcessId}-{Environment.CurrentManagedThreadId}.tmp";
        try
        {
            using (var file = File.OpenHandle(temporary, FileMode.Create, FileAccess.Write, FileShare.None, FileOptions.None))
            {
                var offset = 0L;
                foreach (var segment in content)
                {
                    RandomAccess.Write(file, segment.Span, offset);
                    offset += segment.Length;
                }

                FlushAll(file);
            }

            CrashPoint.Reach("file-before-rename");
            Rename.File(temporary, path, overwrite: true);
            FlushFolderOf(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            TryDelete(temporary);
            throw Unwritable(path, error);
        }
    }

    /// <summary>Renames a complete file durably. Returns false, and changes nothing, if that is not possible.</summary>
    internal static bool TryRename(SafeFileHandle file, string from, string to)
    {
        // Windows cannot rename a memory-mapped file.
        if (OperatingSystem.IsWindows())
        {
            return false;
        }

        try
        {
            FlushAll(file);
            CrashPoint.Reach("file-before-rename");
            Rename.File(from, to, overwrite: true);
            FlushFolderOf(to);
            return true;
        }
        catch (FileNotFoundException)
        {
            // The file has already been renamed.
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Unwritable(to, error);
        }
    }

    /// <summary>Reads a file; null if it is absent. A file that the disk cannot read gives no bytes, so it counts as damaged.</summary>
    public static byte[]? ReadIfThere(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllBytes(path) : null;
        }
        catch (IOException error) when (DiskState.IsDefect(error))
        {
            return [];
        }
    }

    /// <summary>Runs a change of a file or a folder.</summary>
    /// <exception cref="StateException">The place cannot be written.</exception>
    public static void Change(string path, Action write)
    {
        try
        {
            write();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Unwritable(path, error);
        }
    }

    /// <summary>Removes a file if it is there and can be removed.</summary>
    public static void TryDelete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A leftover file only wastes space, and the next start deletes it.
        }
    }

    /// <summary>Waits until a file's content and length are on the disk. On Linux it saves the write of the file's times.</summary>
    internal static void FlushData(SafeFileHandle file)
    {
        if (!OperatingSystem.IsLinux())
        {
            FlushAll(file);
            return;
        }

        BeforeFlush?.Invoke(file);

        // EINVAL and ENOTSUP: the file system has no flush.
        const int interrupted = 4;
        while (SyncData(file) != 0 && Marshal.GetLastPInvokeError() is not (22 or 95) and var error)
        {
            if (error != interrupted)
            {
                throw new IOException(Marshal.GetPInvokeErrorMessage(error), error);
            }
        }
    }

    /// <summary>Creates a folder and its missing parents, so that they survive a power cut.</summary>
    internal static void CreateFolder(string folder)
    {
        var place = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        if (Directory.Exists(place))
        {
            return;
        }

        if (Path.GetDirectoryName(place) is { } parent)
        {
            CreateFolder(parent);
        }

        Directory.CreateDirectory(place);
        try
        {
            FlushFolderOf(place);
        }
        catch (IOException error) when (DiskState.FaultOf(error) is null)
        {
            // This user may write to the parent, but not read it.
        }
    }

    internal static StateException Unwritable(string path, Exception error) => Unwritable(path, error.Message, error);

    /// <param name="what">The file or the state.</param>
    internal static StateException Unwritable(string what, string cause, Exception error) =>
        new(
            $"{what} cannot be written: {cause.TrimEnd('.')}. "
                + $"{DiskState.AdviceOf(error, "Free space or give the process write access to the folder")}; a run goes on with --resume.",
            error
        );

    // .NET cannot open a folder to flush it; without the flush a rename may be lost with the power.
    internal static void FlushFolderOf(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!; // The full path of a file always has a folder.
        const int readOnly = 0;
        var descriptor = Open(folder, readOnly);
        if (descriptor < 0)
        {
            var number = Marshal.GetLastPInvokeError();
            throw new IOException($"cannot open the folder {folder} to flush it", number);
        }

        using var handle = new SafeFileHandle(descriptor, ownsHandle: true);
        BeforeFlush?.Invoke(handle);
        if (Flush(descriptor) != 0)
        {
            var number = Marshal.GetLastPInvokeError();
            throw new IOException($"cannot flush the folder {folder}", number);
        }
    }

    private static void FlushAll(SafeFileHandle file)
    {
        BeforeFlush?.Invoke(file);
        RandomAccess.FlushToDisk(file);
    }

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Flush(int descriptor);

    [LibraryImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int SyncData(SafeFileHandle file);
}
