using System.Buffers;
using FlameEdge.Federated.Exchange;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Follows the coordinator of a ring. If a request does not fit this member, it reports its status instead.</summary>
internal sealed class RingFollower(
    RingLink link,
    IRingWork work,
    RingRound round,
    RingReports reports,
    RingTraining training,
    RingHandover handover,
    RingSum sum
)
{
    private (WorkerId From, RingHead Head, byte[] Body)? _postponed;

    /// <summary>Adopts another member's snapshot if it is ahead, and passes on a model that goes through the ring.</summary>
    public async Task AdoptAsync(WorkerId from, RingHead head, ReadOnlySequence<byte> snapshot, CancellationToken cancellationToken)
    {
        if (!handover.IsBetter(from, head.Standing))
        {
            reports.ReportTo(from);
            return;
        }

        await training.StopAsync();
        await work.AdoptAsync(head.Standing, snapshot, cancellationToken);
        if (head.Kind == RingHead.Pass)
        {
            handover.PassOn();
        }
    }

    /// <summary>Joins a sum that a coordinator has begun, unless the current one is newer.</summary>
    public void Begin(WorkerId from, RingHead head, ReadOnlySequence<byte> body)
    {
        if (!sum.IsNewer(head.Order, from))
        {
            return;
        }

        var weights = FederatedJson.Read(body.ToArray(), RingJson.Default.DictionaryStringInt64);
        if (head.Standing != work.Standing || training.Change is not { } change || !AreValid(weights, change))
        {
            reports.ReportTo(from);
            return;
        }

        // A direct message can overtake the neighbour's presence, which comes through the broker. Parts for an absent member would be lost.
        var attempt = new RingAttempt(head.Order, from, weights, link.Self, change.Values);
        if (attempt.Right != link.Self && !link.Present.ContainsKey(attempt.Right))
        {
            _postponed = (from, head, body.ToArray());
            return;
        }

        _postponed = null;
        sum.Open(attempt);
        sum.Start();
    }

    /// <summary>Joins the sum that has waited for this member's neighbour, if there is one. Call it when a member comes online.</summary>
    public void BeginPostponed()
    {
        if (_postponed is var (from, head, body))
        {
            _postponed = null;
            if (link.Present.ContainsKey(from))
            {
                Begin(from, head, new ReadOnlySequence<byte>(body));
            }
        }
    }

    /// <summary>Applies the sum that the coordinator has committed.</summary>
    public async Task CommitAsync(WorkerId from, RingHead head, ReadOnlySequence<byte> body, CancellationToken cancellationToken)
    {
        if (
            !sum.IsCurrent(head)
            || sum.Attempt is not { IsComplete: true } whole
            || whole.Coordinator != from
            || head.Hash is null
            || head.Run is null
            || head.Standing != work.Standing
        )
        {
            reports.ReportTo(from);
            return;
        }

        var outcome = new RingOutcome(head.Run, whole, [], round.Elapsed.TotalSeconds) { Round = work.Standing.Round + 1 };
        await work.FollowAsync(outcome, head.Hash, body, cancellationToken);
    }

    private bool AreValid(Dictionary<string, long> weights, RingChange change)
    {
        var members = link.Others.Append(link.Self).Select(member => member.Value).ToHashSet(StringComparer.Ordinal);
        return weights.GetValueOrDefault(link.Self.Value) == change.Samples
            && weights.Keys.All(members.Contains)
            && weights.Values.All(weight => weight is >= 0 and <= RingLink.LargestWeight)
            && weights.Values.Sum() > 0;
    }
}
