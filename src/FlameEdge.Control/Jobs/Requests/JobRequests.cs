using System.Security.Cryptography;
using System.Text;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Requests;

/// <summary>Accepts or refuses what operators request for jobs: to run, change, pause, stop or delete them.</summary>
internal sealed class JobRequests(
    ControllerCore core,
    SortedDictionary<string, JobLife> jobs,
    PostedNotices posted,
    ControllerOptions options
)
{
    // A restored broker may show the task of an earlier run, which must not count as unknown work.
    private const int MaxEarlierGenerations = 3;

    private readonly Dictionary<string, Submission> _awaited = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Submission> _deferred = new(StringComparer.Ordinal);
    private int _generations;

    /// <summary>Submissions whose files have not arrived yet.</summary>
    public IEnumerable<Submission> Awaited => _awaited.Values;

    /// <summary>Submissions that wait for the last checkpoint of the job's stopped run, because the next run would replace it.</summary>
    public IEnumerable<Submission> Deferred => _deferred.Values;

    /// <summary>Handles a request that has been parsed and checked for its size.</summary>
    public void Take(string job, string from, DesiredJob request, Moment now)
    {
        var known = jobs.GetValueOrDefault(job);
        // An operator repeats its request until the answer comes, also while a large file is on its way.
        if (request.Request is { } id && (_awaited.GetValueOrDefault(job) ?? _deferred.GetValueOrDefault(job))?.Wish.Request == id)
        {
            return;
        }

        if (request.Request is { } done && known is not null && RequestMemory.Knows(known.Record, done, now.World))
        {
            // Another request may have replaced the answer before the operator read it.
            known.Record.Request = done;
            posted.Answered(job);
            return;
        }

        switch (request.State)
        {
            case "running" when request.Text is not null:
                Submit(new Submission(job, from, request), known, now);
                break;
            case "running" when known is { IsOver: false }:
                Turn(known, DesiredState.Run, request, now);
                break;
            case "running" when known is { Record: { Outcome: JobPhase.Failed, Wish: not DesiredState.Delete } }:
                known.Reopen(now);
                Turn(known, DesiredState.Run, request, now);
                break;
            case "paused" when known is { IsOver: false }:
                Turn(known, DesiredState.Pause, request, now);
                break;
            case "stopped" when known is not null:
                Turn(known, DesiredState.Stop, request, now);
                break;
            case "deleted" when known is not null:
                Turn(known, DesiredState.Delete, request, now);
                break;
            case "deleted":
                // A controller that has lost its state may have left the job's messages at the broker.
                Delete(job);
                break;
            case "previous" when known is not null && VersionChanges.Revert(known) is { } withdrawn:
                RunNotes.NoteRevert(known.Record);
                Answer(known.Record, request, now, withdrawn.Count > 0 ? withdrawn : null);
                break;
            case "withdrawn" or "accepted" when known is not null:
                Decide(known.Record, request, now);
                break;
            case "previous" when known is not null:
                Refuse(
                    job,
                    request.Request,
                    now.Own,
                    $"the controller has no earlier model of '{job}'{VersionRequests.Advice(known.Record)}"
                );
                break;
            default:
                Refuse(job, request.Request, now.Own, WhyImpossible(job, known, request));
                break;
        }
    }

    /// <summary>Accepts a submission whose files are stored, or refuses it with <paramref name="fault"/>.</summary>
    public void Fetched(Submission submission, string? fault, Moment now)
    {
        if (_awaited.Remove(submission.Job, out var latest) && fault is null)
        {
            var isExamined = latest.ModelFile == submission.ModelFile;
            Accept(
                isExamined ? latest with { ModelFileBytes = submission.ModelFileBytes } : latest,
                jobs.GetValueOrDefault(latest.Job),
                now
            );
        }
        else if (fault is not null)
        {
            Refuse(submission.Job, submission.Wish.Request, passingAt: null, fault);
        }
    }

    /// <summary>Accepts the deferred submissions that need not wait any longer. Returns true if there were any.</summary>
    public bool AcceptDeferred(Moment now)
    {
        var waiting = Deferred.ToList();
        _deferred.Clear();
        waiting.ForEach(submission => Accept(submission, jobs.GetValueOrDefault(submission.Job), now));
        return _deferred.Count < waiting.Count;
    }

    /// <summary>Starts a run of a job.</summary>
    public void Begin(JobRecord record)
    {
        if (jobs.GetValueOrDefault(record.Job) is { Record: var former } ended)
        {
            if (VersionChanges.AreDue(ended))
            {
                VersionChanges.Add(ended, record.Submitted);
            }

            record.EarlierGenerations = [former.Generation, .. former.EarlierGenerations.Take(MaxEarlierGenerations - 1)];
            core.Removals.Replace(former);
            core.Privacy.Close(former);
            record.Learning = PausedLearning.Of(ended, record);
            NextRun.Inherit(former, record);
        }

        NextRun.NameCopies(record);
        core.Deleted.PassTo(record);
        ForgetForeign(record.Job);
        jobs[record.Job] = new JobLife(record, options);
        posted.Answered(record.Job);
        posted.AddEvent(
            record.Job,
            new()
            {
                Event = "phase",
                Generation = record.Generation,
                State = JobPhase.Submitted,
                Request = record.Request,
            }
        );
    }

    /// <summary>Removes a job from the controller, the agents and the broker.</summary>
    public void Delete(string job)
    {
        if (jobs.Remove(job, out var known))
        {
            core.Privacy.Close(known.Record);
            core.Deleted.Add(known.Record);
        }

        core.Removals.RemoveJob(job, known?.Record);
        ForgetForeign(job);
        posted.Clear(job);
    }

    /// <summary>Creates a unique generation for a new run of a job.</summary>
    public string NewGeneration(string job)
    {
        var text = $"{job}|{options.Name}|{options.Session}|{core.Epoch}|{_generations++}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
    }

    private void Submit(Submission submission, JobLife? known, Moment now)
    {
        // A renamed agent is listed under both names, and only one of them is online.
        var agents = core.Fleet.Agents;
        var onBoard = agents
            .OrderByDescending(agent => agent.IsUp)
            .SelectMany(agent => agent.Birth?.Datasets ?? [])
            .DistinctBy(dataset => dataset.Name);
        var kinds = agents.SelectMany(agent => SubmissionChecks.KindsOf(agent.Birth)).Distinct();
        if (SubmissionChecks.Fault(submission, known?.Record, [.. onBoard], [.. kinds]) is { } fault)
        {
            Refuse(submission.Job, submission.Wish.Request, passingAt: null, fault);
        }
        else if (submission.Wish.Files is { Count: > 0 })
        {
            _awaited[submission.Job] = submission;
        }
        else
        {
            Accept(submission, known, now);
        }
    }

    private void Accept(Submission submission, JobLife? known, Moment now)
    {
        var (job, _, request) = submission;
        var text = request.Text!.Value; // A submission always has a text.
        var files = request.Files ?? new Dictionary<string, string>(StringComparer.Ordinal);
        if (
            known is { Record: { Outcome: JobPhase.Failed, Wish: not DesiredState.Delete } failed }
            && SubmissionChecks.OnlyNamesEncoding(failed, request)
        )
        {
            // The run has probably failed for lack of the encoding, and a new run would lose its rounds.
            known.Reopen(now);
        }

        if (known is { IsOver: false, Record: var record })
        {
            record.Wish = DesiredState.Run;
            known.RetryRefused();
            if (!SubmissionChecks.IsSame(record, request))
            {
                known.Change(text, files);
            }

            Answer(record, request, now);
            return;
        }

        if (known?.LastCheckpoints.AreAwaited(core.Fleet, now) == true)
        {
            _deferred[job] = submission;
            return;
        }

        _deferred.Remove(job);
        var next = new JobRecord
        {
            Job = job,
            Generation = NewGeneration(job),
            Request = request.Request,
            Text = text.Clone(),
            Files = files.ToDictionary(StringComparer.Ordinal),
            Submitted = now.World,
            IsByDevice = true,
            LearnsWholeFile = true,
            ModelFileBytes = submission.ModelFileBytes,
            Serial = 1,
        };
        if (core.Privacy.Limit(next, known?.Record) is { } refusal)
        {
            Refuse(job, request.Request, passingAt: null, refusal);
            return;
        }

        Begin(next);
        Answer(next, request, now);
    }

    private void Decide(JobRecord record, DesiredJob request, Moment now)
    {
        var (withdrawn, refusal) = VersionRequests.Decide(record, request);
        if (refusal is null)
        {
            Answer(record, request, now, withdrawn);
        }
        else
        {
            Refuse(record.Job, request.Request, now.Own, refusal);
        }
    }

    private void Answer(JobRecord record, DesiredJob request, Moment now, IReadOnlyList<string>? withdrawn = null)
    {
        RequestMemory.Note(record, request.Request, now.World, withdrawn);
        posted.Answered(record.Job);
    }

    private void Turn(JobLife life, DesiredState state, DesiredJob request, Moment now)
    {
        _deferred.Remove(life.Record.Job);
        life.Record.Wish = life.Record.Wish is DesiredState.Delete ? DesiredState.Delete : state;
        Answer(life.Record, request, now);
    }

    private void Refuse(string job, string? request, TimeSpan? passingAt, string why) =>
        posted.Refused(job, request, why, jobs.ContainsKey(job), passingAt);

    private string WhyImpossible(string job, JobLife? known, DesiredJob request)
    {
        if (known is not null)
        {
            var advice =
                known.Record.Outcome == JobPhase.Stopped && request.State == "running"
                    ? $": to go on from its model, submit it with fleet.repeat, or fetch the model with 'job show {job} --out DIR' "
                        + "and name that model.onnx in a new run. "
                        + "Only a job that is paused or has failed can be resumed: see 'job pause'"
                    : "";
            return $"'{request.State}' is not possible for a job that is {known.Record.Phase.ToString().ToLowerInvariant()}{advice}";
        }

        var hint = NearestName.Of(job, jobs.Keys) is { } near ? $" (did you mean '{near}'?)" : "";
        return $"there is no job '{job}' here{hint}; submit it first";
    }

    private void ForgetForeign(string job)
    {
        foreach (var agent in core.Fleet.Agents)
        {
            agent.Foreign = [.. agent.Foreign.Where(work => work.Job != job)];
        }
    }
}
