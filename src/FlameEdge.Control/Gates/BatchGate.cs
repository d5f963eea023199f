using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Refuses workers whose batches are larger than the agent's limit. The size of a full batch is unknown until its data are loaded, so only
/// the memory limit applies to it.
/// </summary>
/// <param name="largest">The maximum number of samples in a training step.</param>
internal sealed class BatchGate(int largest) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker) =>
        worker.Dataset is not null && job.TrainingOf(worker.Role).BatchSize is { } batch && batch > largest
            ? new($"batch: needs {batch}, at most {largest} here", IsForGood: true)
            : null;
}
