using System.Diagnostics;

namespace FlameEdge.Diagnostics;

/// <summary>The activity source <c>FlameEdge</c>. Each round is a trace of its own, because a job may run for weeks.</summary>
/// <remarks>Without a listener, all methods return null and no trace context is sent.</remarks>
internal static class FlameEdgeTraces
{
    /// <summary>The name to listen to.</summary>
    public const string Name = "FlameEdge";

    private static readonly ActivitySource s_source = new(Name);

    /// <summary>Begins a round. Its <see cref="Activity.Id"/> travels with the model; dispose it when the round is on disk.</summary>
    public static Activity? Round(string job, int round) => Begin("round", null, job, null, round);

    /// <summary>Begins the activity for one step of a worker in a round.</summary>
    /// <param name="name">The name of the step, such as <c>train</c>.</param>
    /// <param name="parent">The <c>traceparent</c> that came with the message; null for none.</param>
    public static Activity? Step(string name, string? parent, string job, string worker, int round) =>
        Begin(name, parent, job, worker, round);

    private static Activity? Begin(string name, string? parent, string job, string? worker, int round)
    {
        if (!s_source.HasListeners())
        {
            return null;
        }

        if (!ActivityContext.TryParse(parent, null, isRemote: true, out var context))
        {
            // Otherwise the activity would become part of the host program's own trace.
            Activity.Current = null;
        }

        // The tags are set at the start, so that a sampler can use them.
        KeyValuePair<string, object?>[] tags =
        [
            new(FlameEdgeMeter.Job, job),
            new("flameedge.round", round),
            .. worker is null ? [] : (IEnumerable<KeyValuePair<string, object?>>)[new("flameedge.worker.name", worker)],
        ];
        return s_source.StartActivity(ActivityKind.Internal, context, tags, name: name);
    }
}
