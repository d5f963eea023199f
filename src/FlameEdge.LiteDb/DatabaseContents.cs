namespace FlameEdge.LiteDb;

/// <summary>
/// A file that lists the collections whose rows exist only in the database. It is needed because a damaged database cannot list them.
/// </summary>
/// <param name="folder">The state's folder.</param>
internal sealed class DatabaseContents(string folder)
{
    // A file without this last line was cut off.
    private const string End = "end";

    private readonly string _path = Path.Combine(folder, "state.db.contents");
    private HashSet<string> _names = new(StringComparer.Ordinal);
    private bool _isWritten;

    /// <summary>The collections; null if they are not known, as in the folders of earlier versions.</summary>
    public IReadOnlyCollection<string>? Read()
    {
        try
        {
            return File.ReadAllLines(_path) is [.. var names, End] ? names : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Replaces the list with the collections of a database that was just opened.</summary>
    public void Set(IEnumerable<string> names)
    {
        _names = new(names, StringComparer.Ordinal);
        _isWritten = Read() is { } known && _names.SetEquals(known);
        Add([]);
    }

    /// <summary>Adds collections. If the disk is full, a later call writes them.</summary>
    public void Add(IEnumerable<string> names)
    {
        var before = _names.Count;
        _names.UnionWith(names);
        if (_isWritten && _names.Count == before)
        {
            return;
        }

        try
        {
            File.WriteAllLines(_path, [.. _names.Order(StringComparer.Ordinal), End]);
            _isWritten = true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _isWritten = false;
        }
    }
}
