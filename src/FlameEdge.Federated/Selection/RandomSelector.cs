namespace FlameEdge.Federated.Selection;

/// <summary>Selects a number of clients at random in each round. All sets are equally likely.</summary>
/// <seealso href="https://arxiv.org/abs/1602.05629">McMahan et al. 2017, algorithm 1: S_t, a random set of m clients</seealso>
internal sealed class RandomSelector : ISelector
{
    private readonly int _count;
    private readonly ulong _seed;

    /// <param name="count">The number of clients to select; at least 1. If fewer are online, all are selected.</param>
    /// <param name="seed">The job's seed.</param>
    public RandomSelector(int count, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        _count = count;
        _seed = seed;
    }

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) =>
        Draw.Uniform(Draw.ByName(candidates), _count, Draw.Generator(_seed, round));
}
