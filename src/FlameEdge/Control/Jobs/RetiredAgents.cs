namespace FlameEdge.Control.Jobs;

/// <summary>Devices that an operator has retired: they get no work, and what they have left at the broker is taken down.</summary>
internal sealed class RetiredAgents
{
    // Their task stands empty for so long, so that a device that is still connected reads it and stops.
    private static readonly TimeSpan s_notice = TimeSpan.FromSeconds(2);

    // A device that still may write posts its notices again.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);
    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _due = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _cleared = new(StringComparer.Ordinal);

    /// <summary>Their names.</summary>
    public IReadOnlyCollection<string> Names => _names;

    public bool Contains(string name) => _names.Contains(name);

    /// <summary>Takes up what was stored.</summary>
    public void Load(IEnumerable<string> stored) => _names.UnionWith(stored);

    /// <summary>Retires a device; false where it was retired before.</summary>
    public bool Add(string name, TimeSpan now)
    {
        _due[name] = now + s_notice;
        return _names.Add(name);
    }

    /// <summary>Takes a device back.</summary>
    public void Remove(string name)
    {
        _names.Remove(name);
        _due.Remove(name);
    }

    /// <summary>Something of a retired device stands at the broker.</summary>
    public void Seen(string name, TimeSpan now)
    {
        if (!_due.ContainsKey(name) && !(_cleared.TryGetValue(name, out var last) && now - last < s_pause))
        {
            _due[name] = now + s_notice;
        }
    }

    /// <summary>Those whose notices are to be taken down now.</summary>
    public IReadOnlyList<string> TakeDue(TimeSpan now, Effects effects)
    {
        List<string> ready = [.. _due.Where(pair => pair.Value <= now).Select(pair => pair.Key)];
        foreach (var name in ready)
        {
            _due.Remove(name);
            _cleared[name] = now;
        }

        foreach (var later in _due.Values)
        {
            effects.Due(later - now);
        }

        return ready;
    }
}
