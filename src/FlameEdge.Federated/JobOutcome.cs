using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Stopping;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>How a run has ended, and why.</summary>
/// <param name="Reason">Why the run has failed or ended early; null if it has simply run all its rounds.</param>
/// <param name="Doubts">The warnings about a completed run.</param>
/// <param name="HasDiverged">True if the run has failed because learning diverged.</param>
internal sealed record JobOutcome(bool HasFailed, string? Reason, IReadOnlyList<string> Doubts, bool HasDiverged = false)
{
    /// <summary>The state that the workers receive.</summary>
    public string State => HasFailed ? "failed" : "completed";

    /// <summary>The error message of a failed run. The reason of a divergence has its own remedy.</summary>
    public string Error =>
        HasDiverged
            ? $"{Reason}"
            : $"{Reason}. Look at the verdicts, then lower rounds.quorum, raise rounds.deadline or repair the workers, "
                + "and go on with --resume.";

    /// <summary>Judges a run after its last score. It changes nothing.</summary>
    /// <param name="all">The records of all rounds.</param>
    /// <param name="shortage">Gives what the failed rounds lacked.</param>
    public static JobOutcome Of(
        RoleContext context,
        RunProgress run,
        EarlyStop stop,
        RoundEvaluator evaluator,
        IReadOnlyList<RoundResult> all,
        Func<string> shortage
    )
    {
        var last = run.Rounds.Count == 0 ? null : run.Rounds[^1];
        var divergence = last is null ? null : Divergence.Of(context, last, evaluator.Rows);
        if (run.HasFailed || (last is not null && Divergence.FailureOf(context, last, evaluator.Rows) is not null))
        {
            return new(HasFailed: true, divergence ?? WhyFailed(run, shortage()), [], HasDiverged: divergence is not null);
        }

        var reason =
            run.HasPrivacyBudget && run.HasRoundsLeft
                ? $"the privacy budget allows no further round: ε is {run.Epsilon():0.###} "
                    + $"of {context.Job.Privacy?.Epsilon:0.###} after {run.Rounds.Count} of {context.Job.Rounds.Count}"
                : stop.Reason;
        IReadOnlyList<string> doubts = divergence is not null
            ? [divergence]
            : [.. UncountedWorkers.Doubts(context, all), .. RoundCosts.Doubts(all), .. ModelDoubts.Of(context, last, evaluator.Start)];
        return new(HasFailed: false, reason, doubts);
    }

    private static string WhyFailed(RunProgress run, string shortage) =>
        run.LacksRound ? $"the model needs the sums of each round, but round {run.Rounds.Count} ended {shortage}"
        : run.IsGivenUp ? $"{run.Failures} rounds in a row ended {shortage}"
        : $"no round had a quorum: the last of {run.Rounds.Count} ended {shortage}";
}
