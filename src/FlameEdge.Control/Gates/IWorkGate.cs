using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// A check on an agent that may hold work back, such as a limit, training window, temperature or budget. It runs before a worker starts,
/// and every few seconds while the worker runs.
/// </summary>
internal interface IWorkGate
{
    /// <summary>Returns the reason why the worker may not run now, or null if it may.</summary>
    WorkHold? Judge(JobSpec job, WorkerPlan worker);
}

/// <summary>Why a worker may not run.</summary>
/// <param name="Reason">A text for people, with the limit and the figure.</param>
/// <param name="IsForGood">True if waiting does not help; false if the hold is temporary.</param>
internal sealed record WorkHold(string Reason, bool IsForGood)
{
    /// <summary>The room that the worker lacks; null if it waits for something else.</summary>
    internal StorageLack? Storage { get; init; }
}
