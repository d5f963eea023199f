using Microsoft.Win32.SafeHandles;

namespace FlameEdge.LiteDb;

/// <summary>The log of a database. It is flushed once per transaction; LiteDB itself would flush it after each page.</summary>
/// <remarks>
/// LiteDB accepts a transaction if it finds its last page, and has no checksums. A power cut may keep any of the pages that were not
/// flushed. So the last page is written only when all others are on the disk.
/// </remarks>
internal sealed class LogStream(string path, WriteFault fault, Action<SafeFileHandle> flush) : DatabaseStream(path, fault, flush)
{
    // This byte of a page's header marks the last page of a transaction, in version 5 of LiteDB's files.
    private const int IsLastOffset = 18;

    private readonly ManualResetEventSlim _ended = new();
    private bool _hasUnflushedPages;

    /// <summary>Marks the start of a transaction.</summary>
    public void Begin() => _ended.Reset();

    /// <summary>Waits until the transaction is on the disk, or its writing has failed. Returns false on timeout.</summary>
    public bool WaitForEnd(TimeSpan limit) => _ended.Wait(limit);

    /// <summary>Writes one page.</summary>
    public override void Write(byte[] buffer, int offset, int count)
    {
        var isLast = buffer[offset + IsLastOffset] != 0;
        if (isLast && _hasUnflushedPages)
        {
            base.Flush();
        }

        base.Write(buffer, offset, count);
        _hasUnflushedPages = !isLast;
        if (isLast)
        {
            base.Flush();
            _ended.Set();
        }
    }

    public override void Flush()
    {
        // Write has already flushed every complete transaction.
    }

    protected override void Dispose(bool disposing)
    {
        _ended.Dispose();
        base.Dispose(disposing);
    }
}
