using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.State;

/// <summary>A file that is written piece by piece. It gets its name only when it is whole and on the disk.</summary>
internal sealed class PendingFile(string path) : IDisposable
{
    private readonly string _unfinished = $"{path}.unfinished";
    private FileStream? _stream;

    /// <summary>The stream to write to.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public Stream Stream => _stream ??= new FileStream(_unfinished, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0);

    /// <summary>Writes or replaces a file.</summary>
    /// <exception cref="StateException">The folder is full, read-only or absent; the old file, if any, is untouched.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        using var file = new PendingFile(path);
        try
        {
            write(file.Stream);
            file.Commit();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw DurableFile.Unwritable(path, error);
        }
    }

    /// <summary>Gives the file its name, in place of an existing one.</summary>
    public void Commit()
    {
        _stream?.Flush(flushToDisk: true);
        _stream?.Dispose();
        Rename.File(_unfinished, path, overwrite: true);
        DurableFile.FlushFolderOf(path);
    }

    /// <summary>Removes the file unless it was committed.</summary>
    public void Dispose()
    {
        _stream?.Dispose();
        DurableFile.TryDelete(_unfinished);
    }
}
