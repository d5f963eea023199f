using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that this program has the custom kinds that its roles need.</summary>
internal static class KindChecks
{
    /// <summary>Reports each custom kind that a role needs and this program lacks.</summary>
    /// <param name="rolesHere">The roles whose workers run here; null for all.</param>
    /// <param name="problems">Receives a problem for each missing kind.</param>
    public static void Check(JobSpec job, IReadOnlySet<RoleName>? rolesHere, SpecProblems problems)
    {
        foreach (var role in job.Graph.Roles.Where(role => rolesHere?.Contains(role.Name) != false))
        {
            foreach (
                var kind in job.OwnKindsOf(role)
                    .Where(static kind => kind is { Create: null, Family: not (BuiltInKinds.Trainer or BuiltInKinds.Loss) })
            )
            {
                problems.Add(
                    kind.Settings.Position,
                    $"role '{role.Name}' needs the {kind.Title}, which this program does not have; run its workers with the program that adds it"
                );
            }
        }
    }
}
