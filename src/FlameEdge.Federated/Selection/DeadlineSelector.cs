namespace FlameEdge.Federated.Selection;

/// <summary>
/// Selects a number of clients that are expected to answer before the deadline. If there are too few, it adds the fastest of the others.
/// </summary>
/// <remarks>A client of unknown duration counts as fast enough. Otherwise it would never be measured.</remarks>
/// <seealso href="https://arxiv.org/abs/1804.08333">Nishio and Yonetani 2019, FedCS: the client selection step, for clients that send in
/// parallel</seealso>
internal sealed class DeadlineSelector : ISelector
{
    private readonly int _count;
    private readonly TimeSpan _deadline;
    private readonly ulong _seed;

    /// <param name="count">The number of clients to select; at least 1.</param>
    /// <param name="deadline">The round's deadline; above zero.</param>
    /// <param name="seed">The job's seed.</param>
    public DeadlineSelector(int count, TimeSpan deadline, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(deadline, TimeSpan.Zero);
        _count = count;
        _deadline = deadline;
        _seed = seed;
    }

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        var sides = Draw.ByName(candidates).ToLookup(candidate => candidate.Duration is null || candidate.Duration <= _deadline);
        var chosen = Draw.Uniform([.. sides[true]], _count, Draw.Generator(_seed, round));
        return [.. chosen, .. sides[false].OrderBy(candidate => candidate.Duration).Take(_count - chosen.Count)];
    }
}
