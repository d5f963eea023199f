using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Control.Jobs.Storing;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Posting;

/// <summary>Remembers what a controller has published and stored, so that only changes are sent and written.</summary>
internal sealed class PostedNotices(string controller)
{
    // More worker events would push the events about the whole job out of the outbox.
    private const int MaxWorkerEvents = 1000;

    // A refusal about an unknown job is retained this long, so that the operator can read it. A refused submission stays retained, because
    // it is the job's final state.
    private static readonly TimeSpan s_answerStays = TimeSpan.FromSeconds(30);

    private readonly Dictionary<BulletinTopic, byte[]> _published = [];
    private readonly Dictionary<string, StoredJob> _stored = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string? Request, string Why)> _refusals = new(StringComparer.Ordinal);
    private readonly List<(string Job, JobEvent Event)> _events = [];
    private readonly Dictionary<string, TimeSpan?> _refusedAlone = new(StringComparer.Ordinal);
    private readonly HashSet<string> _cleared = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Submission> _fetching = new(StringComparer.Ordinal);

    /// <summary>True the first time a submission's files are to be fetched.</summary>
    public bool IsNewFetch(Submission submission)
    {
        if (_fetching.GetValueOrDefault(submission.Job) == submission)
        {
            return false;
        }

        _fetching[submission.Job] = submission;
        return true;
    }

    /// <summary>Records that a request was accepted.</summary>
    public void Answered(string job)
    {
        _refusals.Remove(job);
        _refusedAlone.Remove(job);
        _cleared.Remove(job);
    }

    /// <summary>Records that a request was refused.</summary>
    /// <param name="isKnown">True if the job exists.</param>
    /// <param name="passingAt">The controller's monotonic time if the answer may expire; null if it must stay.</param>
    public void Refused(string job, string? request, string why, bool isKnown, TimeSpan? passingAt)
    {
        const int longest = 2000;
        var text = why.Length <= longest ? why : $"{why[..longest]}…";
        _refusals[job] = (request, text);
        _events.Add(
            (
                job,
                new JobEvent
                {
                    Event = "refused",
                    Request = request,
                    Why = text,
                }
            )
        );
        if (!isKnown)
        {
            _refusedAlone[job] = passingAt + s_answerStays;
            _cleared.Remove(job);
        }
    }

    /// <summary>True while the retained state of an unknown job is a refusal.</summary>
    public bool IsRefused(string job) => _refusedAlone.ContainsKey(job);

    public void AddEvent(string job, JobEvent what) => _events.Add((job, what));

    /// <summary>Marks the job's retained messages for deletion.</summary>
    public void Clear(string job)
    {
        _refusals.Remove(job);
        _refusedAlone.Remove(job);
        _cleared.Add(job);
    }

    /// <summary>Stores every record that has changed.</summary>
    public void Store(IReadOnlyDictionary<string, JobLife> jobs, Effects effects)
    {
        foreach (var (job, life) in jobs)
        {
            (_stored.TryGetValue(job, out var known) ? known : _stored[job] = new()).Store(life.Record, effects);
        }

        foreach (var job in _cleared.Where(job => _stored.Remove(job)))
        {
            effects.Changes.Add(new StateChange(ControllerCore.Jobs, job, null, IsManifest: true));
        }
    }

    /// <summary>Publishes the jobs' events, and the summaries and states that have changed.</summary>
    /// <param name="unknown">The generations that agents work on without a record here, by job.</param>
    public void PublishJobs(
        IReadOnlyDictionary<string, JobLife> jobs,
        long epoch,
        IReadOnlyDictionary<string, string> unknown,
        Moment now,
        Effects effects
    )
    {
        Outdate(now, effects);
        foreach (var (name, life) in jobs)
        {
            _events.AddRange(Bounded(name, life.TakeEvents(), effects).Select(what => (name, what)));
            var (request, why) = _refusals.GetValueOrDefault(name);
            Retain(name, BulletinKind.Spec, FleetJson.Write(JobNotes.Summary(life), FleetJson.Default.JobSummary), effects);
            var own = JobNotes.Status(life, controller, epoch);

            // The next own run replaces an unknown one, and waits for the trial.
            var status = unknown.TryGetValue(name, out var generation)
                ? FormerWork.UnknownStatus(name, generation, controller, epoch) with
                {
                    Request = own.Request,
                    Withdrawn = own.Withdrawn,
                    Trial = own.Trial,
                    Versions = own.Versions,
                    VersionCount = own.VersionCount,
                }
                : own;
            Retain(
                name,
                BulletinKind.State,
                JobStatusText.Write(why is null ? status : status with { Request = request, Refusal = why, Withdrawn = null }),
                effects
            );
        }

        foreach (var name in _refusedAlone.Keys.Where(name => !jobs.ContainsKey(name)))
        {
            var (request, why) = _refusals[name];
            var status = new JobStatus
            {
                Job = name,
                Generation = "",
                State = JobPhase.Refused,
                Reason = why,
                Controller = controller,
                Epoch = epoch,
                Request = request,
                Refusal = why,
            };
            Retain(name, BulletinKind.State, JobStatusText.Write(status), effects);
        }

        foreach (var (job, what) in _events)
        {
            effects.Notices.Add(
                (
                    BulletinTopic.OfJob(new JobId(job), new AgentId(controller), BulletinKind.Event),
                    FleetJson.Write(what, FleetJson.Default.JobEvent)
                )
            );
        }

        _events.Clear();
        TakeDown(jobs, effects);
    }

    private static List<JobEvent> Bounded(string job, IReadOnlyList<JobEvent> events, Effects effects)
    {
        var ofWorkers = 0;
        var kept = events.Where(what => what.Worker is null || ++ofWorkers <= MaxWorkerEvents).ToList();
        if (kept.Count < events.Count)
        {
            effects.Warnings.Add(
                $"job '{job}' has {ofWorkers} events about single workers at once, and only the first {MaxWorkerEvents} are published. "
                    + "Its state counts all workers"
            );
        }

        return kept;
    }

    private void Outdate(Moment now, Effects effects)
    {
        foreach (var (job, until) in _refusedAlone.ToList())
        {
            if (until <= now.Own)
            {
                Clear(job);
            }
            else if (until is { } later)
            {
                effects.Due(later - now.Own);
            }
        }
    }

    private void TakeDown(IReadOnlyDictionary<string, JobLife> jobs, Effects effects)
    {
        foreach (var job in _cleared.Where(job => !jobs.ContainsKey(job)))
        {
            foreach (var kind in new[] { BulletinKind.Spec, BulletinKind.State })
            {
                var topic = BulletinTopic.OfJob(new JobId(job), new AgentId(controller), kind);
                _published.Remove(topic);
                effects.Notices.Add((topic, null));
            }
        }

        _cleared.Clear();
    }

    private void Retain(string job, BulletinKind kind, byte[] json, Effects effects)
    {
        var topic = BulletinTopic.OfJob(new JobId(job), new AgentId(controller), kind);
        if (!_published.TryGetValue(topic, out var known) || !known.AsSpan().SequenceEqual(json))
        {
            _published[topic] = json;
            effects.Notices.Add((topic, json));
        }
    }
}
