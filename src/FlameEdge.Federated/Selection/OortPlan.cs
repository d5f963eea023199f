namespace FlameEdge.Federated.Selection;

/// <summary>The clients from which Oort draws in a round, and how many it draws.</summary>
/// <param name="Utilities">Util(i) of every client that may be exploited.</param>
/// <param name="CutOffUtility">Clients with a larger utility can be drawn; null if no client is exploited.</param>
/// <param name="Exploited">The known clients that can be drawn, best first. They are drawn in proportion to their utility.</param>
/// <param name="ExploitCount">The number of known clients to draw.</param>
/// <param name="Unexplored">The clients without measured losses. They are drawn in proportion to their speed.</param>
/// <param name="ExploreCount">The number of unexplored clients to draw.</param>
internal sealed record OortPlan(
    IReadOnlyDictionary<Candidate, double> Utilities,
    double? CutOffUtility,
    IReadOnlyList<Candidate> Exploited,
    int ExploitCount,
    IReadOnlyList<Candidate> Unexplored,
    int ExploreCount
);
