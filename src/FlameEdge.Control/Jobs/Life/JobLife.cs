using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>The life cycle of a job, from submission to end. This class only decides; the controller stores and publishes.</summary>
internal sealed class JobLife
{
    private readonly List<JobEvent> _events = [];
    private readonly HashSet<string> _restarted = new(StringComparer.Ordinal);
    private readonly WorkerPlaces _places;
    private readonly WorkerRetries _retries;
    private readonly IsolatedWorkers _isolated;
    private readonly LeavingWorkers _leaving;
    private readonly TopReports _reports;
    private readonly UpgradeHold _hold;
    private bool _hasNewRounds;

    public JobLife(JobRecord record, ControllerOptions options)
    {
        Record = record;
        var patterns = JobText.Patterns(record.Text);
        _places = new(record, new(record, patterns), _events);
        _hold = new(record);
        _isolated = new(record);
        _leaving = new(record, _places, _events);
        _retries = new(record, _places, _events, options.RetryAfter);
        Members = new(record, patterns, _places, _events);
        Results = new(record, _places);
        _reports = new(record, _places, Results);
        Ending = new(record, _places, Results, _reports, _hold, options);
        LastCheckpoints = new(this, options);
        Tasks = new(record, _places, Ending, _hold, options);
        Progress = new(record, _places, Members, Ending, LastCheckpoints, _hold, options);
    }

    public JobRecord Record { get; }

    public JobMembers Members { get; }

    public ResultWorkers Results { get; }

    public JobEnding Ending { get; }

    public LastCheckpoints LastCheckpoints { get; }

    public JobTasks Tasks { get; }

    public JobProgress Progress { get; }

    /// <inheritdoc cref="JobReading.Job"/>
    public JobSpec? Job => Reading.Job;

    public bool IsOver => Record.Outcome is not null;

    /// <inheritdoc cref="JobReading.FleetSettings"/>
    public FleetSpec FleetSettings => Reading.FleetSettings;

    /// <summary>True if the run has completed, and the controller has the checkpoint of each result's last round.</summary>
    public bool HasFinalModels =>
        Record.Outcome == JobPhase.Completed
        && Results.All is [_, ..] all
        && all.All(static one => one.Result.Run.Newest?.Round >= one.Result.Run.Round);

    private JobReading Reading => _places.Reading;

    /// <summary>Returns the job's events since the last call.</summary>
    public IReadOnlyList<JobEvent> TakeEvents()
    {
        JobEvent[] taken = [.. _events];
        _events.Clear();
        return taken;
    }

    /// <summary>Adds the job's placed workers to the fleet's load.</summary>
    public void AddTo(FleetLoad load)
    {
        foreach (var worker in Record.Workers.Where(worker => !IsOver && worker.Agent is not null))
        {
            _places.Load(load, worker);
        }

        foreach (var agent in Tasks.Keepers(load.Fleet))
        {
            load.Keep(agent, Record.Job);
        }
    }

    /// <summary>Handles a report from the agent of the top aggregator.</summary>
    public void TakeReport(string agent, TopAggregatorReport report) => _reports.Take(agent, report);

    /// <summary>True while the controller fetches or stores a checkpoint of this run.</summary>
    public bool IsCheckpointArriving { get; set; }

    /// <summary>Notes a stored checkpoint. Each result keeps its last two.</summary>
    public void Keep(CheckpointNote checkpoint)
    {
        Results.Of(checkpoint.Worker)?.Run.Keep(checkpoint);
        Ending.FetchNext();
        Record.Round = Math.Max(Record.Round, checkpoint.Round);
    }

    /// <summary>True if a checkpoint is new, is of this generation, and comes from the agent that has the aggregator.</summary>
    public bool Wants(CheckpointNote offered, string agent) =>
        (offered.Generation is null || offered.Generation == Record.Generation)
        && Record.Workers.Exists(worker => worker.Id == offered.Worker && worker.Agent == agent)
        && Results.Of(offered.Worker)?.Run is { } run
        && run.Lacks(offered)
        && !run.IsAfterEnd(offered)
        // A member of a ring may return after the end, with an earlier round.
        && (run.Versioned is null || offered.Round >= run.Newest?.Round);

    /// <summary>Notes that an agent has restarted or has new data. It may then get the workers that it refused or failed before.</summary>
    public void Forget(string agent) => _restarted.Add(agent);

    /// <summary>
    /// Clears the refusals and failures of all agents passed to <see cref="Forget"/>, in one pass. Call it at the start of a review.
    /// </summary>
    public void Forgive()
    {
        if (_restarted.Count == 0)
        {
            return;
        }

        foreach (var worker in Record.Workers.Where(static worker => worker.Refused.Count > 0))
        {
            worker.Refused.Keys.Where(_restarted.Contains).ToList().ForEach(agent => worker.Refused.Remove(agent));
        }

        _retries.Forgive(_restarted);
        _restarted.Clear();
    }

    /// <summary>Gives refused workers a new try, because an operator has submitted the job again.</summary>
    public void RetryRefused()
    {
        var refused = Record.Workers.FindAll(static worker => worker.Refused.Count > 0);
        refused.ForEach(static worker => worker.Refused.Clear());
        Record.Submission += refused.Count > 0 ? 1 : 0;
    }

    /// <summary>Continues a failed run with the state that its agents have set aside. Each worker gets a new attempt.</summary>
    public void Reopen(Moment now)
    {
        Record.Outcome = null;
        Record.OverSince = null;
        Record.Submitted = now.World;
        _reports.Clear();
        Record.Results.ForEach(static result => result.Run.IsPassedOver = false);
        RetryRefused();
        foreach (var worker in Record.Workers)
        {
            worker.Tries = 0;
            worker.Failures = 0;
            worker.Phase = null;
            worker.Why = "the job is resumed";
            worker.RetryAt = worker.Agent is null ? null : DateTimeOffset.MinValue;
        }

        Members.Refresh();
    }

    /// <summary>Replaces the text of the running job. The caller has checked the change with <see cref="JobText.Differences"/>.</summary>
    public void Change(JsonElement text, IReadOnlyDictionary<string, string> files)
    {
        _hasNewRounds |= JobText.HasOtherRounds(Record.Text, text);
        Record.Text = text;
        Record.Files = files.ToDictionary(StringComparer.Ordinal);
        Members.Refresh();
    }

    /// <summary>Reads what has changed in the fleet, and does what is due.</summary>
    public void Step(FleetView fleet, FleetLoad load, LearnedModels models, Moment now, Effects effects)
    {
        if (!IsOver)
        {
            Members.Follow(fleet);
            _hold.Follow(fleet, now);
            MissingWorkers.Note(Record, fleet, now);
            _retries.NoteMissing(Reading, now);
            ReadWorkerReports(fleet, now);
            Ending.Judge(now, effects, IsCheckpointArriving);
            if (Record.Outcome == JobPhase.Stopped)
            {
                LastCheckpoints.Expect();
            }
        }

        LastCheckpoints.Step(fleet, now, effects);
        Progress.IsMakingModel = models.Step(this, now, effects);
        if (!IsOver && _hold.IsOn && Job is { } held)
        {
            // Only an operator moves a worker of such a job.
            _leaving.Move(held, fleet, load, now);
            WriteDocument(effects);
        }
        else if (!IsOver && Job is { } job)
        {
            if (_hasNewRounds)
            {
                _retries.RestartAggregators(Reading, fleet, now);
                _hasNewRounds = false;
            }

            _retries.Retry(Reading, fleet, now, effects);
            _isolated.Find(Reading, fleet, now, effects);
            _leaving.Move(job, fleet, load, now);
            _places.Move(job, fleet, load, now, effects);
            _places.Place(job, fleet, load, now);
            _places.Lease(job, fleet);
            WriteDocument(effects);
        }

        if (Progress.Update(fleet, now, effects))
        {
            _events.Add(
                new()
                {
                    Event = "phase",
                    Generation = Record.Generation,
                    State = Record.Phase,
                    Why = Record.Reason,
                }
            );
        }
    }

    private void ReadWorkerReports(FleetView fleet, Moment now)
    {
        foreach (var worker in Record.Workers.Where(worker => worker.Agent is not null && worker.RetryAt is null))
        {
            var agent = worker.Agent!; // The loop takes only workers that have an agent.
            if (fleet.Find(agent)?.ReportOf(Record.Job, Record.Generation, worker) is not { } report)
            {
                if (fleet.Find(agent)?.Refusal is { } refusal)
                {
                    worker.Why = $"{agent}: {refusal}";
                }

                continue;
            }

            worker.Phase = report.Phase;
            worker.Why = report.Reason;
            worker.DoneSince = report.Phase == WorkPhase.Done ? worker.DoneSince ?? now.World : null;
            if (Results.Of(worker.Id) is { } result)
            {
                _reports.NoteRound(result, report.Round);
                if (report is { Phase: WorkPhase.Done, Checkpoint: { } last } && last.Worker == worker.Id && last.IsValid())
                {
                    result.Run.NoteLast(last, id => IsOnline(id, fleet));
                }
            }

            if (_hold.IsOn)
            {
                continue; // The other release may be the cause of a failure or a refusal.
            }

            if (report.Phase == WorkPhase.Failed && _retries.Fail(worker, Reading, now) && !IsOver)
            {
                var why = $"{worker.Id} failed {worker.Tries} times, most recently on {agent}: {worker.Why ?? "no reason was reported"}";
                Ending.End(JobPhase.Failed, JobReasons.WithUnplaced(why, Record), now);
            }
            else if (report.Phase == WorkPhase.Refused)
            {
                worker.Refused[agent] = report.Reason ?? "refused";
                _places.Unplace(worker);
            }
        }
    }

    private void WriteDocument(Effects effects)
    {
        if (!_places.HasChanged || Record.Workers.TrueForAll(worker => worker.Agent is null))
        {
            return;
        }

        _places.HasChanged = false;
        if (Record.Document is null && Record.Workers.Exists(worker => worker.Agent is null))
        {
            return;
        }

        var (content, hash) = JobTable.Document(Record, Reading.Filled, Record.Revision);
        if (hash != Record.Document)
        {
            Record.Revision++;
            (content, hash) = JobTable.Document(Record, Reading.Filled, Record.Revision);
            Record.Document = hash;
            effects.HasWaste = true;
        }

        effects.Content.Add((hash, content));
        effects.Slices[Record.Job] = Tasks.Slices = JobSlices.Of(Record, Reading);
    }

    private bool IsOnline(string worker, FleetView fleet) =>
        Record.Workers.Find(known => known.Id == worker)?.Agent is { } agent && fleet.Find(agent)?.IsUp == true;
}
