using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Follows the status that a controller reports for a job.</summary>
internal static class JobStates
{
    /// <summary>True if a job that has ended will continue automatically.</summary>
    public static bool GoesOn(JobStatus status) => status.Run is not null && (status.NextRun is not null || status.Trial is not null);

    /// <summary>True if the job has ended and will not continue.</summary>
    public static bool IsOver(JobStatus status) =>
        !GoesOn(status) && status.State is JobPhase.Completed or JobPhase.Stopped or JobPhase.Failed or JobPhase.Refused;

    /// <summary>Streams the job's status, then each change until the job is over or deleted.</summary>
    /// <param name="waiting">Called once if the controller does not answer, which is then waited for. Null not to wait.</param>
    /// <exception cref="TopologyException">The controller has no such job.</exception>
    public static async IAsyncEnumerable<JobStatus> WatchAsync(
        OperatorSession session,
        JobId job,
        Action<AgentId>? waiting,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // Only a controller that runs can tell that there is no such job.
        for (var isSure = waiting is null; await session.StatusAsync(job, cancellationToken).ConfigureAwait(false) is null; )
        {
            isSure = isSure
                ? throw await UnknownAsync(session, job.Value, cancellationToken).ConfigureAwait(false)
                : session.Session.IsConnected && await session.IsControllerAnsweringAsync(cancellationToken).ConfigureAwait(false);
            if (!isSure)
            {
                waiting?.Invoke(session.Controller);
                waiting = null;
            }
        }

        await foreach (var notice in session.WatchJobAsync(job, [], cancellationToken).ConfigureAwait(false))
        {
            if (notice.Json.IsEmpty)
            {
                yield break;
            }

            if (StatusReading.StatusOf(notice, session.Senders) is { } status)
            {
                yield return status;
                if (IsOver(status))
                {
                    yield break;
                }
            }
        }
    }

    /// <summary>Creates the exception for an unknown job name.</summary>
    public static async Task<TopologyException> UnknownAsync(OperatorSession session, string name, CancellationToken cancellationToken)
    {
        var found = await session.ReadAsync([BulletinTopic.AnyJob(BulletinKind.State)], cancellationToken).ConfigureAwait(false);
        var nearest = NearestName.Of(name, found.Keys.Select(topic => topic.Job?.Value).OfType<string>()) is { } near
            ? $" (did you mean '{near}'?)"
            : "";
        return new(
            $"controller '{session.Controller}' has no job '{name}'{nearest}; "
                + $"`flame-edge job list` shows those it has, {session.Names.Controller} names another controller"
        );
    }
}
