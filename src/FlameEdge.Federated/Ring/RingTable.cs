using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>The status of each member, as far as the coordinator knows it.</summary>
internal sealed class RingTable
{
    private static readonly Comparer<WorkerId> s_byName = Comparer<WorkerId>.Create(
        static (left, right) => string.CompareOrdinal(left.Value, right.Value)
    );

    // Replaced and never changed, because repeated sends read it on other threads.
    private volatile SortedDictionary<WorkerId, RingPlace> _places = new(s_byName);

    /// <summary>All known members, sorted by name.</summary>
    public IEnumerable<(WorkerId Worker, RingPlace Place)> All => _places.Select(pair => (pair.Key, pair.Value));

    /// <summary>The status of a member; null if it is unknown.</summary>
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
    /// The state that all members should adopt, which is the state of the latest round. If a split group has several, the most common one
    /// wins. In a tie, the state of the member with the lowest name wins.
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

    /// <summary>A member that has this state.</summary>
    public WorkerId HolderOf(RingStanding standing) => _places.First(pair => pair.Value.Standing == standing).Key;
}
