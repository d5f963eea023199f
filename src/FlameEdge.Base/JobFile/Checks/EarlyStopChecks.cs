using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that a job with <c>rounds.earlyStop</c> has an aggregator, which decides when to stop.</summary>
internal static class EarlyStopChecks
{
    public static void Check(GraphIndex graph)
    {
        if (graph.Job.Rounds.EarlyStop > 0 && !graph.Channels.Any(static channel => channel.RolesWith(FunctionTags.Distribute).Any()))
        {
            graph.Problems.Add(
                (graph.Job.Root as SpecMapping)?["rounds"] ?? graph.Job.Root,
                "rounds: earlyStop needs an aggregator, and this job has none; remove the key"
            );
        }
    }
}
