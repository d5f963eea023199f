using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Tracks whether all members of a ring have joined, and how many samples they have announced.</summary>
internal sealed class RingGathering(TimeProvider time, RingLink link, IRingWork work, RingRound round)
{
    // A member that returns to a running group waits only this long to learn which members are online.
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);
    private readonly Dictionary<WorkerId, long> _samples = [];
    private long _joinedAt;

    /// <summary>True once all members have been online together, or a deadline has passed.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>True if this member represents its group at the aggregator.</summary>
    public bool IsLeader => link.IsCoordinator && (IsComplete || (work.Standing.Round > 0 && time.GetElapsedTime(_joinedAt) >= s_settling));

    /// <summary>The group's samples. An absent member counts as an average one, so that a new leader announces the same number.</summary>
    public long GroupSamples => (long)(_samples.Values.Average() * link.Size);

    /// <summary>Joins the ring with this member's samples.</summary>
    public Task JoinAsync(long samples, CancellationToken cancellationToken)
    {
        _samples[link.Self] = samples;
        _joinedAt = time.GetTimestamp();
        return link.Inbox.Source.JoinAsync(new PeerCard(samples), cancellationToken);
    }

    /// <summary>Records the samples of a member that has come online.</summary>
    public void Note(Peer peer)
    {
        if (peer.Card.Samples is > 0 and <= RingLink.LargestWeight)
        {
            _samples[peer.Worker] = peer.Card.Samples;
        }
    }

    /// <summary>Updates <see cref="IsComplete"/>.</summary>
    public void Review() => IsComplete |= link.Present.Count == link.Others.Count || round.Age >= round.Deadline;
}
