using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Operating;

/// <summary>Asks a controller to withdraw or accept a version of a job.</summary>
internal static class VersionDecision
{
    public const string Withdrawn = "withdrawn";
    public const string Accepted = "accepted";

    /// <summary>Returns the job's status after the request.</summary>
    /// <exception cref="JobFailedException">The controller did not answer in time.</exception>
    /// <exception cref="TopologyException">The controller refuses.</exception>
    public static async Task<JobStatus> AskAsync(
        OperatorSession session,
        LearnedModelName name,
        string state,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await session.AskAsync(new(name.Job), new() { State = state, Version = name.Version }, cancellationToken)
                ?? throw new TopologyException($"the job '{name.Job}' was deleted");
        }
        catch (TopologyException error)
            when (state is Withdrawn or Accepted && error.Message.Contains($"'{state}' is not possible", StringComparison.Ordinal))
        {
            throw new TopologyException($"controller '{session.Controller}' cannot decide on a single version: upgrade it to 0.5.0", error);
        }
    }
}
