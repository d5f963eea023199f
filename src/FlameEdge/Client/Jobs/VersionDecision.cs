using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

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
    ) =>
        await session.AskAsync(new(name.Job), new() { State = state, Version = name.Version }, cancellationToken)
        ?? throw new TopologyException($"the job '{name.Job}' was deleted");
}
