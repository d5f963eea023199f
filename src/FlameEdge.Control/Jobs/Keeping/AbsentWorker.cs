using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Keeping;

/// <summary>A worker whose dataset has left its job, and may return.</summary>
/// <param name="Agent">The agent that has its state; null if it had no place.</param>
/// <param name="Attempt">The number of its last placement.</param>
internal sealed record AbsentWorker(string Id, string Role, string Dataset, string? Agent, int Attempt)
{
    /// <summary>Null for a worker that has no state of its own, because it has no data or has never had a place.</summary>
    public static AbsentWorker? Of(WorkerRecord worker) =>
        worker is { Dataset: { } dataset, Attempt: > 0 } ? new(worker.Id, worker.Role.Value, dataset, worker.Agent, worker.Attempt) : null;
}
