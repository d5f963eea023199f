using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.LiteDb;

/// <summary>
/// Stores the state of workers in a folder: documents in the LiteDB file <c>state.db</c>, large content in files beside it. Only one
/// process can open it.
/// </summary>
/// <remarks>
/// LiteDB corrupts its pages under concurrent writers, so there is only one writer. LiteDB also returns from a commit before the pages are
/// on disk, so every commit waits until it is in the log <c>state-log.db</c>. Only the BsonDocument API is used, which also works with
/// ahead-of-time compilation. The log is part of the state. It is merged into the database when it has grown, and when the store is
/// disposed.
/// </remarks>
public sealed class LiteDbStateStore : IStateStore
{
    private readonly AsyncLock _writer = new();
    private readonly FolderLock _lock;
    private readonly DiskPulse? _pulse;
    private readonly ManifestFolder _manifests;
    private readonly DatabaseContents _contents;
    private readonly DatabaseOpener _opener;
    private readonly string _blobFolder;
    private readonly ConcurrentDictionary<WorkerId, FileBlobStore> _blobs = new();
    private DatabaseFile? _database;

    // Reads use the manifests while there is no database that can be read.
    private IReadOnlyList<StateChange>? _copies;
    private bool _wasWritable;
    private bool _isDisposed;

    private LiteDbStateStore(FolderLock held, DiskPulse? pulse, ILogger logger)
    {
        _lock = held;
        _pulse = pulse;
        _manifests = new(Path.Combine(held.Folder, "manifests"), pulse);
        _contents = new(held.Folder);
        _opener = new(held.Folder, _manifests, pulse, logger);
        _blobFolder = Path.Combine(held.Folder, "blobs");
    }

    /// <inheritdoc cref="DatabaseOpener.Loss"/>
    internal string? Loss => _opener.Loss;

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) =>
        _blobs.GetOrAdd(worker, static (name, store) => new(Path.Combine(store._blobFolder, name.Value)) { Pulse = store._pulse }, this);

    /// <summary>
    /// Opens or creates the state in <paramref name="folder"/>. A damaged database is set aside as <c>state.db.broken-n</c> and built
    /// again.
    /// </summary>
    /// <exception cref="StateException">The folder cannot be written, or another process holds it.</exception>
    public static LiteDbStateStore Open(string folder, ILogger logger) => Open(FolderLock.Take(folder), null, logger, isOnAnyDisk: false);

    /// <summary>Opens the state on a full or read-only disk too. It reads what it can, and each commit tries the disk again.</summary>
    /// <param name="held">The lock of the folder, which the store releases.</param>
    /// <exception cref="StateException">The folder cannot be written for another reason, such as missing rights.</exception>
    internal static LiteDbStateStore OpenOnAnyDisk(FolderLock held, DiskPulse? pulse, ILogger logger) =>
        Open(held, pulse, logger, isOnAnyDisk: true);

    /// <summary>
    /// Describes what the state in a folder lost when its database was damaged, and what to do. It does not open the state.
    /// </summary>
    /// <returns>Null if nothing was lost, or if the damaged file <c>state.db.broken-n</c> was deleted since.</returns>
    public static string? LossIn(string folder) => StateLoss.Find(folder);

    /// <summary>
    /// The time of the last write to the state in a folder; null if there is no state. Call it before you open the state.
    /// </summary>
    public static DateTimeOffset? LastWriteIn(string folder) =>
        new[] { DatabaseOpener.PathIn(folder), DatabaseFile.LogOf(DatabaseOpener.PathIn(folder)) }
            .Select(static path => new FileInfo(path))
            .Where(static file => file is { Exists: true, Length: > 0 })
            .Max(static file => (DateTimeOffset?)new DateTimeOffset(file.LastWriteTimeUtc));

    /// <inheritdoc/>
    public async ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        return _copies is not null ? CopiesOf(collection).Find(copy => copy.Key == key).Value
            : Readable().Database.GetCollection(collection).FindById(key) is { } row ? DocumentRow.Json(row)
            : null;
    }

    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_copies is not null)
        {
            return CopiesOf(collection);
        }

        var rows = RowScan.Of(Readable().Database, collection);
        return [.. rows.Select(row => KeyValuePair.Create(DocumentRow.Key(row), DocumentRow.Json(row)))];
    }

    /// <inheritdoc/>
    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        try
        {
            var file = Writable();

            // A manifest may be older than its row, but never newer, and never outlives it. So remove manifests before the commit, and
            // write them after it.
            _manifests.Remove(changes.Where(change => change is { IsManifest: true, Document: null }));
            CrashPoint.Reach("state-before-commit");
            Write(file, changes);
            CrashPoint.Reach("state-after-commit");
            _manifests.Keep(changes.Where(change => change is { IsManifest: true, Document: not null }));
            _contents.Add(
                changes
                    .Where(static change => change is { IsManifest: false, Document: not null })
                    .Select(static change => change.Collection)
            );
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw DurableFile.Unwritable($"the state in {_lock.Folder}", DatabaseOpener.CauseOf(error), error);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        using var held = await _writer.EnterAsync(CancellationToken.None);
        if (_isDisposed)
        {
            return;
        }

        _isDisposed = true;
        try
        {
            _blobs.Values.ToList().ForEach(static blobs => blobs.Trim());
            _database?.Dispose();
        }
        finally
        {
            _lock.Dispose();
        }
    }

    private static LiteDbStateStore Open(FolderLock held, DiskPulse? pulse, ILogger logger, bool isOnAnyDisk)
    {
        var store = new LiteDbStateStore(held, pulse, logger);
        try
        {
            try
            {
                UnusedUpdates.Remove(store._blobFolder, store.Writable().Database);
            }
            catch (StateException error) when (isOnAnyDisk && DiskState.FaultOf(error) is not null)
            {
                store._database ??= store._opener.OpenToRead();
                store._copies = store._database is null ? store._manifests.ReadAll() : null;
            }

            return store;
        }
        catch
        {
            store._database?.Dispose();
            held.Dispose();
            throw;
        }
    }

    private List<KeyValuePair<string, byte[]>> CopiesOf(string collection) =>
        [
            .. (_copies ?? [])
                .Where(copy => copy.Collection == collection)
                .Select(static copy => KeyValuePair.Create(copy.Key, copy.Document.GetValueOrDefault().ToArray()))
                .OrderBy(static copy => copy.Key, StringComparer.Ordinal),
        ];

    // Writes missing manifests. Earlier versions wrote none for answers, and a process may be killed between a row and its manifest.
    private void UpdateManifestsAndContents(DatabaseFile file)
    {
        var names = file.Database.GetCollectionNames().ToList();
        if (names.Contains(AnswerRows.Collection))
        {
            _manifests.Keep(
                RowScan
                    .Of(file.Database, AnswerRows.Collection)
                    .Select(static row => new StateChange(AnswerRows.Collection, DocumentRow.Key(row), DocumentRow.Json(row)))
                    .Where(answers => !_manifests.IsCurrent(answers))
            );
        }

        _contents.Set(names.Where(name => RowScan.Of(file.Database, name).Any(row => !_manifests.Has(name, DocumentRow.Key(row)))));
    }

    private void Write(DatabaseFile file, IReadOnlyList<StateChange> changes)
    {
        try
        {
            file.Apply(changes);
        }
        catch (IOException) when (file.MayFreeSpace)
        {
            Writable().Fold();
            Writable().Apply(changes);
        }
    }

    // After a failed write, the files are opened again.
    private DatabaseFile Readable()
    {
        CloseIfBroken();
        return _database ??= _opener.OpenAgain(isReadOnly: true);
    }

    private DatabaseFile Writable()
    {
        CloseIfBroken();
        if (_database is { IsReadOnly: false })
        {
            return _database;
        }

        _lock.Require();
        var file = _wasWritable ? _opener.OpenAgain(isReadOnly: false) : _opener.OpenOrRebuild();
        _database?.Dispose();
        _database = file;
        _copies = null;
        if (!_wasWritable)
        {
            _wasWritable = true;
            _manifests.Sweep();
            UpdateManifestsAndContents(file);
        }

        return file;
    }

    private void CloseIfBroken()
    {
        if (_database is { IsBroken: true })
        {
            _database.Dispose();
            _database = null;
        }
    }
}
