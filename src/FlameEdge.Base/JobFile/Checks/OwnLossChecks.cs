using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects a job whose own loss cannot be used, at the key that names the loss.</summary>
internal static class OwnLossChecks
{
    public static void Check(GraphIndex graph, JobSpec job)
    {
        if (OwnLosses.FaultOf(job) is not var (role, fault))
        {
            return;
        }

        var root = graph.Job.Root;
        var at = role.Settings.ContainsKey("loss")
            ? graph.Role(role.Name.Value)?.Name.Node
            : ((root as SpecMapping)?["training"] as SpecMapping)?["loss"];
        graph.Problems.Add(at ?? root, fault);
    }
}
