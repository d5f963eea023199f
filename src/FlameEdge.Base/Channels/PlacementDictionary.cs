using System.Collections;
using System.Diagnostics.CodeAnalysis;
using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>Maps the accepted peers to their agents. The whole map can be replaced while other threads read it.</summary>
internal sealed class PlacementDictionary(IReadOnlyDictionary<WorkerId, AgentId> placement) : IReadOnlyDictionary<WorkerId, AgentId>
{
    private volatile IReadOnlyDictionary<WorkerId, AgentId> _current = placement;

    public int Count => _current.Count;

    public IEnumerable<WorkerId> Keys => _current.Keys;

    public IEnumerable<AgentId> Values => _current.Values;

    public AgentId this[WorkerId key] => _current[key];

    /// <summary>Replaces the placement. Returns the workers that were removed or have moved.</summary>
    public IReadOnlyList<WorkerId> Replace(IReadOnlyDictionary<WorkerId, AgentId> placement)
    {
        var former = _current;
        _current = placement;
        return
        [
            .. former.Where(entry => !placement.TryGetValue(entry.Key, out var agent) || agent != entry.Value).Select(entry => entry.Key),
        ];
    }

    public bool ContainsKey(WorkerId key) => _current.ContainsKey(key);

    public bool TryGetValue(WorkerId key, [MaybeNullWhen(false)] out AgentId value) => _current.TryGetValue(key, out value);

    public IEnumerator<KeyValuePair<WorkerId, AgentId>> GetEnumerator() => _current.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
