namespace FlameEdge.Federated.Selection;

/// <summary>
/// Oort's guided selection. It prefers fast clients whose samples have large losses, and always tries some new clients. In each round, the
/// pacer adjusts T. Utilities are clipped, increased by the uncertainty √(0.1 ln R / L), and multiplied by the penalty (T/t)^α. The ((1 −
/// ε) K)-th highest utility sets the cut-off for the draw.
/// </summary>
/// <remarks>
/// The cut-off comes from the highest utilities, as in the paper's text. The paper's listing sorts in ascending order, which would admit
/// nearly all clients.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2010.06081">Lai et al. 2021, section 4 and algorithm 1</seealso>
internal sealed class OortSelector : ISelector
{
    private readonly OortSettings _settings;
    private readonly ulong _seed;
    private readonly List<double> _achieved = [];

    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    public OortSelector(OortSettings settings, ulong seed)
    {
        OortSettings.Require(settings);
        _settings = settings;
        _seed = seed;
        PreferredDuration = settings.PreferredDuration;
    }

    /// <summary>The preferred round duration T, as last adjusted by the pacer.</summary>
    public TimeSpan PreferredDuration { get; private set; }

    /// <summary>The utility achieved in each past round. A checkpoint stores it with <see cref="PreferredDuration"/>.</summary>
    public IReadOnlyList<double> Achieved => _achieved;

    /// <summary>Restores the pacer from a checkpoint.</summary>
    public void Restore(TimeSpan preferredDuration, IEnumerable<double> achieved)
    {
        PreferredDuration = preferredDuration;
        _achieved.Clear();
        _achieved.AddRange(achieved);
    }

    /// <summary>U(i) = |B| √(mean of squared losses).</summary>
    public static double StatisticalUtility(long samples, double meanSquareLoss) => samples * Math.Sqrt(meanSquareLoss);

    /// <summary>The exploration share ε in a round. Rounds are counted from 1.</summary>
    public double ExplorationOf(int round) =>
        Math.Max(_settings.LeastExploration, _settings.Exploration * Math.Pow(_settings.ExplorationDecay, round - 1));

    /// <summary>
    /// Ends a round with the sum of the counted clients' statistical utilities. If utility is falling, the pacer raises T for the next
    /// round.
    /// </summary>
    public void Complete(double utility)
    {
        _achieved.Add(utility);
        var window = _settings.PacerWindow;
        if (_achieved.Count >= 2 * window && _achieved[^(2 * window)..^window].Sum() > _achieved[^window..].Sum())
        {
            PreferredDuration += _settings.PacerStep;
        }
    }

    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        var plan = Plan(round, candidates);
        var random = Draw.Generator(_seed, round);
        var exploited = Draw.Weighted(plan.Exploited, plan.ExploitCount, candidate => plan.Utilities[candidate], random);
        return [.. exploited, .. Draw.Weighted(plan.Unexplored, plan.ExploreCount, Speed, random)];
    }

    /// <summary>Computes a round's utilities, cut-off and counts, without drawing.</summary>
    public OortPlan Plan(int round, IReadOnlyList<Candidate> candidates)
    {
        var sides = Draw.ByName(candidates).ToLookup(candidate => candidate is { MeanSquareLoss: not null, LastRound: not null });
        var unexplored = sides[false].ToList();
        var utilities = Utilities(round, [.. sides[true].Where(candidate => !(candidate.TimesSelected > _settings.ExploitLimit))]);

        // The slack keeps (1 − 0.9) · 10 from being 0.999….
        var share = (int)Math.Floor(((1 - ExplorationOf(round)) * _settings.Count) + 1e-9);
        var exploit = _settings.FillsUp ? Math.Min(utilities.Count, Math.Max(share, _settings.Count - unexplored.Count)) : share;
        var explore = Math.Min(_settings.Count - exploit, unexplored.Count);
        var ranked = utilities.OrderByDescending(pair => pair.Value).ToList();
        if (exploit == 0 || ranked.Count == 0)
        {
            return new OortPlan(utilities, null, [], 0, unexplored, explore);
        }

        var cutOff = _settings.CutOff * ranked[Math.Min(exploit, ranked.Count) - 1].Value;

        // If all utilities are zero, none is above the cut-off. Equal utilities therefore count too, so that some client trains.
        var above = ranked
            .Where(pair => pair.Value > cutOff || pair.Value >= ranked[Math.Min(exploit, ranked.Count) - 1].Value)
            .Select(pair => pair.Key)
            .ToList();
        return new OortPlan(utilities, cutOff, above, exploit, unexplored, explore);
    }

    private Dictionary<Candidate, double> Utilities(int round, List<Candidate> explored)
    {
        // An explored client always has a mean square loss.
        double[] utilities = [.. explored.Select(candidate => StatisticalUtility(candidate.Samples, candidate.MeanSquareLoss!.Value))];
        var clip = double.PositiveInfinity;
        if (_settings.ClipQuantile is { } quantile && utilities.Length > 0)
        {
            clip = utilities.Order().ElementAt(Math.Min((int)(quantile * utilities.Length), utilities.Length - 1));
        }

        return explored
            .Zip(utilities)
            .ToDictionary(
                pair => pair.First,
                pair =>
                {
                    // An explored client always has a last round.
                    var uncertainty = Math.Sqrt(0.1 * Math.Log(Math.Max(1, round)) / Math.Max(1, pair.First.LastRound!.Value));
                    return (Math.Min(pair.Second, clip) + uncertainty) * Penalty(pair.First.Duration);
                }
            );
    }

    private double Penalty(TimeSpan? duration) =>
        duration is { } own && own > PreferredDuration ? Math.Pow(PreferredDuration / own, _settings.StragglerPenalty) : 1;

    // The lower limit keeps the speed finite. A client of unknown speed is assumed to take the preferred duration.
    private double Speed(Candidate candidate) => 1 / Math.Max((candidate.Duration ?? PreferredDuration).TotalSeconds, 1e-3);
}
