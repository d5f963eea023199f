namespace FlameEdge.View.Serving;

/// <summary>Tracks which items of a changing set a page has received, to find those that it lacks.</summary>
/// <remarks>Nothing is queued: a slow page misses older states.</remarks>
internal sealed class PageCopy<T>
    where T : class
{
    private readonly Dictionary<string, T> _sent = new(StringComparer.Ordinal);

    /// <summary>Returns the changes since the last call and records them as sent.</summary>
    /// <param name="all">The current set, by name.</param>
    /// <returns>Changed items, and those that are gone.</returns>
    public IReadOnlyList<(T Item, bool IsGone)> Renew(IEnumerable<KeyValuePair<string, T>> all)
    {
        List<(T, bool)> changes = [];
        var gone = new HashSet<string>(_sent.Keys, StringComparer.Ordinal);
        foreach (var (name, item) in all)
        {
            gone.Remove(name);
            if (!ReferenceEquals(_sent.GetValueOrDefault(name), item))
            {
                _sent[name] = item;
                changes.Add((item, false));
            }
        }

        foreach (var name in gone)
        {
            _sent.Remove(name, out var item);
            changes.Add((item!, true)); // The name came from _sent, so the item is not null.
        }

        return changes;
    }
}
