using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Running;

/// <summary>The workers of a job that run in this process.</summary>
internal static class ChosenWorkers
{
    private const int ComparedNames = 1000;

    /// <summary>Their roles; null for all. Another's program may be on board of another process only.</summary>
    public static IReadOnlySet<RoleName>? RolesOf(IReadOnlyList<string> workers) =>
        workers.Count == 0
            ? null
            : workers.Select(static worker => new RoleName(worker[..Math.Max(0, worker.LastIndexOf('_'))])).ToHashSet();

    /// <summary>What is wrong with the first name that the job does not have; null where it has them all.</summary>
    public static string? Fault(IReadOnlyList<string> workers, JobPlan plan)
    {
        if (workers.FirstOrDefault(worker => plan.Find(new(worker)) is null) is not { } unknown)
        {
            return null;
        }

        var names = plan.Workers.Select(worker => worker.Id.Value);
        var nearest = NearestName.Of(unknown, names.Take(ComparedNames)) is { } name ? $" (did you mean '{name}'?)" : string.Empty;
        return $"{unknown}: the job has no such worker; it has {string.Join(", ", names.Take(8))}{(plan.Workers.Count > 8 ? ", …" : string.Empty)}{nearest}";
    }

    /// <summary>Refuses a job whose data are only on the devices of a fleet.</summary>
    /// <exception cref="TopologyException">It is one.</exception>
    public static void RequireData(JobPlan plan)
    {
        if (plan.Job.Datasets.Values.FirstOrDefault(static dataset => dataset.OnBoard is not null) is { } dataset)
        {
            throw new TopologyException(
                $"dataset '{dataset.Id}' stands for what agents have on board ({dataset.OnBoard}), and run has no agents: submit the job to a controller with `flame-edge job submit`, or name the data's files"
            );
        }
    }
}
