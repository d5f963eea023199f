using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Checks a job's own losses before a worker starts. A job that a program has changed has passed no reader.</summary>
internal static class WorkerLosses
{
    /// <exception cref="TopologyException">The job cannot use its loss, or this program lacks a loss that these workers need.</exception>
    public static void Require(JobSetup setup, IEnumerable<WorkerPlan> workers)
    {
        var job = setup.Plan.Job;
        if (OwnLosses.FaultOf(job) is var (_, fault))
        {
            throw new TopologyException(fault);
        }

        var here = workers.Select(static worker => worker.Role).ToHashSet();
        var known = (setup.Engines.FirstOrDefault(static engine => engine.Name == "torch") as IOwnLosses)?.LossNames ?? [];
        foreach (var role in job.Graph.Roles.Where(role => here.Contains(role.Name)))
        {
            if (OwnLosses.Of(job, role) is { } loss && !known.Contains(loss))
            {
                var hint = NearestName.Of(loss, known) is { } nearest ? $" (did you mean '{nearest}'?)" : "";
                throw new TopologyException(
                    $"role '{role.Name}' needs the loss '{loss}', which this program does not have{hint}; "
                        + $"{OwnLosses.HowToRegister(loss)}, and give that engine to the run or the agent"
                );
            }
        }
    }
}
