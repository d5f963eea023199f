using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Brings members to the same state by requesting, sending and forwarding snapshots.</summary>
internal sealed class RingHandover(TimeProvider time, RingLink link, IRingWork work, RingTable table, RingRound round)
{
    private readonly HashSet<(WorkerId Worker, long Incarnation, RingStanding Standing)> _handed = [];
    private (WorkerId Worker, RingStanding Target, long At)? _asked;
    private RingPass? _pass;

    private WorkerId? Next =>
        link
            .Present.Keys.Where(member => string.CompareOrdinal(member.Value, link.Self.Value) > 0)
            .OrderBy(member => member.Value, StringComparer.Ordinal)
            .Select(member => (WorkerId?)member)
            .FirstOrDefault();

    /// <summary>Begins a round.</summary>
    public void Open()
    {
        _asked = null;
        _handed.Clear();
    }

    /// <summary>Forgets the transfers to and from a member that has left or restarted.</summary>
    public void Lose(WorkerId member)
    {
        _pass?.Break();
        _handed.RemoveWhere(entry => entry.Worker == member);
        if (_asked?.Worker == member)
        {
            _asked = null;
        }
    }

    /// <summary>True if this member should adopt the state that another one offers.</summary>
    public bool IsBetter(WorkerId from, RingStanding standing) =>
        standing.Round > work.Standing.Round
        || (standing.Round == work.Standing.Round && standing != work.Standing && (from == link.Coordinator || link.IsCoordinator));

    /// <summary>Requests the snapshot of a state from a member, and repeats the request after each deadline.</summary>
    public void AskFor(RingStanding target)
    {
        var holder = table.HolderOf(target);
        if (_asked is not { } asked || asked.Worker != holder || asked.Target != target || time.GetElapsedTime(asked.At) > round.Deadline)
        {
            _asked = (holder, target, time.GetTimestamp());
            link.Send(holder, link.Head(RingHead.Want) with { Standing = target }, default, () => work.Standing != target);
        }
    }

    /// <summary>Sends this member's snapshot, once for each state of the receiver.</summary>
    public void HandTo(WorkerId member)
    {
        if (_handed.Add((member, link.Present[member].Incarnation, table[member]?.Standing ?? work.Standing)))
        {
            _ = SendSnapshot(member, RingHead.State);
        }
    }

    /// <summary>Sends the snapshot to all online members that have another state.</summary>
    public void HandToOthers()
    {
        _pass?.Note(table.All.Count(member => member.Place.Standing == work.Standing));
        foreach (var (member, place) in table.All)
        {
            if (_pass?.MayReach(member, round.Deadline) != true && place.Standing != work.Standing && link.Present.ContainsKey(member))
            {
                HandTo(member);
            }
        }
    }

    /// <summary>At the leader: starts a new model on its way through the ring.</summary>
    public void BeginPassing()
    {
        // A member that has not reported yet may not know this leader and would reject the model. That member gets the model after its
        // report.
        _pass = Next is { } next && table[next] is not null ? new(next, SendSnapshot(next, RingHead.Pass), time) : null;
    }

    /// <summary>Sends the model to the member with the next higher name, so that each member sends it once.</summary>
    public void PassOn()
    {
        if (Next is { } next)
        {
            _ = SendSnapshot(next, RingHead.Pass);
        }
    }

    private Task SendSnapshot(WorkerId to, string kind)
    {
        var standing = work.Standing;
        return link.Start(to, link.Head(kind), work.Snapshot(), () => work.Standing == standing);
    }
}
