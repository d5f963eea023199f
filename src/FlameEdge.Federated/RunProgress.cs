using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Privacy;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>How far a top aggregator's run has come: its rounds, its failures and its privacy budget.</summary>
internal sealed class RunProgress(RoleContext context)
{
    private readonly PrivacyBudget? _budget = context.Job.Privacy is { } privacy
        ? new(privacy, PrivacyBudget.SamplingRateOf(context.Job) ?? 1)
        : null;

    /// <summary>The identifier of the run; empty until it has begun or is resumed.</summary>
    public string Id { get; private set; } = string.Empty;

    public RoundHistory Rounds { get; } = new(new Checkpoints(context.State, context.Worker.Id));

    /// <summary>Rounds in a row without a quorum.</summary>
    public int Failures { get; private set; }

    /// <summary>True if no further round is allowed. An early stop may end the run before that.</summary>
    public bool IsOver => !HasRoundsLeft || IsGivenUp || LacksRound || _budget?.IsSpent(Rounds) == true;

    /// <summary>True if the run has no result. A run whose model never changed has failed, however few rounds it has.</summary>
    public bool HasFailed => IsGivenUp || Rounds.HasOnlyFailedRounds || LacksRound;

    public bool HasRoundsLeft => Rounds.Count < context.Job.Rounds.Count;

    public bool IsGivenUp => Failures >= context.Job.Rounds.MaxFailures;

    /// <summary>True if the learning method needs every round, and one had no quorum.</summary>
    public bool LacksRound => context.Job.Method.NeedsEveryRound && Rounds.Completed < Rounds.Count;

    public bool HasPrivacyBudget => _budget is not null;

    /// <exception cref="TopologyException">The first round alone would exceed the privacy budget.</exception>
    public void ThrowIfNoRoundFits()
    {
        if (_budget?.LargestReleases == 0)
        {
            throw new TopologyException(
                $"privacy: no round fits into epsilon {context.Job.Privacy?.Epsilon}, "
                    + $"because the first round spends {_budget.EpsilonOf(1):0.###}; raise noise or epsilon"
            );
        }
    }

    /// <summary>False if a new run must replace a stored one with these rounds.</summary>
    /// <remarks>
    /// A job that used up its rounds without any quorum starts again, because there is no model to lose. This excludes jobs with privacy,
    /// whose spent budget stays spent.
    /// </remarks>
    public bool CanResume(List<RoundResult> stored) =>
        context.Job.Method.NeedsEveryRound
            ? !stored.Exists(HadNoQuorum)
            : HasPrivacyBudget || stored.Count == 0 || stored.Count < context.Job.Rounds.Count || !stored.TrueForAll(HadNoQuorum);

    public void Begin() => Id = Guid.NewGuid().ToString("n");

    public void Resume(StoredRun stored)
    {
        Id = stored.Checkpoint.Run;
        Failures = stored.Checkpoint.Failures;
        stored.Rounds.ForEach(Rounds.Add);
        if (IsGivenUp && HasRoundsLeft)
        {
            // A user who resumes a failed job has probably repaired something, so the job gets as many attempts as a new one.
            Failures = 0;
        }
    }

    /// <summary>Counts the round in progress for <see cref="Failures"/>.</summary>
    public void CountRound(bool hasQuorum) => Failures = hasQuorum ? 0 : Failures + 1;

    /// <summary>The ε that the ended rounds have spent; null without privacy.</summary>
    public double? Epsilon() => _budget?.EpsilonOf(_budget.ReleasesOf(Rounds));

    /// <summary>The ε with the round in progress; null without privacy. Noise at the clients spends it also without a quorum.</summary>
    public double? EpsilonWithRound(bool hasQuorum) =>
        _budget?.EpsilonOf(_budget.ReleasesOf(Rounds) + (hasQuorum || context.Job.Privacy?.Kind == PrivacySpec.Client ? 1 : 0));

    private static bool HadNoQuorum(RoundResult round) => round.Outcome == RoundOutcome.NoQuorum;
}
