namespace FlameEdge.LiteDb;

/// <summary>The log of a database. It is flushed once per transaction; LiteDB itself would flush it after each page.</summary>
/// <remarks>
/// LiteDB accepts a transaction if it finds its last page. A power cut may keep any of the pages that were not flushed. So the last page
/// is written only when all others are on the disk.
/// </remarks>
internal sealed class LogStream(string path, WriteFault fault, DatabaseAccess access) : DatabaseStream(path, fault, access)
{
    private readonly ManualResetEventSlim _ended = new();
    private readonly byte[] _page = new byte[PageBytes];
    private bool _hasUnflushedPages;

    // The end of the last whole commit, while the remains of another follow it. The first write removes them.
    private long? _end;

    public override long Length => _end ?? base.Length;

    /// <summary>True if a commit was left out, although the log has its last page.</summary>
    public bool HasLostCommit { get; private set; }

    /// <summary>Hides what follows the last whole commit. Returns the newest version of the database's first page; null for none.</summary>
    /// <param name="skipsLast">True to hide the last commit too.</param>
    public byte[]? Recover(bool skipsLast)
    {
        var length = Length;
        var end = EndBefore(length, static _ => true);
        HasLostCommit = end > 0 && (skipsLast || !LogPage.IsWhole(_page));
        end = HasLostCommit ? EndBefore(end - PageBytes, static _ => true) : end;
        _end = end < length ? end : null;
        return EndBefore(end, static page => LogPage.IsHeader(page)) > 0 ? [.. _page] : null;
    }

    /// <summary>Marks the start of a transaction.</summary>
    public void Begin() => _ended.Reset();

    /// <summary>Waits until the transaction is on the disk, or its writing has failed. Returns false on timeout.</summary>
    public bool WaitForEnd(TimeSpan limit) => _ended.Wait(limit);

    /// <summary>Writes one page.</summary>
    public override void Write(byte[] buffer, int offset, int count)
    {
        RemoveRemains();
        if (!LogPage.IsLast(buffer.AsSpan(offset)))
        {
            base.Write(buffer, offset, count);
            _hasUnflushedPages = true;
            return;
        }

        if (_hasUnflushedPages)
        {
            base.Flush();
        }

        buffer.AsSpan(offset, count).CopyTo(_page);
        LogPage.Seal(_page);
        base.Write(_page, 0, count);
        base.Flush();
        _hasUnflushedPages = false;
        _ended.Set();
    }

    /// <summary>Removes what <see cref="Recover"/> has hidden.</summary>
    public void RemoveRemains()
    {
        if (_end is { } end)
        {
            SetLength(end);
            base.Flush();
        }
    }

    public override void SetLength(long value)
    {
        base.SetLength(value);
        _end = null;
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

    // Reads backwards to the last page of a commit that fits, and returns the position after it; 0 if there is none.
    private long EndBefore(long end, Func<byte[], bool> fits)
    {
        for (; end > 0; end -= PageBytes)
        {
            Position = end - PageBytes;
            ReadExactly(_page);
            if (LogPage.IsLast(_page) && fits(_page))
            {
                break;
            }
        }

        return end;
    }
}
