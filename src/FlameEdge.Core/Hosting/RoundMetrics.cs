using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Records the rounds of a job as metrics, once they are on disk.</summary>
internal sealed class RoundMetrics(JobId job) : IJobObserver
{
    /// <inheritdoc/>
    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        var verdicts = round.Verdicts.CountBy(static one => NameOf(one.Verdict), StringComparer.Ordinal);
        OutcomeMetrics.AddRound(job.Value, round.Seconds, round.Outcome == RoundOutcome.Completed, verdicts);
        RoundScored(worker, round);
    }

    /// <inheritdoc/>
    public void RoundScored(WorkerId worker, RoundResult round) => OutcomeMetrics.Score(job.Value, round.Accuracy, round.Loss);

    /// <inheritdoc/>
    public void Say(WorkerId worker, string line)
    {
        // Log lines have no metric.
    }

    /// <inheritdoc/>
    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // The verdicts are recorded when the round ends.
    }

    /// <inheritdoc/>
    public void JobEnded(WorkerId worker, JobEnd end)
    {
        // The job's last round is already recorded.
    }

    private static string NameOf(Verdict verdict) =>
        verdict switch
        {
            Verdict.Counted => "counted",
            Verdict.Late => "late",
            Verdict.Left => "left",
            Verdict.Absent => "absent",
            Verdict.Refused => "refused",
            Verdict.Unheard => "unheard",
            Verdict.NotSelected => "not-selected",
            _ => "surplus",
        };
}
