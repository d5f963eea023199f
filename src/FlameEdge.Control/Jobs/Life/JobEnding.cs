using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Federated.HeldOut;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Decides when a job has ended, and with which outcome.</summary>
internal sealed class JobEnding(
    JobRecord record,
    WorkerPlaces places,
    ResultWorkers results,
    TopReports reports,
    UpgradeHold hold,
    ControllerOptions options
)
{
    // The aggregator's report may arrive after its agent's "done", because they have different topics.
    private static readonly TimeSpan s_reportGrace = TimeSpan.FromSeconds(5);

    // Trainers finish and write their personal models after the aggregator's end.
    private static readonly TimeSpan s_personalGrace = TimeSpan.FromMinutes(10);

    // The members of a ring end together. One that has missed the last round waits for peers that have left.
    private static readonly TimeSpan s_ringGrace = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan s_fetchPause = TimeSpan.FromSeconds(10);

    private TimeSpan? _doneSince;
    private TimeSpan _nextFetch;

    private JobReading Reading => places.Reading;

    private IEnumerable<WorkerRecord> Tops => record.Workers.Where(Reading.IsTop);

    private WorkerRecord? Running => record.Workers.Find(static worker => worker is { Phase: WorkPhase.Running, MissingWhy: null });

    private bool IsPersonalModelOpen => Reading.Job?.Personal is not null && Running is not null;

    // After the aggregator's end, the result may need one deadline to reach an own loop, and its script has another one to save it.
    private TimeSpan? LoopGrace =>
        Reading.Job is { Method.RunsUserCode: true } job && Running is not null ? (2 * job.Rounds.Deadline) + s_ringGrace : null;

    // An aggregator knows only the workers that are placed on an agent.
    private bool HasNoPlacedLearner =>
        record.Workers.FindAll(Reading.IsLearner) is { Count: > 0 } learners && learners.TrueForAll(worker => worker.Agent is null);

    /// <summary>The last checkpoints that the controller lacks, of results whose top worker is done, with their agents.</summary>
    public IEnumerable<(string Agent, CheckpointNote Note)> Awaited
    {
        get
        {
            foreach (var (result, tops) in results.All)
            {
                if (
                    result.Run.Last is { } last
                    && result.Run.Lacks(last)
                    && tops.Find(top => top.Id == last.Worker) is { Phase: WorkPhase.Done, Agent: { } agent }
                )
                {
                    yield return (agent, last);
                }
            }
        }
    }

    /// <summary>Ends the pause between fetches, because the last one has succeeded.</summary>
    public void FetchNext() => _nextFetch = TimeSpan.Zero;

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
        else if (IsPast(record.Submitted + terms.Deadline, now, effects))
        {
            var reason = $"its deadline of {terms.Deadline:g} has passed; its last checkpoint is kept";
            End(JobPhase.Stopped, string.Join("; ", RunNotes.Doubts(record, isCompleted: false).Prepend(reason)), now);
        }
        else if (hold.IsOn)
        {
            _doneSince = null;
        }
        else if (record.Document is null && IsPast(hold.PatienceSince + terms.Patience, now, effects))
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
            && IsPast(hold.PatienceSince + terms.Patience, now, effects)
        )
        {
            End(JobPhase.Failed, JobReasons.WithUnplaced($"nothing was learned within fleet.patience ({terms.Patience:g})", record), now);
        }
        else if (!isCheckpointArriving)
        {
            JudgeDone(now, effects);
        }
    }

    private static bool IsPast(DateTimeOffset? limit, Moment now, Effects effects)
    {
        if (limit is not { } end)
        {
            return false;
        }

        effects.Due(end - now.World);
        return end <= now.World;
    }

    // Prefers the aggregator's own doubts about its model. Uses the scores if its report is lost.
    private IReadOnlyList<string> Doubts() =>
        Reasons("completed") is [_, ..] reasons ? reasons
        : Reading.Job is { } job && !ModelDoubts.IsJudged(job) ? []
        : ModelDoubts.Of(record.EvaluationRows, record.Matrix, record.Numbers);

    private List<string> Reasons(string state) =>
        [
            .. from one in results.All
            let report = reports.EndOf(one.Tops)
            where report?.State == state && report.Reason is { Length: > 0 }
            select results.All.Count > 1 ? $"{one.Result.Group ?? one.Result.Name}: {report.Reason}" : report.Reason,
        ];

    private bool IsDone() =>
        results.All.Count > 0
            ? results.All.All(static one => one.Tops.Exists(static top => top.Phase == WorkPhase.Done))
            : record.Workers.FindAll(worker => !IsLeftOut(worker)) is { Count: > 0 } last
                && !(Reading.HasSites && HasNoPlacedLearner)
                && last.TrueForAll(static worker => worker.Phase == WorkPhase.Done);

    // The other sites end without one that is refused or keeps failing.
    private bool IsLeftOut(WorkerRecord worker) =>
        worker.Phase != WorkPhase.Done
        && (worker.MissingWhy == "refused" || (worker.MissingWhy == "failed" && worker.Failures > Reading.FleetSettings.Retries))
        && Reading.HasSites;

    private void JudgeDone(Moment now, Effects effects)
    {
        var isFetching = Fetch(now, effects);
        if (!IsDone())
        {
            _doneSince = null;
            return;
        }

        _doneSince ??= now.Own;
        var ends = results.All.Select(one => reports.EndOf(one.Tops)?.State).ToList();
        var grace =
            IsPersonalModelOpen ? s_personalGrace
            : LoopGrace is { } ofLoops ? ofLoops
            : Tops.Any(static top => top is { Phase: not WorkPhase.Done, MissingWhy: null }) ? s_ringGrace
            : ends.Count == 0 || ends.Contains(null) ? s_reportGrace
            : TimeSpan.Zero;
        if (ends.Contains("failed"))
        {
            End(JobPhase.Failed, string.Join("; ", Reasons("failed").DefaultIfEmpty("by its own stop rules")), now);
        }
        else if (now.Own - _doneSince < grace)
        {
            effects.Due(grace - (now.Own - _doneSince.Value));
        }
        else if (!isFetching)
        {
            var outcome = DoneSite.In(record, Reading.Job).Any(static site => site.Result is not null)
                ? $"each site's results stay on its gateway, in results/{record.Job}/"
                : JobReasons.WithModelRound($"after round {record.Round}", record);
            var late = LoopGrace is null ? null : $"{Running?.Id} had not ended {grace:g} after the job, so a loop may lack the result";
            string?[] parts = [outcome, late, .. results.LeftGroups(), .. RunNotes.Doubts(record), .. Doubts()];
            var reason = string.Join("; ", parts.OfType<string>());
            End(JobPhase.Completed, JobReasons.WithMissing(reason, record), now);
        }
    }

    private bool Fetch(Moment now, Effects effects)
    {
        if (!Awaited.Any())
        {
            return false;
        }

        if (now.Own >= _nextFetch)
        {
            _nextFetch = now.Own + s_fetchPause;
            effects.Checkpoints.AddRange(Awaited.Select(wanted => (record.Job, wanted.Agent, wanted.Note)));
        }

        effects.Due(_nextFetch - now.Own);
        return true;
    }
}
