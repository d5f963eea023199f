using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>The metrics of rounds. The top aggregator records them. A controller records them for agents in other processes.</summary>
internal static class OutcomeMetrics
{
    private static readonly Histogram<double> s_duration = FlameEdgeMeter.Meter.CreateHistogram(
        "flameedge.round.duration",
        "s",
        "Duration of rounds.",
        tags: null,
        FlameEdgeMeter.Seconds
    );

    private static readonly Gauge<double> s_accuracy = FlameEdgeMeter.Meter.CreateGauge<double>(
        "flameedge.round.accuracy",
        "1",
        "Accuracy of the newest model, from 0 to 1."
    );

    private static readonly Gauge<double> s_loss = FlameEdgeMeter.Meter.CreateGauge<double>(
        "flameedge.job.loss",
        "{loss}",
        "Loss of the newest model on the rows that score it."
    );

    private static readonly Gauge<double> s_releasedLoss = FlameEdgeMeter.Meter.CreateGauge<double>(
        "flameedge.round.loss",
        "1",
        "The same as flameedge.job.loss."
    );

    private static readonly Counter<long> s_updates = FlameEdgeMeter.Meter.CreateCounter<long>(
        "flameedge.updates",
        "{update}",
        "The workers' updates, by outcome."
    );

    /// <summary>Records the end of a round.</summary>
    /// <param name="isCompleted">False if the round had no quorum.</param>
    /// <param name="verdicts">Number of updates by verdict; read only while a program listens.</param>
    public static void AddRound(string job, double seconds, bool isCompleted, IEnumerable<KeyValuePair<string, int>> verdicts)
    {
        s_duration.Record(seconds, TagOf(job), new("flameedge.round.outcome", isCompleted ? "completed" : "no-quorum"));
        foreach (var (verdict, count) in s_updates.Enabled ? verdicts : [])
        {
            s_updates.Add(count, TagOf(job), new("flameedge.update.verdict", verdict));
        }
    }

    /// <summary>Records the score of a job's newest model.</summary>
    public static void Score(string job, double? accuracy, double? loss)
    {
        if (accuracy is >= 0 and <= 1)
        {
            s_accuracy.Record(accuracy.Value, TagOf(job));
        }

        if (loss is { } value && double.IsFinite(value))
        {
            s_loss.Record(value, TagOf(job));
            s_releasedLoss.Record(value, TagOf(job));
        }
    }

    private static KeyValuePair<string, object?> TagOf(string job) => new(FlameEdgeMeter.Job, job);
}
