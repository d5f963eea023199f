using Microsoft.Win32.SafeHandles;

namespace FlameEdge.LiteDb;

/// <summary>
/// A file of a database. A failed write is recorded instead of thrown, and later writes are skipped. The reason: LiteDB writes on its own
/// thread, and waits forever if that thread has ended.
/// </summary>
/// <param name="path">The file, which is created if it is missing and may be written.</param>
/// <param name="fault">Shared by the files of a database.</param>
internal class DatabaseStream(string path, WriteFault fault, DatabaseAccess access) : Stream
{
    /// <summary>The size of LiteDB's pages. LiteDB cannot open a file that ends within a page.</summary>
    public const int PageBytes = 8192;

    private readonly SafeFileHandle? _file =
        !access.IsReadOnly ? File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read)
        : File.Exists(path) ? File.OpenHandle(path, share: FileShare.ReadWrite)
        : null;

    /// <summary>Is read in place of the file's first page; null for none.</summary>
    public byte[]? FirstPage { get; set; }

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => true;

    /// <summary>The length of the whole pages.</summary>
    public override long Length => _file is null ? 0 : RandomAccess.GetLength(_file) / PageBytes * PageBytes;

    public override long Position { get; set; }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        using var step = access.Pulse?.Begin();
        var read = _file is null ? 0 : RandomAccess.Read(_file, buffer, Position);
        if (Position == 0 && FirstPage is { } first)
        {
            first.CopyTo(buffer);
        }

        Position += read;
        return read;
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        var place = Position;
        Position += count;
        Try(file => RandomAccess.Write(file, buffer.AsSpan(offset, count), place));
    }

    public override void Flush() => Try(access.Flush);

    public override void SetLength(long value) => Try(file => RandomAccess.SetLength(file, value));

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = origin switch
        {
            SeekOrigin.Begin => offset,
            SeekOrigin.Current => Position + offset,
            _ => Length + offset,
        };

    /// <summary>Truncates the file to this length, and removes an incomplete last page.</summary>
    public void Cut(long length = long.MaxValue)
    {
        try
        {
            if (_file is not null && !fault.IsFrozen)
            {
                RandomAccess.SetLength(_file, Math.Min(length, Length));
                access.Flush(_file);
            }
        }
        catch (IOException)
        {
            // LiteDB ignores the remains of an unconfirmed transaction.
        }
    }

    protected override void Dispose(bool disposing)
    {
        _file?.Dispose();
        base.Dispose(disposing);
    }

    private void Try(Action<SafeFileHandle> write)
    {
        if (_file is null || fault.IsFrozen || fault.First is not null)
        {
            return;
        }

        try
        {
            using var step = access.Pulse?.Begin();
            write(_file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            fault.First = (this, error);
        }
    }
}
