using FlameEdge.Files;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Data.Code;

/// <summary>A file that only this process can read, and that leaves nothing behind, also after a kill. One thread writes it.</summary>
internal sealed class ScratchFile : IDisposable
{
    private readonly FileStream _file;
    private readonly SafeFileHandle _handle;

    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The process may not write it.</exception>
    public ScratchFile(string folder)
    {
        var path = Path.Combine(folder, $"flameedge-rows-{Path.GetRandomFileName()}");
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
            _file = new(path, options);
        }
        else
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            _file = new(path, options);
            File.Delete(path);
        }

        _handle = _file.SafeFileHandle;
    }

    /// <summary>Appends to the file. Leave it open.</summary>
    public Stream End => _file;

    /// <summary>Reads the file from its start. Several readers may run at once.</summary>
    public Stream OpenRead() => new Reader(_handle);

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private sealed class Reader(SafeFileHandle file) : ForwardStream
    {
        private long _offset;

        public override int Read(Span<byte> buffer)
        {
            var read = RandomAccess.Read(file, buffer, _offset);
            _offset += read;
            return read;
        }
    }
}
