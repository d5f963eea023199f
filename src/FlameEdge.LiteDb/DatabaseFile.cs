using FlameEdge.State;
using LiteDB;
using LiteDB.Engine;

namespace FlameEdge.LiteDb;

/// <summary>An open database with its two files: the data, and the log that a transaction is written to first.</summary>
internal sealed class DatabaseFile : IDisposable
{
    // LiteDB keeps the log's pages in memory. It starts with room for 12 pages, and takes 400 kB more when these are used up.
    // A small database avoids that with a short log.
    private const int SmallDataBytes = 12 * DatabaseStream.PageBytes;
    private const int ShortLogBytes = 4 * DatabaseStream.PageBytes;
    private const int LongLogBytes = 32 * DatabaseStream.PageBytes;

    // If a commit is not on the disk after this time, a LiteDB checkpoint is used to wait for it.
    private static readonly TimeSpan s_slowWrite = TimeSpan.FromSeconds(10);

    private readonly WriteFault _fault = new();
    private readonly DatabaseStream _data;
    private readonly LogStream _log;
    private long? _cutAt;

    /// <summary>Opens or creates a database.</summary>
    /// <param name="path">The path of the data file.</param>
    /// <param name="access">Null to read and write.</param>
    /// <exception cref="IOException">The database cannot be written.</exception>
    public DatabaseFile(string path, DatabaseAccess? access = null)
    {
        access ??= new();
        IsReadOnly = access.IsReadOnly;
        _fault.IsFrozen = IsReadOnly;
        var isNew = !File.Exists(path) || !File.Exists(LogOf(path));
        _data = new DatabaseStream(path, _fault, access);
        try
        {
            _log = new LogStream(LogOf(path), _fault, access);
        }
        catch
        {
            _data.Dispose();
            throw;
        }

        try
        {
            if (isNew && !IsReadOnly)
            {
                DurableFile.FlushFolderOf(path);
            }

            Database = Open(access);
            ThrowFault();
        }
        catch
        {
            Close();
            ThrowFault();
            throw;
        }
    }

    /// <inheritdoc cref="DatabaseAccess.IsReadOnly"/>
    public bool IsReadOnly { get; }

    /// <inheritdoc cref="LogStream.HasLostCommit"/>
    public bool HasLostCommit => _log.HasLostCommit;

    public LiteDatabase Database { get; }

    /// <summary>True after a failed commit or write. The database must then be closed and opened again.</summary>
    public bool IsBroken => _cutAt is not null || _fault.First is not null;

    /// <summary>
    /// True after a failed commit if the log holds earlier commits. Moving them into the data file may free enough space.
    /// </summary>
    public bool MayFreeSpace => _cutAt > 0;

    /// <summary>Returns the path of a database's log file.</summary>
    public static string LogOf(string path) => Path.ChangeExtension(path, null) + "-log.db";

    /// <summary>Applies all changes atomically and durably.</summary>
    /// <param name="change">Makes the changes. It returns false if it has changed nothing.</param>
    /// <exception cref="IOException">The disk is full or fails; nothing was changed.</exception>
    public void Commit(Func<LiteDatabase, bool> change)
    {
        var before = _log.Length;
        Exception? failure = null;
        try
        {
            WriteToLog(change);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            failure = error;
        }

        // The log is written completely before the data file. So the changes are durable even if writing the data file failed.
        var cause = _fault.First?.File == _data ? null : _fault.First?.Cause ?? failure;
        if (cause is not null)
        {
            _cutAt = before;
            throw new IOException(cause.Message, cause);
        }

        if (!IsBroken && _log.Length >= (_data.Length <= SmallDataBytes ? ShortLogBytes : LongLogBytes))
        {
            Fold();
        }
    }

    /// <summary>Stores and deletes documents in one commit.</summary>
    /// <exception cref="IOException">The disk is full or fails; nothing was changed.</exception>
    public void Apply(IReadOnlyList<StateChange> changes)
    {
        if (changes.Count > 0)
        {
            Commit(database => changes.Aggregate(false, (hasChanged, change) => DocumentRow.Apply(database, change) || hasChanged));
        }
    }

    /// <summary>Moves the log into the data file. If that fails, the log stays and <see cref="IsBroken"/> becomes true.</summary>
    public void Fold()
    {
        try
        {
            Database.Checkpoint();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            _fault.First ??= (_data, error);
        }
    }

    /// <summary>Closes a database that has turned out damaged. Unlike <see cref="Dispose"/>, it leaves the files as they are.</summary>
    public void Abandon()
    {
        _fault.IsFrozen = true;
        Dispose();
    }

    /// <summary>Removes the remains of a lost commit from the log, so that the next start does not find them again.</summary>
    public void RemoveRemains() => _log.RemoveRemains();

    /// <inheritdoc/>
    public void Dispose()
    {
        try
        {
            Database.Dispose();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // After a failed write, LiteDB throws arbitrary exceptions. The committed changes are in the files.
        }

        Close();
    }

    private LiteDatabase Open(DatabaseAccess access)
    {
        if (_data.Length == 0 && _log.Length > 0)
        {
            throw new InvalidDataException("it is empty, and only its log is left");
        }

        if (_log.Length == 0 && IsOneBlankPage())
        {
            // The power failed while the database was made.
            _data.SetLength(0);
        }

        // LiteDB reads the first page before the log. The power may have failed while a checkpoint replaced that page.
        _data.FirstPage = _log.Recover(access.SkipsLastCommit);

        // The binary collation makes keys case-sensitive. An existing file keeps the collation that it was made with.
        var engine = PageCache.Open(
            new EngineSettings
            {
                DataStream = _data,
                LogStream = _log,
                Collation = _data.Length == 0 ? Collation.Binary : null,
            }
        );
        _data.FirstPage = null;
        return new(engine);
    }

    private bool IsOneBlankPage()
    {
        Span<byte> start = stackalloc byte[64];
        return _data.Length == DatabaseStream.PageBytes && _data.Read(start) > 0 && !start.ContainsAnyExcept((byte)0);
    }

    private void WriteToLog(Func<LiteDatabase, bool> change)
    {
        _log.Begin();
        Database.BeginTrans();
        if (!change(Database))
        {
            Database.Rollback();
            return;
        }

        // Commit may return before its pages are written.
        Database.Commit();
        if (!_log.WaitForEnd(s_slowWrite))
        {
            Database.Checkpoint();
        }
    }

    private void Close()
    {
        if (IsBroken)
        {
            _data.Cut();
            _log.Cut(_cutAt ?? long.MaxValue);
        }

        _data.Dispose();
        _log.Dispose();
    }

    // After a lost write, LiteDB throws unrelated exceptions. This method throws the real cause.
    private void ThrowFault()
    {
        if (_fault.First is var (_, cause))
        {
            throw new IOException(cause.Message, cause);
        }
    }
}
