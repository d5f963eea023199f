using System.Globalization;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>
/// Decides whether a worker may run now. It is asked before the worker starts, every second while it runs, and when its lease ends.
/// </summary>
/// <param name="lease">Returns how long the worker may run without the broker, by the current task; null for no limit.</param>
internal sealed class WorkJudge(AgentCore core, WorkerId worker, Func<TimeSpan?> lease)
{
    // The stop begins this long before the lease ends, because stopping takes time and clocks differ slightly.
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(1);
    private long _readsAtLoss = -1;

    /// <summary>The time until the worker must stop unless the broker sends a message; zero if it is over, null without a lease.</summary>
    public TimeSpan? Left =>
        lease() is { } whole
            ? StopAfter(whole) - core.Setup.Contact.Silence is var left && left > TimeSpan.Zero
                ? left
                : TimeSpan.Zero
            : null;

    /// <summary>
    /// How long a leased worker may run without a message from the broker: one second less than the lease, or half of a short lease.
    /// </summary>
    public static TimeSpan StopAfter(TimeSpan lease) => lease > 2 * s_margin ? lease - s_margin : lease / 2;

    /// <summary>Returns the phase in which the worker waits, and why; null if it may run.</summary>
    public WorkHeld? Judge(WorkOrder order)
    {
        if (order.Desired == DesiredWork.Pause)
        {
            return new(WorkPhase.Paused, null);
        }

        // A live site runs on, because its monitor uses its model. It meets only sites of its own release.
        if (order is { Mismatch: { } mismatch, Plan: not { Job.Canoe.IsLive: true } })
        {
            return new(WorkPhase.Waiting, mismatch);
        }

        if (order.Plan is not { } plan || order.Data is not { } data)
        {
            return new(order.IsRefused ? WorkPhase.Refused : WorkPhase.Starting, order.Trouble);
        }

        if (plan.Find(worker) is not { } own || own.RunsOn != core.Agent)
        {
            // The task and the newest document arrive separately.
            return new(WorkPhase.Starting, "the job's document does not place it here");
        }

        return Refusal(plan, own, data) ?? Silence() ?? Obstacle() ?? Gate(plan.Job, own);
    }

    private WorkHeld? Refusal(JobPlan plan, WorkerPlan own, DataAccess data)
    {
        var role = plan.Job.Graph.Roles.First(role => role.Name == own.Role);
        if (Fitness.Shortfalls(plan.Job, role, core.Facts.Birth) is { Count: > 0 } shortfalls)
        {
            return new(WorkPhase.Refused, string.Join("; ", shortfalls));
        }

        try
        {
            foreach (var file in new[] { plan.Job.Model?.Path, plan.Job.Canoe.Stream, plan.Job.Canoe.StreamData }.OfType<string>())
            {
                data.Resolve(file);
            }

            if (
                plan.Job.Model?.Path is { } model
                && new FileInfo(data.Resolve(model)) is { Exists: true, Length: var bytes }
                && Fitness.ShortfallOfFile(bytes, core.Facts.Birth) is { } shortfall
            )
            {
                return new(WorkPhase.Refused, shortfall);
            }

            foreach (var dataset in DatasetsOf(plan, own))
            {
                if (data.IsAbsent(dataset))
                {
                    return new(WorkPhase.Waiting, $"waiting for data: dataset '{dataset.Id}' is not on this gateway");
                }

                data.Resolve(dataset);
            }
        }
        catch (TopologyException exception)
        {
            return new(WorkPhase.Refused, exception.Message);
        }

        return null;
    }

    private static IEnumerable<DatasetSpec> DatasetsOf(JobPlan plan, WorkerPlan own)
    {
        DatasetId?[] named = [own.Dataset, plan.IsTop(own) ? plan.Job.Evaluation : null];
        return named.OfType<DatasetId>().Select(id => plan.Job.Datasets.GetValueOrDefault(id)).OfType<DatasetSpec>();
    }

    // After its lease, a movable worker may have been given to another agent.
    private WorkHeld? Silence()
    {
        if (Left == TimeSpan.Zero)
        {
            _readsAtLoss = core.TaskReads;
            core.MustReadTask = true;
            return new(
                WorkPhase.Waiting,
                string.Create(CultureInfo.InvariantCulture, $"no message from the broker for its lease of {lease()?.TotalSeconds:0.#} s")
            );
        }

        return core.TaskReads == _readsAtLoss ? new(WorkPhase.Waiting, RepeatRequest.TaskReason) : null;
    }

    private WorkHeld? Obstacle() => core.Setup.Contact.Obstacle is { } obstacle ? new(WorkPhase.Waiting, obstacle) : null;

    private WorkHeld? Gate(JobSpec job, WorkerPlan own)
    {
        foreach (var gate in core.Setup.Gates())
        {
            if (gate.Judge(job, own) is { } hold)
            {
                return new(hold.IsForGood ? WorkPhase.Refused : WorkPhase.Waiting, hold.Reason) { Storage = hold.Storage };
            }
        }

        return null;
    }
}

/// <summary>The reason why a worker may not run.</summary>
/// <param name="Phase">The phase in which it waits.</param>
/// <param name="Reason">An explanation for people; null if the phase is enough.</param>
internal sealed record WorkHeld(WorkPhase Phase, string? Reason)
{
    /// <inheritdoc cref="WorkHold.Storage"/>
    public StorageLack? Storage { get; init; }

    /// <summary>True if the worker waits for memory.</summary>
    public bool IsOfMemory => Phase == WorkPhase.Waiting && Reason?.StartsWith(MemoryGate.ReasonStart, StringComparison.Ordinal) == true;
}
