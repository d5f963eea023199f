using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that a repeating job has exactly one aggregator that keeps the model, and no privacy budget.</summary>
internal static class RepeatChecks
{
    public static void Check(GraphIndex graph, JobSpec job)
    {
        if (job.Fleet.Repeat is null)
        {
            return;
        }

        var at = ((graph.Job.Root as SpecMapping)?["fleet"] as SpecMapping)?["repeat"] ?? graph.Job.Root;
        if (job.Privacy is not null)
        {
            graph.Problems.Add(
                at,
                "fleet: repeat cannot be combined with privacy, because the budget would start anew with each run; remove one of them"
            );
        }

        var servers = job
            .Graph.Roles.Where(role => Has(job, role, FunctionTags.Distribute) && !Has(job, role, FunctionTags.Fetch))
            .Sum(Expansion.CountOf);
        if (servers != 1)
        {
            graph.Problems.Add(
                at,
                "fleet: repeat needs one aggregator that keeps the model, "
                    + $"and this job has {(servers == 0 ? "none" : $"{servers}")}; remove repeat, or change the topology"
            );
        }
    }

    private static bool Has(JobSpec job, RoleSpec role, string tag) => job.Graph.Channels.Any(channel => channel.Has(role.Name, tag));
}
