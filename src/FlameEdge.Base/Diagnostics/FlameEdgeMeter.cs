using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>The meter <c>FlameEdge</c>. Each feature keeps its instruments in its own folder; docs/metrics.md lists them all.</summary>
/// <remarks>
/// Names of agents, jobs and datasets are tags. Devices, rounds and free text never are: they would make a new series each.
/// </remarks>
internal static class FlameEdgeMeter
{
    /// <summary>The name to listen to.</summary>
    public const string Name = "FlameEdge";

    /// <summary>Tag: the job.</summary>
    public const string Job = "flameedge.job.name";

    /// <summary>Tag: the agent. It is used without other tags, because each agent has its own series.</summary>
    public const string Agent = "flameedge.agent.name";

    /// <summary>Tag: the telemetry dataset.</summary>
    public const string Dataset = "flameedge.dataset.name";

    /// <summary>The meter itself.</summary>
    public static readonly Meter Meter = new(Name);

    /// <summary>Histogram bucket boundaries in seconds. They range from a round within one process to a round that takes a night.</summary>
    public static readonly InstrumentAdvice<double> Seconds = new()
    {
        HistogramBucketBoundaries = [0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 300, 1000, 3000, 10_000, 30_000],
    };

    private static readonly Counter<long> s_dropped = Meter.CreateCounter<long>(
        "flameedge.message.dropped",
        "{message}",
        "Messages that were received and had no effect."
    );

    /// <summary>Counts messages that have no effect.</summary>
    /// <param name="reason">A word from a small, fixed set.</param>
    public static void Drop(string reason, long count = 1) =>
        s_dropped.Add(count, new KeyValuePair<string, object?>("flameedge.message.reason", reason));
}
