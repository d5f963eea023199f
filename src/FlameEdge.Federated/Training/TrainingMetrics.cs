using System.Diagnostics.Metrics;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Training;

/// <summary>Records how long workers train.</summary>
internal static class TrainingMetrics
{
    private static readonly Histogram<double> s_duration = FlameEdgeMeter.Meter.CreateHistogram(
        "flameedge.training.duration",
        "s",
        "Duration of a worker's training in a round.",
        tags: null,
        FlameEdgeMeter.Seconds
    );

    /// <summary>Records the duration of one round's training, including the wait for a processor.</summary>
    public static void Record(RoleContext context, TimeSpan took) =>
        s_duration.Record(took.TotalSeconds, new KeyValuePair<string, object?>("flameedge.runtime.name", context.Engine.Name));
}
