namespace FlameEdge.Federated.Selection;

/// <summary>
/// Selects each client independently with the same probability, so a round may have no client or all of them. The privacy bounds for
/// sampling are proven for this selection.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1710.06963">McMahan et al. 2018, algorithm 1: sample users with probability q</seealso>
internal sealed class PoissonSelector : ISelector
{
    private readonly double _rate;
    private readonly ulong _seed;

    /// <param name="rate">q, above 0, at most 1.</param>
    /// <param name="seed">The job's seed, or a secret seed if the draw must hide which clients took part.</param>
    public PoissonSelector(double rate, ulong seed)
    {
        if (rate is not (> 0 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(rate), rate, "must be above 0, at most 1");
        }

        _rate = rate;
        _seed = seed;
    }

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        var random = Draw.Generator(_seed, round);
        return [.. Draw.ByName(candidates).Where(_ => random.NextDouble() < _rate)];
    }
}
