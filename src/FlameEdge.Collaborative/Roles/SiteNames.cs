using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Names a job's sites in texts for people.</summary>
internal static class SiteNames
{
    /// <summary>
    /// Returns the name of a live site's agent, with the dataset if the agent has several sites. In other jobs, returns the worker's name.
    /// </summary>
    public static string AgentOf(RoleContext context, string worker)
    {
        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        if (!context.Job.Canoe.IsLive || plan.Find(new WorkerId(worker)) is not { Agent: { } agent } site)
        {
            return worker;
        }

        var isShared = plan.Workers.Any(other => other.Agent == agent && other.Role == site.Role && other.Id != site.Id);
        return isShared && site.Dataset is { } dataset ? $"{agent}/{dataset}" : agent.Value;
    }
}
