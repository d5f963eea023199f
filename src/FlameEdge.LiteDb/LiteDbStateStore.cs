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
public sealed partial class LiteDbStateStore : IStateStore
{
    private readonly AsyncLock _writer = new();
    private readonly FileStream _lockFile;
    private readonly ManifestFolder _manifests;
    private readonly DatabaseContents _contents;
    private readonly string _path;
    private DatabaseFile? _database;
    private bool _isDisposed;
    private readonly string _folder;
    private readonly ConcurrentDictionary<WorkerId, FileBlobStore> _blobs = new();

    private LiteDbStateStore(FileStream lockFile, ManifestFolder manifests, DatabaseFile database, string folder)
    {
        _lockFile = lockFile;
        _manifests = manifests;
        _database = database;
        _folder = folder;
        _path = PathIn(folder);
        _contents = new(folder);
    }

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) =>
        _blobs.GetOrAdd(worker, static (name, folder) => new FileBlobStore(Path.Combine(folder, "blobs", name.Value)), _folder);

    /// <summary>
    /// Opens or creates the state in <paramref name="folder"/>. A damaged database is set aside as <c>state.db.broken-n</c> and built
    /// again.
    /// </summary>
    /// <exception cref="StateException">The folder cannot be written, or another process holds it.</exception>
    public static LiteDbStateStore Open(string folder, ILogger logger)
    {
        var lockFile = Lock(folder);
        DatabaseFile? database = null;
        try
        {
            var manifests = new ManifestFolder(Path.Combine(folder, "manifests"));
            manifests.Sweep();
            database = OpenOrRebuild(folder, manifests, logger);
            var store = new LiteDbStateStore(lockFile, manifests, database, folder);
            store.UpdateManifestsAndContents(database);
            return store;
        }
        catch
        {
            database?.Dispose();
            lockFile.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Describes what the state in a folder lost when its database was damaged, and what to do. It does not open the state.
    /// </summary>
    /// <returns>Null if nothing was lost, or if the damaged file <c>state.db.broken-n</c> was deleted since.</returns>
    public static string? LossIn(string folder) => StateLoss.Find(folder);

    /// <summary>
    /// The time of the last write to the state in a folder; null if there is no state. Call it before you open the state.
    /// </summary>
    public static DateTimeOffset? LastWriteIn(string folder) =>
        new[] { PathIn(folder), DatabaseFile.LogOf(PathIn(folder)) }
            .Select(static path => new FileInfo(path))
            .Where(static file => file is { Exists: true, Length: > 0 })
            .Max(static file => (DateTimeOffset?)new DateTimeOffset(file.LastWriteTimeUtc));

    /// <inheritdoc/>
    public async ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        return Opened().Database.GetCollection(collection).FindById(key) is { } row ? DocumentRow.Json(row) : null;
    }

    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var rows = RowScan.Of(Opened().Database, collection);
        return [.. rows.Select(row => KeyValuePair.Create(DocumentRow.Key(row), DocumentRow.Json(row)))];
    }

    /// <inheritdoc/>
    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        using var held = await _writer.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        try
        {
            // A manifest may be older than its row, but never newer, and never outlives it. So remove manifests before the commit, and
            // write them after it.
            _manifests.Remove(changes.Where(change => change is { IsManifest: true, Document: null }));
            CrashPoint.Reach("state-before-commit");
            Write(changes);
            CrashPoint.Reach("state-after-commit");
            _manifests.Keep(changes.Where(change => change is { IsManifest: true, Document: not null }));
            _contents.Add(
                changes
                    .Where(static change => change is { IsManifest: false, Document: not null })
                    .Select(static change => change.Collection)
            );
        }
        catch (IOException error)
        {
            throw new StateException(
                $"the state in {_folder} cannot be written: {CauseOf(error)}. "
                    + "Free space or give the process write access to the folder; a run goes on with --resume.",
                error
            );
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
            await _lockFile.DisposeAsync();
        }
    }

    private static string PathIn(string folder) => Path.Combine(folder, "state.db");

    private static string CauseOf(Exception error) => (error.GetBaseException() is IOException cause ? cause : error).Message.TrimEnd('.');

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

    private void Write(IReadOnlyList<StateChange> changes)
    {
        var file = Opened();
        try
        {
            Apply(file, changes);
        }
        catch (IOException) when (file.MayFreeSpace)
        {
            Opened().Fold();
            Apply(Opened(), changes);
        }
    }

    // After a failed write, the files are reopened. They contain all committed changes.
    private DatabaseFile Opened()
    {
        if (_database is { IsBroken: false })
        {
            return _database;
        }

        _database?.Dispose();
        _database = null;
        try
        {
            return _database = OpenAndVerify(_path, []);
        }
        catch (Exception error) when (error is not StateException)
        {
            throw new StateException(
                $"{_path} cannot be opened again: {CauseOf(error)}. Free space or give the process write access to the folder; then it goes on.",
                error
            );
        }
    }

    private static FileStream Lock(string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the state folder {folder} cannot be made: {error.Message.TrimEnd('.')}. "
                    + "Give the process write access there, free space, or choose another folder.",
                error
            );
        }

        var path = Path.Combine(folder, "lock");
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.None);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the state folder {folder} cannot be locked: {error.Message.TrimEnd('.')}. Stop the other process that uses it, or choose another folder.",
                error
            );
        }
    }

    private static DatabaseFile OpenOrRebuild(string folder, ManifestFolder manifests, ILogger logger)
    {
        var path = PathIn(folder);
        try
        {
            return OpenAndVerify(path, manifests.ReadAll());
        }
        catch (UnauthorizedAccessException error)
        {
            throw new StateException($"{path} cannot be opened: {error.Message.TrimEnd('.')}. Give the process write access to it.", error);
        }
        catch (IOException error) when (error is not EndOfStreamException)
        {
            throw new StateException($"{path} cannot be opened: {error.Message.TrimEnd('.')}. Free space or choose another folder.", error);
        }
        catch (Exception error)
        {
            // LiteDB throws arbitrary exceptions for a damaged file.
            var aside = SetAside(path);
            var restored = manifests.ReadAll();
            var lost = StateLoss.Lost(new DatabaseContents(folder).Read(), restored);
            LogRebuilt(logger, path, error.Message, aside, StateLoss.Kept(restored), lost ?? "nothing");
            if (lost is not null)
            {
                StateLoss.Note(aside, lost);
            }

            var database = OpenAndVerify(path, []);
            Apply(database, restored);
            return database;
        }
    }

    private static DatabaseFile OpenAndVerify(string path, IReadOnlyList<StateChange> mustHold)
    {
        var file = new DatabaseFile(path);
        try
        {
            foreach (var collection in file.Database.GetCollectionNames().ToArray())
            {
                foreach (var row in RowScan.Of(file.Database, collection))
                {
                    DocumentRow.Json(row);
                }
            }

            return mustHold.All(manifest => file.Database.GetCollection(manifest.Collection).FindById(manifest.Key) is not null)
                ? file
                : throw new InvalidDataException("a row is missing although its manifest file exists");
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    private static string SetAside(string path)
    {
        var number = 1;
        while (File.Exists($"{path}.broken-{number}"))
        {
            number++;
        }

        var aside = $"{path}.broken-{number}";
        File.Move(path, aside);
        var log = DatabaseFile.LogOf(path);
        if (File.Exists(log))
        {
            File.Move(log, $"{log}.broken-{number}");
        }

        return aside;
    }

    private static void Apply(DatabaseFile file, IReadOnlyList<StateChange> changes)
    {
        if (changes.Count == 0)
        {
            return;
        }

        file.Commit(database =>
        {
            var hasChanged = false;
            foreach (var change in changes)
            {
                var collection = database.GetCollection(change.Collection);
                if (change.Document is { } document)
                {
                    collection.Upsert(DocumentRow.Of(change.Key, document.Span));
                    hasChanged = true;
                }
                else
                {
                    hasChanged |= collection.Delete(change.Key);
                }
            }

            return hasChanged;
        });
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Path} could not be read ({Cause}); it was set aside as {Aside} and rebuilt from {Kept}. Lost: {Lost}."
    )]
    private static partial void LogRebuilt(ILogger logger, string path, string cause, string aside, string kept, string lost);
}
