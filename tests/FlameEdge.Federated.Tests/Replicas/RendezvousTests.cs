using FlameEdge.Federated.Exchange;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>Who works with whom, where nobody says it.</summary>
public class RendezvousTests
{
    private static readonly List<WorkerId> s_trainers = [.. Enumerable.Range(0, 3000).Select(index => WorkerId.Of(new("trainer"), index))];

    private static readonly List<WorkerId> s_replicas = [.. Enumerable.Range(0, 3).Select(index => WorkerId.Of(new("middle"), index))];

    [Fact]
    public void Trainers_are_spread_evenly_in_whatever_order_the_replicas_are_listed()
    {
        var shares = s_trainers.CountBy(trainer => Rendezvous.Of(trainer, s_replicas)!.Value).ToDictionary();

        // Binomial: 1000 of 3000 with a deviation of 26; five of them.
        Assert.Equal(3, shares.Count);
        Assert.All(shares.Values, share => Assert.InRange(share, 870, 1130));
        Assert.All(s_trainers, trainer =>
            Assert.Equal(Rendezvous.Of(trainer, s_replicas), Rendezvous.Of(trainer, Enumerable.Reverse(s_replicas)))
        );
    }

    [Fact]
    public void When_one_leaves_only_its_own_trainers_move_and_to_all_others()
    {
        List<WorkerId> rest = [s_replicas[0], s_replicas[2]];

        Assert.All(s_trainers.Where(trainer => Rendezvous.Of(trainer, s_replicas) != s_replicas[1]), trainer =>
            Assert.Equal(Rendezvous.Of(trainer, s_replicas), Rendezvous.Of(trainer, rest))
        );
        var moved = s_trainers
            .Where(trainer => Rendezvous.Of(trainer, s_replicas) == s_replicas[1])
            .CountBy(trainer => Rendezvous.Of(trainer, rest)!.Value)
            .ToDictionary();
        Assert.All(rest, replica => Assert.InRange(moved[replica], 400, 600));
        Assert.Null(Rendezvous.Of(s_trainers[0], []));
    }
}
