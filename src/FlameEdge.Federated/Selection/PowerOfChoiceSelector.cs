namespace FlameEdge.Federated.Selection;

/// <summary>
/// Draws d clients in proportion to their samples, and selects the m with the largest local loss. Ties go to the first name.
/// </summary>
/// <remarks>
/// For the paper's π_pow-d, ask the d clients for their current loss between <see cref="DrawCandidates"/> and <see cref="Choose"/>.
/// <see cref="Select"/> uses the last known losses (π_rpow-d), and takes clients of unknown loss first.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2010.01243">Cho, Wang and Joshi 2022, section 3.1</seealso>
internal sealed class PowerOfChoiceSelector : ISelector
{
    private readonly int _drawn;
    private readonly int _count;
    private readonly ulong _seed;

    /// <param name="drawn">d, at least m.</param>
    /// <param name="count">m, at least 1.</param>
    /// <param name="seed">The job's seed.</param>
    public PowerOfChoiceSelector(int drawn, int count, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        ArgumentOutOfRangeException.ThrowIfLessThan(drawn, count);
        _drawn = drawn;
        _count = count;
        _seed = seed;
    }

    /// <summary>Draws the d clients that are asked for their loss.</summary>
    public IReadOnlyList<Candidate> DrawCandidates(int round, IReadOnlyList<Candidate> candidates) =>
        Draw.Weighted(Draw.ByName(candidates), _drawn, candidate => candidate.Samples, Draw.Generator(_seed, round));

    /// <summary>Selects the m drawn clients with the largest loss, largest first.</summary>
    public IReadOnlyList<Candidate> Choose(IEnumerable<Candidate> drawn) =>
        [.. Draw.ByName(drawn).OrderByDescending(candidate => candidate.Loss ?? double.PositiveInfinity).Take(_count)];

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) => Choose(DrawCandidates(round, candidates));
}
