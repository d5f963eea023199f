using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Follows the workers of a job.</summary>
internal sealed class WorkerFeed(OperatorSession session, JobId job)
{
    private readonly Dictionary<string, AgentState> _agents = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SenderState> _senders = new(StringComparer.Ordinal);
    private readonly Dictionary<string, JobWorker> _workers = new(StringComparer.Ordinal);
    private JobStatus? _status;

    /// <summary>Streams the existing workers, then each change, until cancelled. Call it only once.</summary>
    public async IAsyncEnumerable<IReadOnlyCollection<JobWorker>> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        BulletinTopic[] topics = [BulletinTopic.AnyOfFleet(BulletinKind.State), BulletinTopic.AnyOfFleet(BulletinKind.Alive)];
        await foreach (var notice in session.WatchJobAsync(job, topics, cancellationToken).ConfigureAwait(false))
        {
            if (Take(notice) is { Count: > 0 } changed)
            {
                yield return changed;
            }
        }
    }

    private List<JobWorker> Take(Bulletin notice)
    {
        if (notice.Topic.Job is not null)
        {
            _status = StatusReading.StatusOf(notice, session.Senders);
            return Compare();
        }

        var agent = notice.Topic.Agent?.Value ?? string.Empty;
        if (notice.Topic.Kind == BulletinKind.Alive)
        {
            return _senders.Take(notice) && _agents.ContainsKey(agent) ? Compare() : [];
        }

        var before = _agents.GetValueOrDefault(agent);
        if (
            FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState) is { } state
            && state.Agent == agent
            && session.Senders.MayWork(agent)
            && state.Work.Any(IsOfJob)
        )
        {
            _agents[agent] = state;
        }
        else if (!_agents.Remove(agent))
        {
            return []; // The agent has no worker of this job.
        }

        // Most messages report the next round of the same workers.
        return
            _status is { } status
            && before is not null
            && _agents.TryGetValue(agent, out var now)
            && now.Work.Select(static work => work.Worker).SequenceEqual(before.Work.Select(static work => work.Worker))
            ? Changed(JobWorkers.Of(status, now, _senders.GetValueOrDefault(agent)))
            : Compare();
    }

    private static bool AreSame(JobWorker one, JobWorker other) =>
        one with { Known = other.Known } == other && (one.Known ?? []).SequenceEqual(other.Known ?? []);

    private bool IsOfJob(WorkReport work) => work.Job == job.Value;

    private List<JobWorker> Compare()
    {
        var all = _status is null ? [] : JobWorkers.Of(_status, _agents.Values, _senders.GetValueOrDefault);
        var names = all.Select(static worker => worker.Name).ToHashSet(StringComparer.Ordinal);
        var gone = _workers.Values.Where(worker => !names.Contains(worker.Name)).ToList();
        gone.ForEach(worker => _workers.Remove(worker.Name));
        return [.. Changed(all), .. gone.Select(static worker => worker with { IsGone = true })];
    }

    // A worker that was moved may still be reported by its former agent.
    private List<JobWorker> Changed(IEnumerable<JobWorker> workers)
    {
        List<JobWorker> changed = [];
        foreach (
            var worker in workers
                .GroupBy(static worker => worker.Name, StringComparer.Ordinal)
                .Select(static group => group.MaxBy(static worker => worker.Attempt ?? int.MaxValue)!)
        ) // No group is empty, so MaxBy does not return null.
        {
            if (
                _workers.GetValueOrDefault(worker.Name) is not { } known
                || (!AreSame(known, worker) && (known.Agent == worker.Agent || (worker.Attempt ?? int.MaxValue) >= (known.Attempt ?? 0)))
            )
            {
                _workers[worker.Name] = worker;
                changed.Add(worker);
            }
        }

        return changed;
    }
}
