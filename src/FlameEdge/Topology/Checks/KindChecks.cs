using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology.Checks;

/// <summary>Whether the kinds that no program has built in are there where they are needed.</summary>
internal static class KindChecks
{
    /// <param name="job">The job.</param>
    /// <param name="rolesHere">The roles whose workers run here; null for all.</param>
    /// <param name="problems">Takes what is missing.</param>
    public static void Check(JobSpec job, IReadOnlySet<RoleName>? rolesHere, SpecProblems problems)
    {
        foreach (var role in job.Graph.Roles.Where(role => rolesHere?.Contains(role.Name) != false))
        {
            foreach (var kind in job.OwnKindsOf(role).Where(static kind => kind.Create is null))
            {
                problems.Add(
                    kind.Settings.Position,
                    $"role '{role.Name}' needs the {kind.Title}, which this program does not have; run its workers with the program that adds it"
                );
            }
        }
    }
}
