using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Refuses a worker whose engine needs more threads than the agent allows for learning. <see cref="Models.ComputeGate"/> keeps the total of
/// the accepted workers within that limit.
/// </summary>
/// <param name="threads">The number of threads for learning; at least 1.</param>
internal sealed class ThreadGate(int threads) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var engine = worker.Dataset is null ? 1 : job.TrainingOf(worker.Role).Threads;
        var needed = Math.Max(engine, RoleOf(job, worker).Needs.Threads ?? 0);
        return needed > threads ? new($"threads: needs {needed}, at most {threads} here", IsForGood: true) : null;
    }

    internal static RoleSpec RoleOf(JobSpec job, WorkerPlan worker) => job.Graph.Roles.First(role => role.Name == worker.Role);
}
