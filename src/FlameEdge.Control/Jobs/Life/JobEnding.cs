using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Federated.HeldOut;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Decides when a job has ended, and with which outcome.</summary>
internal sealed class JobEnding(JobRecord record, WorkerPlaces places, ControllerOptions options)
{
    // The aggregator's report may arrive after its agent's "done", because they have different topics.
    private static readonly TimeSpan s_reportGrace = TimeSpan.FromSeconds(5);

    // Trainers finish and write their personal models after the aggregator's end.
    private static readonly TimeSpan s_personalGrace = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_fetchPause = TimeSpan.FromSeconds(10);

    private TimeSpan? _doneSince;
    private TimeSpan _nextFetch;

    /// <summary>The top aggregator's latest report of the job's state.</summary>
    public TopAggregatorReport? Report { get; set; }

    private JobReading Reading => places.Reading;

    private IEnumerable<WorkerRecord> Tops => record.Workers.Where(Reading.IsTop);

    private bool IsPersonalModelOpen =>
        Reading.Job?.Personal is not null
        && record.Workers.Exists(static worker => worker is { Phase: WorkPhase.Running, MissingWhy: null });

    // An aggregator knows only the workers that are placed on an agent.
    private bool HasNoPlacedLearner =>
        record.Workers.FindAll(Reading.IsLearner) is { Count: > 0 } learners && learners.TrueForAll(worker => worker.Agent is null);

    /// <summary>The last checkpoint of a job whose aggregators are done, with its agent, while the controller lacks it.</summary>
    public (string Agent, CheckpointNote Note)? Awaited =>
        record.LastCheckpoint is { } last
        && record.Lacks(last)
        && record.Workers.Find(worker => worker.Id == last.Worker) is { Phase: WorkPhase.Done, Agent: { } agent }
            ? (agent, last)
            : null;

    /// <summary>Notes the last checkpoint of a top aggregator. Of several aggregators, one whose checkpoint is stored is enough.</summary>
    public void NoteLast(CheckpointNote last)
    {
        if (record.LastCheckpoint is not { } known || known.Worker == last.Worker || !record.Lacks(last))
        {
            record.LastCheckpoint = last;
        }
    }

    /// <summary>Ends the job, unless it has ended.</summary>
    public void End(JobPhase outcome, string reason, Moment now)
    {
        if (record.Outcome is null)
        {
            record.Outcome = outcome;
            record.Reason = reason;
            record.OverSince = now.World;
        }
    }

    /// <summary>True if no connected agent works on the job any more, or the agents had enough time to stop.</summary>
    public bool IsQuiet(FleetView fleet, Moment now) =>
        now.World - record.OverSince >= options.StopGrace
        || !fleet.Agents.Any(agent => agent.IsUp && agent.Works(record.Job, record.Generation));

    /// <summary>Ends the job if it was stopped, has passed its deadline, cannot succeed, or is done.</summary>
    public void Judge(Moment now, Effects effects, bool isCheckpointArriving)
    {
        var terms = Reading.FleetSettings;
        if (record.Wish is DesiredState.Stop or DesiredState.Delete)
        {
            End(JobPhase.Stopped, "on demand", now);
        }
        else if (IsPast(terms.Deadline, now, effects))
        {
            End(JobPhase.Stopped, $"its deadline of {terms.Deadline:g} has passed; its last checkpoint is kept", now);
        }
        else if (record.Document is null && IsPast(terms.Patience, now, effects))
        {
            End(JobPhase.Refused, record.Reason ?? "no agent was online to run it", now);
        }
        else if (!record.HasLearned && HasNoPlacedLearner && Tops.Any(top => top.Phase == WorkPhase.Failed))
        {
            End(JobPhase.Failed, JobReasons.WithUnplaced("no round had a quorum", record), now);
        }
        else if (
            record is { HasLearned: false, Document: not null }
            && (HasNoPlacedLearner || Tops.Any(top => top.Agent is null))
            && IsPast(terms.Patience, now, effects)
        )
        {
            End(JobPhase.Failed, JobReasons.WithUnplaced($"nothing was learned within fleet.patience ({terms.Patience:g})", record), now);
        }
        else if (!isCheckpointArriving)
        {
            JudgeDone(now, effects);
        }
    }

    private bool IsPast(TimeSpan? limit, Moment now, Effects effects)
    {
        if (limit is not { } span)
        {
            return false;
        }

        effects.Due(record.Submitted + span - now.World);
        return record.Submitted + span <= now.World;
    }

    // Prefers the aggregator's own doubts about its model. Uses the scores if the aggregator is of an earlier release or its report is
    // lost.
    private IReadOnlyList<string> Doubts() =>
        Report is { State: "completed", Reason: { Length: > 0 } reason } ? [reason]
        : Reading.Job is { } job && !ModelDoubts.IsJudged(job) ? []
        : ModelDoubts.Of(record.EvaluationRows, record.Matrix, record.Numbers);

    // The other sites end without one that is refused or keeps failing.
    private bool IsLeftOut(WorkerRecord worker) =>
        worker.Phase != WorkPhase.Done
        && (worker.MissingWhy == "refused" || (worker.MissingWhy == "failed" && worker.Failures > Reading.FleetSettings.Retries))
        && Reading.HasSites;

    private void JudgeDone(Moment now, Effects effects)
    {
        var last = Tops.ToList() is { Count: > 0 } tops ? tops : record.Workers.FindAll(worker => !IsLeftOut(worker));
        if (last.Count == 0 || (Reading.HasSites && HasNoPlacedLearner) || !last.TrueForAll(worker => worker.Phase == WorkPhase.Done))
        {
            _doneSince = null;
            return;
        }

        _doneSince ??= now.Own;
        if (Report?.State == "failed")
        {
            End(JobPhase.Failed, Report.Reason ?? "by its own stop rules", now);
        }
        else if (Awaited is var (agent, note))
        {
            Fetch(agent, note, now, effects);
        }
        else if (IsPersonalModelOpen && now.Own - _doneSince < s_personalGrace)
        {
            effects.Due(s_personalGrace - (now.Own - _doneSince.Value));
        }
        else if (Report?.State == "completed" || now.Own - _doneSince >= s_reportGrace)
        {
            var outcome = DoneSite.In(record, Reading.Job).Any(static site => site.Result is not null)
                ? $"each site's results stay on its gateway, in results/{record.Job}/"
                : JobReasons.WithModelRound($"after round {record.Round}", record);
            var reason = string.Join("; ", Doubts().Prepend(outcome));
            End(JobPhase.Completed, JobReasons.WithMissing(reason, record), now);
        }
        else
        {
            effects.Due(s_reportGrace - (now.Own - _doneSince.Value));
        }
    }

    private void Fetch(string agent, CheckpointNote note, Moment now, Effects effects)
    {
        if (now.Own >= _nextFetch)
        {
            _nextFetch = now.Own + s_fetchPause;
            effects.Checkpoints.Add((record.Job, agent, note));
        }

        effects.Due(_nextFetch - now.Own);
    }
}
