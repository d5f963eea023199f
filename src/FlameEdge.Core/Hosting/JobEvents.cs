using FlameEdge.Channels;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Publishes one worker's events on the job's topic <c>event</c>.</summary>
internal sealed class JobEvents(IBulletin bulletin, JobId job, WorkerPlan own, AgentId agent) : IJobObserver, IAsyncDisposable
{
    private readonly NoticeQueue _queue = new(bulletin, job, agent);

    /// <summary>True if a worker's events are published: for workers with data, those of a Canoe job, and a coordinator.</summary>
    public static bool AreToldBy(JobPlan plan, WorkerPlan worker) =>
        worker.Dataset is not null
        || plan.Job.Graph.Roles.First(role => role.Name == worker.Role).Program
            is Programs.Site
                or Programs.Directory
                or Programs.Coordinator;

    public void Happened(WorkerId worker, JobEvent happened)
    {
        if (happened.IsForAll && worker == own.Id)
        {
            _queue.Post(BulletinKind.Event, happened.Json.ToArray());
        }
    }

    public void Say(WorkerId worker, string line)
    {
        // Log lines are not published here.
    }

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        // Rounds have topics of their own.
    }

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Progress changes too often to be published.
    }

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        // The job's state reports its end.
    }

    /// <summary>Publishes the remaining events, within a time limit.</summary>
    public ValueTask DisposeAsync() => _queue.DisposeAsync();
}
