namespace FlameEdge.Federated.Selection;

/// <summary>Chooses the workers that take part in a round.</summary>
/// <remarks>
/// The choice depends on the seed, the round and the candidates' data, but never on their order. A repeated round chooses the same clients.
/// Not thread-safe.
/// </remarks>
public interface ISelector
{
    /// <summary>Returns the chosen candidates in the order of their choice; empty if none should be chosen now.</summary>
    /// <param name="round">The round's number, from 1.</param>
    /// <param name="candidates">The online workers, each listed once.</param>
    IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates);
}
