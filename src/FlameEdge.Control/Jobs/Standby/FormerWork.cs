using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Corrects what earlier controllers have left at the broker: states of jobs, and tasks.</summary>
internal sealed class FormerWork(ControllerCore core, PostedNotices posted, string controller)
{
    private const int MaxStates = 4096;

    private const string Remedy =
        "agents work on it, but this controller has no record of it, and replaces no lost worker. "
        + "Start the controller that has its state folder, or restore a backup. A new submission starts it at round 0";

    private readonly Dictionary<(string Job, string Controller), JobStatus> _states = [];
    private readonly Dictionary<string, (string Generation, long Epoch)> _unknown = new(StringComparer.Ordinal);
    private readonly HashSet<SeenAgent> _overwritten = [];

    /// <summary>Number of jobs that agents work on without a record here.</summary>
    public int UnknownCount => _unknown.Count;

    /// <summary>Records a job status that another controller has published.</summary>
    public void Take(string job, JobStatus status)
    {
        if (status.Controller != controller && (_states.Count < MaxStates || _states.ContainsKey((job, status.Controller))))
        {
            _states[(job, status.Controller)] = status;
        }
    }

    /// <summary>The last status of a job that the given controller published; null if there is none.</summary>
    public JobStatus? StatusOf(string job, string? of) => of is null ? null : _states.GetValueOrDefault((job, of));

    /// <summary>Records that a former controller returned briefly and overwrote the agent's task with its old one.</summary>
    public void Overwritten(SeenAgent agent) => _overwritten.Add(agent);

    /// <summary>Adds the corrections, after the controller's own messages.</summary>
    public void Post(Effects effects)
    {
        foreach (var agent in _overwritten.Where(agent => agent.SentTask is not null && core.Fleet.Find(agent.Name) == agent))
        {
            var topic = BulletinTopic.OfFleet(new AgentId(agent.Name), BulletinKind.Task);
            // The loop takes only agents to which a task was sent.
            effects.Notices.Add((topic, FleetJson.Write(agent.SentTask!, FleetJson.Default.AgentTask)));
        }

        _overwritten.Clear();
        foreach (var (job, former) in _states.Keys.Where(key => IsReplaced(key.Job, _states[key])).ToList())
        {
            _states.Remove((job, former));
            effects.Notices.Add((TopicOf(job, former, BulletinKind.State), null));
            effects.Notices.Add((TopicOf(job, former, BulletinKind.Spec), null));
        }

        PostUnknown(effects);
    }

    /// <summary>The generations that agents work on without a record here, by job.</summary>
    public Dictionary<string, string> UnknownRuns() =>
        core
            .Fleet.Agents.SelectMany(static agent => agent.Foreign)
            .Where(core.IsUnknown)
            .DistinctBy(static task => task.Job)
            .ToDictionary(static task => task.Job, static task => task.Generation, StringComparer.Ordinal);

    public static JobStatus UnknownStatus(string job, string generation, string sender, long epoch) =>
        new()
        {
            Job = job,
            Generation = generation,
            State = JobPhase.Unknown,
            Reason = Remedy,
            Controller = sender,
            Epoch = epoch,
        };

    private static BulletinTopic TopicOf(string job, string sender, BulletinKind kind) =>
        BulletinTopic.OfJob(new JobId(job), new AgentId(sender), kind);

    private bool IsReplaced(string job, JobStatus status) =>
        status.Epoch < core.Epoch
        && core.Lives.TryGetValue(job, out var life)
        && (status.State == JobPhase.Unknown || status.Generation == life.Record.Generation || core.Controllers.IsPaired);

    private void PostUnknown(Effects effects)
    {
        bool HasOwnState(string job) => core.Lives.ContainsKey(job) || posted.IsRefused(job);

        var worked = UnknownRuns().Where(run => !posted.IsRefused(run.Key)).ToDictionary(StringComparer.Ordinal);
        foreach (var job in _unknown.Keys.Except(worked.Keys).ToList())
        {
            _unknown.Remove(job);
            if (!HasOwnState(job))
            {
                effects.Notices.Add((TopicOf(job, controller, BulletinKind.State), null));
            }
        }

        foreach (var (job, generation) in worked.Where(job => _unknown.GetValueOrDefault(job.Key) != (job.Value, core.Epoch)))
        {
            _unknown[job] = (generation, core.Epoch);
            if (!HasOwnState(job))
            {
                var status = UnknownStatus(job, generation, controller, core.Epoch);
                effects.Notices.Add((TopicOf(job, controller, BulletinKind.State), JobStatusText.Write(status)));
            }

            effects.Warnings.Add($"job '{job}' is unknown: {Remedy}");
        }
    }
}
