using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>Limits the number of workers that run at once. The others wait.</summary>
/// <param name="limit">Workers at once; at least 1.</param>
/// <param name="sources">Lists the running workers.</param>
internal sealed class WorkerCountGate(int limit, GateSources sources) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var running = sources.Running();
        return running.Count >= limit && !running.Contains((job.Name, worker.Id))
            ? new($"workers: {running.Count} run, at most {limit} here", IsForGood: false)
            : null;
    }
}
