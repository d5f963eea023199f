namespace FlameEdge.Mqtt.Connecting;

/// <summary>The filters that somebody in this process holds, to be subscribed to on every new connection. Not thread-safe.</summary>
internal sealed class FilterBook
{
    private readonly Dictionary<string, int> _holders = [];

    /// <summary>All of them.</summary>
    public IReadOnlyCollection<string> Held => _holders.Keys;

    /// <summary>One more holds each of these.</summary>
    public void Hold(IEnumerable<string> filters)
    {
        foreach (var filter in filters)
        {
            _holders[filter] = _holders.GetValueOrDefault(filter) + 1;
        }
    }

    /// <summary>One fewer holds each of these; returns those that nobody holds any more.</summary>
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

    /// <summary>True where somebody holds it.</summary>
    public bool Holds(string filter) => _holders.ContainsKey(filter);
}
