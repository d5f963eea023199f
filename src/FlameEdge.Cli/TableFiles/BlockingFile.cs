using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Completes asynchronous reads at once, so that a thread which waits for one needs no second thread.</summary>
internal sealed class BlockingFile(SafeFileHandle handle) : FileStream(handle, FileAccess.Read)
{
    /// <inheritdoc/>
    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        Task.FromResult(ReadNow(buffer.AsSpan(offset, count)));

    /// <inheritdoc/>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        new(ReadNow(buffer.Span));

    /// <summary>Throws at the file's end, where Parquet.Net would wait for the last byte of a number forever.</summary>
    public override int ReadByte() => base.ReadByte() is >= 0 and var next ? next : throw new EndOfStreamException();

    private int ReadNow(Span<byte> buffer) => Read(buffer);
}
