using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The workers of a job that run in this process.</summary>
internal static class ChosenWorkers
{
    private const int ComparedNames = 1000;

    /// <summary>The roles of these workers; null for all roles. The programs of other roles may exist only in another process.</summary>
    public static IReadOnlySet<RoleName>? RolesOf(IReadOnlyList<string> workers) =>
        workers.Count == 0
            ? null
            : workers.Select(static worker => new RoleName(worker[..Math.Max(0, worker.LastIndexOf('_'))])).ToHashSet();

    /// <summary>An error text for the first name that the job does not have; null if it has all of them.</summary>
    public static string? Fault(IReadOnlyList<string> workers, JobPlan plan)
    {
        if (workers.FirstOrDefault(worker => plan.Find(new(worker)) is null) is not { } unknown)
        {
            return null;
        }

        var names = plan.Workers.Select(worker => worker.Id.Value);
        var nearest = NearestName.Of(unknown, names.Take(ComparedNames)) is { } name ? $" (did you mean '{name}'?)" : string.Empty;
        return $"{unknown}: the job has no such worker; it has {ShortList.Of(names, most: 8)}{nearest}";
    }

    /// <summary>Rejects a job whose data are only on the agents of a fleet.</summary>
    /// <exception cref="TopologyException">The job has a dataset on board, or one that needs a label of its agent.</exception>
    public static void RequireData(JobPlan plan)
    {
        if (plan.Job.Datasets.Values.FirstOrDefault(static dataset => dataset.OnBoard is not null) is { } dataset)
        {
            throw new TopologyException(
                $"dataset '{dataset.Id}' refers to data that agents have on board ({dataset.OnBoard}), and run has no agents: "
                    + "submit the job to a controller with `flame-edge job submit`, or name the data's files"
            );
        }

        if (plan.Job.Datasets.Values.FirstOrDefault(static dataset => dataset.OpenLabel is not null) is { } open)
        {
            throw new TopologyException(
                $"groupBy label '{open.OpenLabel}': dataset '{open.Id}' has no such tag, and run has no agents that could give it one: "
                    + "add it under the dataset's 'labels'"
            );
        }
    }
}
