using FlameEdge.Collaborative.Boosting;

namespace FlameEdge.Collaborative.Directory;

/// <summary>
/// Calculates the trust in each helper as the mean of a Beta distribution over accepted and refused packets. Other sites' verdicts count
/// half (our design).
/// </summary>
internal sealed class TrustLedger(string owner)
{
    private const double OthersWeight = 0.5;
    private readonly Dictionary<string, (double Good, double Bad)> _counts = new(StringComparer.Ordinal);

    /// <summary>The counts [accepted, refused] for each helper.</summary>
    public Dictionary<string, double[]> Counts
    {
        get => _counts.ToDictionary(pair => pair.Key, pair => new[] { pair.Value.Good, pair.Value.Bad }, StringComparer.Ordinal);
        set
        {
            _counts.Clear();
            foreach (var (helper, seen) in value)
            {
                _counts[helper] = (seen[0], seen[1]);
            }
        }
    }

    /// <summary>
    /// Counts a verdict. Expired or untested packets, and refreshes of a missing specialist, do not count for or against their sender.
    /// </summary>
    public void Add(Verdict verdict)
    {
        if (verdict.Refusal is Refusal.Expired or Refusal.Untested or Refusal.BrokenChain)
        {
            return;
        }

        var weight = verdict.Target == owner ? 1 : OthersWeight;
        var (good, bad) = _counts.GetValueOrDefault(verdict.Helper);
        _counts[verdict.Helper] = verdict.IsAccepted ? (good + weight, bad) : (good, bad + weight);
    }

    /// <summary>Forgets a site. A later site with the same name counts as a new one.</summary>
    internal void Forget(string helper) => _counts.Remove(helper);

    /// <summary>Returns the trust in a site, in (0, 1). An unknown site has ½.</summary>
    public double Of(string helper)
    {
        var (good, bad) = _counts.GetValueOrDefault(helper);
        return (good + 1) / (good + bad + 2);
    }
}
