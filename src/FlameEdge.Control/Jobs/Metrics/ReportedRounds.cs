using FlameEdge.Control.Jobs.Life;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Metrics;

/// <summary>Records the rounds that a job's top aggregator reports, so that agents need no exporter.</summary>
internal sealed class ReportedRounds(string job)
{
    // A round is reported again with its score, and the broker repeats the last one after a reconnect.
    private const int Remembered = 16;
    private const string Other = "other";

    // Only these verdicts get a metric series of their own.
    private static readonly string[] s_verdicts = ["late", "left", "absent", "refused", "unheard", "not-selected", "surplus"];
    private readonly Queue<(int Round, double Seconds)> _recorded = new();

    public void Take(string agent, TopAggregatorReport report)
    {
        // An agent in this process records its rounds itself.
        if (
            report is not { Outcome: { } outcome, Round: { } round, Seconds: >= 0 and < double.MaxValue and var seconds }
            || LiveMetrics.IsHere(agent)
        )
        {
            return;
        }

        if (!_recorded.Contains((round, seconds)))
        {
            _recorded.Enqueue((round, seconds));
            OutcomeMetrics.AddRound(job, seconds, outcome == "completed", CountsOf(report));
        }

        if (_recorded.Count > Remembered)
        {
            _recorded.Dequeue();
        }

        OutcomeMetrics.Score(job, report.Accuracy, report.Loss);
    }

    // The report lists at most 20 workers that were not counted.
    private static IEnumerable<KeyValuePair<string, int>> CountsOf(TopAggregatorReport report)
    {
        var listed = (report.NotCounted ?? []).Select(static worker => worker.Verdict).OfType<string>().Where(s_verdicts.Contains).ToList();
        var counted = Math.Max(0, report.Counted);
        var others = Math.Max(counted, report.Workers) - counted - listed.Count;
        return listed
            .CountBy(static verdict => verdict, StringComparer.Ordinal)
            .Append(new("counted", counted))
            .Append(new(Other, others))
            .Where(static count => count.Value > 0);
    }
}
