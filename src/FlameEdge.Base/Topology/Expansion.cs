using FlameEdge.Diagnostics;

namespace FlameEdge.Topology;

/// <summary>Makes the list of workers from a job.</summary>
/// <remarks>
/// The order is the same as in Flame. Roles are sorted by name. A data consumer's workers are sorted by dataset group, then by their order
/// in the group. Other workers are sorted by replica, then by association.
/// </remarks>
internal static class Expansion
{
    /// <summary>All workers of <paramref name="job"/>.</summary>
    /// <exception cref="TopologyException">
    /// A dataset group has no association, or names a dataset that the job lacks. Jobs made by a reader are already checked.
    /// </exception>
    public static JobPlan Expand(JobSpec job)
    {
        var workers = new List<WorkerPlan>(job.Graph.Roles.Sum(CountOf));
        foreach (var role in job.Graph.Roles.OrderBy(role => role.Name.Value, StringComparer.Ordinal))
        {
            if (role.IsDataConsumer)
            {
                AddConsumers(workers, job, role);
            }
            else
            {
                AddReplicas(workers, role);
            }
        }

        return new(job, workers);
    }

    /// <summary>How many workers a role has.</summary>
    public static int CountOf(RoleSpec role) =>
        role.IsDataConsumer
            ? role.DatasetGroups.Values.Sum(datasets => datasets.Count)
            : Math.Max(1, role.Replica) * role.GroupAssociation.Count;

    private static void AddConsumers(List<WorkerPlan> workers, JobSpec job, RoleSpec role)
    {
        var associations = ByLabel(role);
        var index = 0;
        foreach (var (label, datasets) in role.DatasetGroups.OrderBy(group => group.Key.Value, StringComparer.Ordinal))
        {
            if (!associations.TryGetValue(label, out var groups))
            {
                throw new TopologyException(
                    $"role '{role.Name}': no groupAssociation knows the dataset group '{label}'; add one that names it"
                );
            }

            foreach (var dataset in datasets)
            {
                if (!job.Datasets.TryGetValue(dataset, out var spec))
                {
                    throw new TopologyException(
                        $"role '{role.Name}': unknown dataset '{dataset}' in group '{label}'; declare it under datasets"
                    );
                }

                workers.Add(
                    new()
                    {
                        Id = WorkerId.Of(role.Name, index++),
                        Role = role.Name,
                        Dataset = dataset,
                        Agent = spec.Agent,
                        Groups = groups,
                    }
                );
            }
        }
    }

    private static void AddReplicas(List<WorkerPlan> workers, RoleSpec role)
    {
        var index = 0;
        for (var replica = 0; replica < Math.Max(1, role.Replica); replica++)
        {
            foreach (var groups in role.GroupAssociation)
            {
                workers.Add(
                    new()
                    {
                        Id = WorkerId.Of(role.Name, index++),
                        Role = role.Name,
                        Groups = groups,
                    }
                );
            }
        }
    }

    /// <summary>
    /// Maps each label to the first association that names it on any channel. A search for each dataset group would take quadratic time.
    /// </summary>
    private static Dictionary<GroupName, IReadOnlyDictionary<ChannelName, GroupName>> ByLabel(RoleSpec role)
    {
        var byLabel = new Dictionary<GroupName, IReadOnlyDictionary<ChannelName, GroupName>>();
        foreach (var association in role.GroupAssociation)
        {
            foreach (var label in association.Values)
            {
                byLabel.TryAdd(label, association);
            }
        }

        return byLabel;
    }
}
