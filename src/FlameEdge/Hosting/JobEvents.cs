using FlameEdge.Channels;
using FlameEdge.Federated.Agreement;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Posts what happens at one worker on the job's topic <c>event</c>.</summary>
public sealed class JobEvents(IBulletin bulletin, JobId job, WorkerPlan own, AgentId agent) : IJobObserver, IAsyncDisposable
{
    private readonly NoticeQueue _queue = new(bulletin, job, agent);

    /// <summary>True for a worker whose events are for all: those of a Canoe job, a coordinator, and one that agrees with others on what their data are.</summary>
    public static bool AreToldBy(JobPlan plan, WorkerPlan worker) =>
        (worker.Dataset is not null && DataOpenness.MayBeOpen(plan))
        || plan.Job.Graph.Roles.First(role => role.Name == worker.Role).Program
            is Programs.Site
                or Programs.Directory
                or Programs.Coordinator;

    /// <inheritdoc/>
    public void Happened(WorkerId worker, JobEvent happened)
    {
        if (happened.IsForAll && worker == own.Id)
        {
            _queue.Post(BulletinKind.Event, happened.Json.ToArray());
        }
    }

    /// <inheritdoc/>
    public void Say(WorkerId worker, string line)
    {
        // Talk stays at the terminal.
    }

    /// <inheritdoc/>
    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        // Rounds have topics of their own.
    }

    /// <inheritdoc/>
    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Too fine for a broker.
    }

    /// <inheritdoc/>
    public void JobEnded(WorkerId worker, JobEnd end)
    {
        // The end of a job is its state.
    }

    /// <summary>Sends what is still to be said, within a bound.</summary>
    public ValueTask DisposeAsync() => _queue.DisposeAsync();
}
