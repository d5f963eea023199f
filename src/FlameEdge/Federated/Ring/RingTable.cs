using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Where the members stand, as a coordinator knows it.</summary>
internal sealed class RingTable
{
    private static readonly Comparer<WorkerId> s_byName = Comparer<WorkerId>.Create(
        static (left, right) => string.CompareOrdinal(left.Value, right.Value)
    );

    // Never changed, only replaced: sends that are repeated ask on threads of their own where a member stands.
    private volatile SortedDictionary<WorkerId, RingPlace> _places = new(s_byName);

    /// <summary>Everybody known, sorted.</summary>
    public IEnumerable<(WorkerId Worker, RingPlace Place)> All => _places.Select(pair => (pair.Key, pair.Value));

    /// <summary>What is known of a member; null for nothing.</summary>
    public RingPlace? this[WorkerId worker]
    {
        get => _places.GetValueOrDefault(worker);
        set
        {
            var changed = new SortedDictionary<WorkerId, RingPlace>(_places, s_byName);
            changed.Remove(worker);
            if (value is not null)
            {
                changed.Add(worker, value);
            }

            _places = changed;
        }
    }

    /// <summary>
    /// What all should stand on: the furthest round, and where members of it differ, because two parts of the group went on without each other, what most stand on; then the
    /// lowest member's.
    /// </summary>
    public RingStanding Target()
    {
        var furthest = _places.Values.Max(place => place.Standing.Round);
        return _places
            .Where(pair => pair.Value.Standing.Round == furthest)
            .GroupBy(pair => pair.Value.Standing)
            .OrderByDescending(group => group.Count())
            .ThenBy(group => group.First().Key.Value, StringComparer.Ordinal)
            .First()
            .Key;
    }

    /// <summary>Somebody who stands there.</summary>
    public WorkerId HolderOf(RingStanding standing) => _places.First(pair => pair.Value.Standing == standing).Key;
}
