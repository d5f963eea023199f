namespace FlameEdge.Control.Jobs.Placing;

/// <summary>The agents that may take a worker which can run anywhere, by their load and then by name.</summary>
/// <param name="offers">The present offers. Their load may only grow, so an agent that does not fit is dropped for good.</param>
/// <param name="judge">Decides which of them fit.</param>
internal sealed class AgentHeap(IReadOnlyList<PlacementOffer> offers, OfferJudge judge)
{
    private readonly PriorityQueue<int, Rank> _heap = new(offers.Select(static (offer, index) => (index, RankOf(offer))), Order);

    /// <summary>The order of agents: the one with the fewest workers comes first, and isolated ones come last.</summary>
    public static Comparer<Rank> Order { get; } =
        Comparer<Rank>.Create(
            static (one, other) =>
                one.IsIsolated != other.IsIsolated ? one.IsIsolated.CompareTo(other.IsIsolated)
                : one.Workers != other.Workers ? one.Workers.CompareTo(other.Workers)
                : string.CompareOrdinal(one.Agent, other.Agent)
        );

    public static Rank RankOf(PlacementOffer offer) => new(offer.IsIsolated, offer.Workers, offer.Birth.Agent);

    /// <summary>The first agent that fits and has not refused the worker; null if there is none.</summary>
    public string? Best(IReadOnlyDictionary<string, string> refused)
    {
        List<(int Index, Rank Rank)> skipped = [];
        string? best = null;
        while (best is null && _heap.TryDequeue(out var index, out var rank))
        {
            var offer = offers[index];
            if (offer.Workers != rank.Workers)
            {
                _heap.Enqueue(index, RankOf(offer));
            }
            else if (judge.Shortfalls(offer).Count == 0)
            {
                skipped.Add((index, rank));
                best = refused.ContainsKey(rank.Agent) ? null : rank.Agent;
            }
        }

        _heap.EnqueueRange(skipped);
        return best;
    }

    /// <summary>The sort key of an agent.</summary>
    internal readonly record struct Rank(bool IsIsolated, int Workers, string Agent);
}
