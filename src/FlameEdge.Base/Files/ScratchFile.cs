using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Files;

/// <summary>A file that only this process can read, and that leaves nothing behind, also after a kill. One thread writes it.</summary>
internal sealed class ScratchFile : IDisposable
{
    private readonly FileStream _file;
    private readonly Func<Exception, Exception> _unwritable;

    /// <param name="unwritable">Makes the exception for a folder that is full or cannot be written.</param>
    public ScratchFile(string folder, Func<Exception, Exception> unwritable)
    {
        _unwritable = unwritable;
        try
        {
            _file = Create(Path.Combine(folder, $"flameedge-rows-{Path.GetRandomFileName()}"));
            Handle = _file.SafeFileHandle;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw unwritable(error);
        }
    }

    public SafeFileHandle Handle { get; }

    /// <summary>Appends to the file, in place of <see cref="Append"/>. Leave it open.</summary>
    public Stream End => _file;

    /// <summary>The number of bytes that <see cref="Append"/> has written.</summary>
    public long Length { get; private set; }

    /// <summary>Gets the new length before each <see cref="Append"/>, and throws if it is too large.</summary>
    public Action<long>? RequireSize { get; init; }

    public void Append(ReadOnlySpan<byte> bytes)
    {
        RequireSize?.Invoke(Length + bytes.Length);
        try
        {
            RandomAccess.Write(Handle, bytes, Length);
            Length += bytes.Length;
        }
        catch (IOException error)
        {
            throw _unwritable(error);
        }
    }

    /// <summary>Reads the file. Several readers may run at once.</summary>
    public Stream OpenRead(long start = 0) => new Reader(Handle, start);

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private static FileStream Create(string path)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
            BufferSize = 0,
        };
        if (OperatingSystem.IsWindows())
        {
            options.Options = FileOptions.DeleteOnClose;
            return new(path, options);
        }

        options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var file = new FileStream(path, options);
        File.Delete(path);
        return file;
    }

    private sealed class Reader(SafeFileHandle file, long start) : ForwardStream
    {
        private long _offset = start;

        public override int Read(Span<byte> buffer)
        {
            var read = RandomAccess.Read(file, buffer, _offset);
            _offset += read;
            return read;
        }
    }
}
