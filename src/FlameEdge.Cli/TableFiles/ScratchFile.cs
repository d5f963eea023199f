using FlameEdge.Data;
using FlameEdge.Diagnostics;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Cli.TableFiles;

/// <summary>A temporary file of limited size. It disappears when it is closed, also if the process is killed.</summary>
/// <param name="source">The file whose content it gets, for messages.</param>
internal sealed class ScratchFile(string source) : IDisposable
{
    /// <summary>The open file.</summary>
    public SafeFileHandle Handle { get; } = Create(source);

    /// <summary>The number of bytes written.</summary>
    public long Length { get; private set; }

    /// <summary>Adds bytes at the end.</summary>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        TableLimits.RequireSize(source, Length + bytes.Length);
        try
        {
            RandomAccess.Write(Handle, bytes, Length);
            Length += bytes.Length;
        }
        catch (IOException error)
        {
            throw Unwritable(source, error);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Handle.Dispose();

    private static SafeFileHandle Create(string source)
    {
        try
        {
            var path = Path.GetTempFileName();
            var handle = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
            File.Delete(path);
            return handle;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Unwritable(source, error);
        }
    }

    private static DatasetException Unwritable(string source, Exception error) =>
        SourceFile.Fault(
            source,
            $"it cannot be unpacked in {Path.GetTempPath()} ({error.Message}); name a folder with enough room in TMPDIR",
            error
        );
}
