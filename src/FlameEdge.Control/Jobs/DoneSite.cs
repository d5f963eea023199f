using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>A Canoe site that is done. Its model stays on its gateway.</summary>
/// <param name="Worker">Name of the site's worker.</param>
/// <param name="Agent">The agent that has the site's results.</param>
/// <param name="Result">The model's file and score, as readable text. Missing if the agent is of a release that writes no model.</param>
public sealed record DoneSite(string Worker, string Agent, string? Result = null)
{
    /// <summary>The sites of a job that are done, in the order of its workers.</summary>
    internal static IEnumerable<DoneSite> In(JobRecord record, JobSpec? job)
    {
        var roles = job?.Graph.Roles.Where(static role => role.Program == Programs.Site).Select(static role => role.Name).ToHashSet();
        return roles is not { Count: > 0 }
            ? []
            : record
                .Workers.Where(worker => worker is { Phase: WorkPhase.Done, Agent: not null } && roles.Contains(worker.Role))
                .Select(static worker => new DoneSite(worker.Id, worker.Agent!, worker.Why)); // The filter has checked the agent.
    }
}
