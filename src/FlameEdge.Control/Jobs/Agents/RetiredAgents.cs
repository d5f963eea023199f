using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>The agents that an operator has retired. They get no work, and their retained messages are deleted.</summary>
internal sealed class RetiredAgents
{
    // The empty task is retained this long, so that an agent that is still connected reads it and stops.
    private static readonly TimeSpan s_notice = TimeSpan.FromSeconds(2);

    // The pause between deletions. An agent that still has write access publishes its retained messages again.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);
    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _due = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _cleared = new(StringComparer.Ordinal);
    private readonly HashSet<string> _new = new(StringComparer.Ordinal);

    public IReadOnlyCollection<string> Names => _names;

    public bool Contains(string name) => _names.Contains(name);

    /// <summary>True from an agent's retirement until the controller first looks for its configuration.</summary>
    public bool IsNew(string name) => _new.Contains(name);

    /// <summary>Notes that the controller looks for an agent's configuration. Returns true at the first time.</summary>
    public bool TakeFirstLook(string name) => _new.Remove(name);

    /// <summary>Restores the stored names.</summary>
    public void Load(IEnumerable<string> stored) => _names.UnionWith(stored);

    /// <summary>Retires an agent. Returns false if it was already retired.</summary>
    public bool Add(string name, TimeSpan now)
    {
        _due[name] = now + s_notice;
        return _names.Add(name) && _new.Add(name);
    }

    /// <summary>Undoes the retirement of an agent.</summary>
    public void Remove(string name)
    {
        _names.Remove(name);
        _new.Remove(name);
        _due.Remove(name);
    }

    /// <summary>Schedules a deletion, because the broker still has a retained message of a retired agent.</summary>
    public void Seen(string name, TimeSpan now)
    {
        var soonest = now + s_notice;
        _due.TryAdd(name, _cleared.TryGetValue(name, out var last) && last + s_pause > soonest ? last + s_pause : soonest);
    }

    /// <summary>The agents whose retained messages must be deleted now.</summary>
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
