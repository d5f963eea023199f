using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Computes how much privacy a job's rounds have spent, and how many rounds its budget allows. Sampling lowers the cost only if each client
/// is drawn independently with a known probability. With any other selection, every client is assumed to take part in every round, which is
/// always a safe bound.
/// </summary>
/// <remarks>
/// With noise at the server, a round without a quorum releases no model and costs nothing. With noise at the clients, every round counts,
/// because the updates were sent.
/// </remarks>
internal sealed class PrivacyBudget
{
    private readonly PrivacySpec _spec;
    private readonly RdpAccountant _accountant;

    /// <param name="spec">The job's privacy settings.</param>
    /// <param name="samplingRate">
    /// The probability with which each client independently takes part in a round; 1 for any other selection.
    /// </param>
    public PrivacyBudget(PrivacySpec spec, double samplingRate = 1)
    {
        _spec = spec;
        _accountant = new(samplingRate, spec.Noise);
        LargestReleases = spec.Epsilon is { } epsilon ? _accountant.LargestSteps(epsilon, spec.Delta) : long.MaxValue;
    }

    /// <summary>
    /// The probability with which each client is independently drawn for a round; null unless the job has Poisson selection and noise at
    /// the server.
    /// </summary>
    public static double? SamplingRateOf(JobSpec job)
    {
        return job.Privacy is { Kind: PrivacySpec.Server }
            ? job.Graph.Channels.FirstOrDefault(channel => channel.Selector.Kind == SelectorSpec.Poisson)?.Selector.Rate
            : null;
    }

    /// <summary>The number of releases that the budget allows.</summary>
    public long LargestReleases { get; }

    /// <summary>ε of that many releases, at the job's δ.</summary>
    public double EpsilonOf(long releases) => _accountant.Epsilon(releases, _spec.Delta).Epsilon;

    internal double Noise => _spec.Noise;

    /// <summary>Releases of a run so far.</summary>
    internal int ReleasesOf(RoundHistory rounds) => _spec.Kind == PrivacySpec.Client ? rounds.Count : rounds.Completed;

    /// <summary>True if another round of the run would exceed the budget.</summary>
    internal bool IsSpent(RoundHistory rounds) => ReleasesOf(rounds) >= LargestReleases;
}
