namespace FlameEdge.Live.Playing.Reading;

/// <summary>Gives each name a number, in the order of first appearance.</summary>
/// <param name="most">The largest number of names. Further names get no number.</param>
internal sealed class NameList(int most)
{
    private readonly OrderedDictionary<string, int> _places = new(StringComparer.Ordinal);

    /// <summary>The names by their numbers.</summary>
    public IReadOnlyList<string> Names => _places.Keys;

    /// <summary>The number of a name, new or known; null if there are too many.</summary>
    public int? PlaceOf(string name)
    {
        if (_places.Count < most)
        {
            _places.TryAdd(name, _places.Count);
        }

        return _places.TryGetValue(name, out var place) ? place : null;
    }
}
