using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using Microsoft.Extensions.Logging;

namespace FlameEdge.LiteDb;

/// <summary>Opens the database of a state folder, checks all its rows, and rebuilds it if it is damaged. Not thread-safe.</summary>
internal sealed partial class DatabaseOpener(string folder, ManifestFolder manifests, DiskPulse? pulse, ILogger logger)
{
    private readonly string _path = PathIn(folder);
    private readonly DatabaseAccess _access = new() { Pulse = pulse };
    private bool _isSetAside;

    /// <summary>What a damaged database has cost, if this process has found one; otherwise null.</summary>
    public string? Loss { get; private set; }

    public static string PathIn(string folder) => Path.Combine(folder, "state.db");

    /// <summary>Opens the database for the first write. A damaged one is set aside, and built again from the manifests.</summary>
    /// <exception cref="StateException">The database cannot be written.</exception>
    public DatabaseFile OpenOrRebuild()
    {
        try
        {
            return (_isSetAside ? null : OpenOrSetAside()) ?? Restore(new(_path, _access), manifests.ReadAll());
        }
        catch (UnauthorizedAccessException error)
        {
            throw new StateException($"{_path} cannot be opened: {CauseOf(error)}. Give the process write access to it.", error);
        }
        catch (IOException error)
        {
            var advice = DiskState.AdviceOf(error, "Free space or choose another folder");
            throw new StateException($"{_path} cannot be opened: {CauseOf(error)}. {advice}.", error);
        }
    }

    /// <summary>Opens the database without changing a file. Returns null if there is none, or if it is damaged.</summary>
    public DatabaseFile? OpenToRead()
    {
        try
        {
            return _isSetAside || new FileInfo(_path) is not { Exists: true, Length: >= DatabaseStream.PageBytes }
                ? null
                : OpenChecked(_access with { IsReadOnly = true });
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var lost = StateLoss.Lost(new DatabaseContents(folder).Read(), manifests.ReadAll());
            LogUnread(logger, _path, error.Message, lost ?? "nothing");
            Loss = lost is null ? null : $"its database is damaged. Lost: {lost}. The agent rebuilds it when the disk can be written";
            return null;
        }
    }

    /// <summary>Opens a database that was checked, after a failed write. Its files have all committed changes.</summary>
    /// <exception cref="StateException">The files cannot be opened.</exception>
    public DatabaseFile OpenAgain(bool isReadOnly)
    {
        try
        {
            return new(_path, _access with { IsReadOnly = isReadOnly });
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var advice = DiskState.AdviceOf(error, "Free space or give the process write access to the folder");
            throw new StateException($"{_path} cannot be opened again: {CauseOf(error)}. {advice}; then it goes on.", error);
        }
    }

    /// <summary>The words of the system for a failed read or write.</summary>
    public static string CauseOf(Exception error) => (error.GetBaseException() is IOException cause ? cause : error).Message.TrimEnd('.');

    // LiteDB throws arbitrary exceptions for a damaged file. A place that the disk cannot read is damage too.
    // A failed write is none, and has its cause as an inner exception.
    private static bool IsDamage(Exception error) =>
        error is EndOfStreamException or not (IOException or UnauthorizedAccessException or OutOfMemoryException)
        || (DiskState.IsDefect(error) && error.InnerException is null);

    private static DatabaseFile Restore(DatabaseFile file, IReadOnlyList<StateChange> rows)
    {
        try
        {
            file.Apply(rows);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    private static DatabaseFile Checked(DatabaseFile file, Action<DatabaseFile> check)
    {
        try
        {
            check(file);
            return file;
        }
        catch
        {
            file.Abandon();
            throw;
        }
    }

    private static void ReadAllRows(DatabaseFile file)
    {
        foreach (var row in file.Database.GetCollectionNames().ToArray().SelectMany(name => RowScan.Of(file.Database, name)))
        {
            DocumentRow.Json(row);
        }
    }

    private static List<StateChange> Missing(DatabaseFile file, IEnumerable<StateChange> rows) =>
        [.. rows.Where(row => file.Database.GetCollection(row.Collection).FindById(row.Key) is null)];

    private DatabaseFile? OpenOrSetAside()
    {
        DatabaseFile file;
        try
        {
            file = OpenChecked(_access);
        }
        catch (Exception error) when (IsDamage(error))
        {
            SetAside(error);
            return null;
        }

        if (file.HasLostCommit)
        {
            // A disk that ignores flushes may have kept the manifests of that commit.
            Restore(file, Missing(file, manifests.ReadAll())).RemoveRemains();
        }

        return file;
    }

    private DatabaseFile OpenChecked(DatabaseAccess access)
    {
        DatabaseFile file;
        try
        {
            file = Checked(new(_path, access), ReadAllRows);
        }
        catch (Exception error) when (IsDamage(error) && new FileInfo(DatabaseFile.LogOf(_path)) is { Exists: true, Length: > 0 })
        {
            // The log of an earlier release has no checksums, so only this second attempt finds its torn commit.
            file = Checked(new(_path, access with { SkipsLastCommit = true }), ReadAllRows);
        }

        if (!file.HasLostCommit)
        {
            return Checked(file, RequireRowsOfManifests);
        }

        LogLostCommit(logger, _path);
        return file;
    }

    private void RequireRowsOfManifests(DatabaseFile file)
    {
        if (Missing(file, manifests.ReadAll()).Count > 0)
        {
            throw new InvalidDataException("a row is missing although its manifest file exists");
        }
    }

    private void SetAside(Exception cause)
    {
        var number = 1;
        while (File.Exists($"{_path}.broken-{number}"))
        {
            number++;
        }

        var aside = $"{_path}.broken-{number}";
        var log = DatabaseFile.LogOf(_path);
        Rename.File(_path, aside);
        if (File.Exists(log))
        {
            Rename.File(log, $"{log}.broken-{number}");
        }

        _isSetAside = true;
        var restored = manifests.ReadAll();
        var lost = StateLoss.Lost(new DatabaseContents(folder).Read(), restored);
        LogRebuilt(logger, _path, cause.Message, aside, StateLoss.Kept(restored), lost ?? "nothing");
        Loss = lost is null ? null : StateLoss.Note(aside, lost);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Path} could not be read ({Cause}); it was set aside as {Aside} and rebuilt from {Kept}. Lost: {Lost}."
    )]
    private static partial void LogRebuilt(ILogger logger, string path, string cause, string aside, string kept, string lost);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Path} could not be read ({Cause}), and the disk allows no repair. Lost: {Lost}.")]
    private static partial void LogUnread(ILogger logger, string path, string cause, string lost);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The last commit to {Path} is incomplete, as after a power cut, and is left out. All earlier ones are whole."
    )]
    private static partial void LogLostCommit(ILogger logger, string path);
}
