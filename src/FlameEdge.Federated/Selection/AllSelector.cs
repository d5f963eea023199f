namespace FlameEdge.Federated.Selection;

/// <summary>Selects all candidates, sorted by name.</summary>
internal sealed class AllSelector : ISelector
{
    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) => Draw.ByName(candidates);
}
