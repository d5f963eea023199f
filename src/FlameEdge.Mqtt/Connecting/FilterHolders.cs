namespace FlameEdge.Mqtt.Connecting;

/// <summary>Counts the holders of each filter in this process. Every new connection subscribes to these filters. Not thread-safe.</summary>
internal sealed class FilterHolders
{
    private readonly Dictionary<string, int> _holders = [];

    /// <summary>The filters with at least one holder.</summary>
    public IReadOnlyCollection<string> Held => _holders.Keys;

    /// <summary>Adds a holder to each filter.</summary>
    public void Hold(IEnumerable<string> filters)
    {
        foreach (var filter in filters)
        {
            _holders[filter] = _holders.GetValueOrDefault(filter) + 1;
        }
    }

    /// <summary>Removes a holder from each filter. Returns the filters that have none left.</summary>
    public IReadOnlyList<string> Release(IEnumerable<string> filters)
    {
        List<string> unused = [];
        foreach (var filter in filters)
        {
            if (--_holders[filter] == 0)
            {
                _holders.Remove(filter);
                unused.Add(filter);
            }
        }

        return unused;
    }

    /// <summary>True if the filter has a holder.</summary>
    public bool Holds(string filter) => _holders.ContainsKey(filter);
}
