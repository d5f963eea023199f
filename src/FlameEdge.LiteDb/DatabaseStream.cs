using Microsoft.Win32.SafeHandles;

namespace FlameEdge.LiteDb;

/// <summary>
/// A file of a database. A failed write is recorded instead of thrown, and later writes are skipped. The reason: LiteDB writes on its own
/// thread, and waits forever if that thread has ended.
/// </summary>
/// <param name="path">The file, which is created if it is missing.</param>
/// <param name="fault">Shared by the files of a database.</param>
/// <param name="flush">Waits until a file is on the disk.</param>
internal class DatabaseStream(string path, WriteFault fault, Action<SafeFileHandle> flush) : Stream
{
    /// <summary>The size of LiteDB's pages. LiteDB cannot open a file that ends within a page.</summary>
    public const int PageBytes = 8192;

    private readonly SafeFileHandle _file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => true;

    public override long Length => RandomAccess.GetLength(_file);

    public override long Position { get; set; }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        var read = RandomAccess.Read(_file, buffer, Position);
        Position += read;
        return read;
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        var place = Position;
        Position += count;
        Try(() => RandomAccess.Write(_file, buffer.AsSpan(offset, count), place));
    }

    public override void Flush() => Try(() => flush(_file));

    public override void SetLength(long value) => Try(() => RandomAccess.SetLength(_file, value));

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
            var present = Length;
            RandomAccess.SetLength(_file, Math.Min(length, present - (present % PageBytes)));
            flush(_file);
        }
        catch (IOException)
        {
            // LiteDB ignores the remains of an unconfirmed transaction.
        }
    }

    protected override void Dispose(bool disposing)
    {
        _file.Dispose();
        base.Dispose(disposing);
    }

    private void Try(Action write)
    {
        if (fault.First is not null)
        {
            return;
        }

        try
        {
            write();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            fault.First = (this, error);
        }
    }
}
