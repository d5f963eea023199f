namespace FlameEdge.Federated.Selection;

/// <summary>
/// Selects as many clients as a round's budget allows. Clients that have waited longest come first, then those with the most samples per
/// cost.
/// </summary>
/// <remarks>
/// A client that costs more than the remaining budget is skipped, and the selection continues. It has then waited longest, so it comes
/// first in the next round.
/// </remarks>
internal sealed class BudgetSelector : ISelector
{
    private readonly double _budget;

    /// <param name="budget">The maximum total cost of one round, in the unit of <see cref="Candidate.Cost"/>; above 0.</param>
    public BudgetSelector(double budget)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(budget);
        _budget = budget;
    }

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        var chosen = new List<Candidate>();
        var left = _budget;
        foreach (
            var candidate in Draw.ByName(candidates)
                .OrderBy(candidate => candidate.LastRound ?? 0)
                .ThenByDescending(candidate => candidate.Samples / candidate.Cost)
        )
        {
            if (candidate.Cost <= left)
            {
                chosen.Add(candidate);
                left -= candidate.Cost;
            }
        }

        return chosen;
    }
}
