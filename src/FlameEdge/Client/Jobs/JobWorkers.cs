using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Client.Jobs;

/// <summary>The workers of a job, as their agents and the controller report them.</summary>
internal static class JobWorkers
{
    /// <summary>Lists all workers: first those that agents report, ordered by name, then the missing ones.</summary>
    /// <param name="agents">The states that agents report.</param>
    /// <param name="stateOf">Returns whether an agent is connected.</param>
    public static IReadOnlyList<JobWorker> Of(JobStatus status, IEnumerable<AgentState> agents, Func<string, SenderState> stateOf)
    {
        List<JobWorker> reported =
        [
            .. agents
                .SelectMany(agent => Of(status, agent, stateOf(agent.Agent)))
                .OrderBy(static worker => worker.Name, StringComparer.Ordinal),
        ];
        var names = reported.Select(static worker => worker.Name).ToHashSet(StringComparer.Ordinal);

        // An agent does not report a worker that waits for its next attempt.
        var missing = (status.Missing ?? [])
            .Where(worker => IsAway(worker) || (worker.Why == "failed" && !names.Contains(worker.Worker)))
            .OrderBy(static worker => !IsAway(worker));
        return
        [
            .. reported,
            .. missing.Select(static worker => new JobWorker(worker.Worker, worker.Agent, worker.Why)
            {
                Reason = worker.Reason,
                MissingSince = worker.Since,
            }),
        ];
    }

    /// <summary>Reads the workers of a job from the broker.</summary>
    public static async Task<IReadOnlyList<JobWorker>> ReadAsync(
        OperatorSession session,
        JobStatus status,
        CancellationToken cancellationToken
    )
    {
        BulletinTopic[] topics = [BulletinTopic.AnyOfFleet(BulletinKind.State), BulletinTopic.AnyOfFleet(BulletinKind.Alive)];
        var notices = await session.ReadAsync(topics, cancellationToken).ConfigureAwait(false);
        var states = notices
            .Values.Where(static notice => notice.Topic.Kind == BulletinKind.State)
            .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState))
            .OfType<AgentState>();
        var lost = FleetReading.Lost(notices.Values).Concat(session.Lost).ToHashSet(StringComparer.Ordinal);
        return Of(status, states, agent => lost.Contains(agent) ? SenderState.Lost : SenderState.Online);
    }

    /// <summary>Lists the workers that one agent reports.</summary>
    public static IEnumerable<JobWorker> Of(JobStatus status, AgentState agent, SenderState state) =>
        from work in agent.Work
        where
            work.Job == status.Job
            && work.Generation == status.Generation
            && status.Missing?.Any(worker => worker.Worker == work.Worker && IsAway(worker)) != true
        select new JobWorker(
            work.Worker,
            agent.Agent,
            (state != SenderState.Online && IsUnderWay(work.Phase) ? $"{state}" : $"{work.Phase}").ToLowerInvariant()
        )
        {
            Attempt = work.Attempt,
            Round = work.Round,
            Reason = work.Reason,
            Known = work.Known,
        };

    // For these workers, the agent reports nothing, or only the state from before it was lost.
    private static bool IsAway(MissingWorker worker) => worker.Why is "lost" or "refused" or "unplaced";

    // An agent that the controller has marked as lost still has its last state at the broker.
    private static bool IsUnderWay(WorkPhase phase) => phase is WorkPhase.Starting or WorkPhase.Running or WorkPhase.Waiting;
}
