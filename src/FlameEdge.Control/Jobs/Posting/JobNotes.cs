using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Requests;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Posting;

/// <summary>A job's retained messages.</summary>
internal static class JobNotes
{
    // A retained message holds 4 KiB, and letters of other scripts take up to three bytes each.
    private const int LongestReason = 700;
    private const int MaxSites = 10;
    private static readonly Dictionary<WorkPhase, string> s_phaseNames = Enum.GetValues<WorkPhase>()
        .ToDictionary(static phase => phase, static phase => phase.ToString().ToLowerInvariant());

    public static JobStatus Status(JobLife life, string controller, long epoch)
    {
        var record = life.Record;
        var status = new JobStatus
        {
            Job = record.Job,
            Generation = record.Generation,
            State = record.Phase,
            Reason = RetainedForm.Cut(RunNotes.WithVersion(life.Progress.Reason, record), LongestReason),
            Round = record.Round,
            Rounds = life.Job?.Rounds.Count ?? 0,
            IsLive = JobText.IsLive(record.Text) ? true : null,
            Accuracy = record.Accuracy,
            EvaluationRows = record.EvaluationRows,
            Coverage = record.Coverage,
            Matrix = record.Matrix,
            Numbers = record.Numbers,
            Loss = record.Loss,
            Metrics = record.Metrics,
            Importance = record.Importance,
            Delays = record.Delays,
            Workers = new SortedDictionary<string, int>(
                record
                    .Workers.CountBy(worker => PhaseOf(worker, record.Phase), StringComparer.Ordinal)
                    .ToDictionary(StringComparer.Ordinal),
                StringComparer.Ordinal
            ),
            Missing = life.IsOver ? null : MissingWorkers.Listed(record),
            MissingCount =
                !life.IsOver && record.Workers.Count(worker => worker.MissingWhy is not null) is > 0 and var missing ? missing : null,
            Sites = DoneSite.In(record, life.Job).Take(MaxSites).ToList() is [_, ..] sites ? sites : null,
            Controller = controller,
            Epoch = epoch,
            Request = record.Request,
            Withdrawn = RequestMemory.Withdrawn(record),
        };
        status = RunNotes.AddTo(VersionNotes.AddTo(status, record, life.Progress.Gateways), life);
        return life.IsOver ? VersionNotes.WithScoredVersion(status, record) : status;
    }

    public static JobSummary Summary(JobLife life)
    {
        var record = life.Record;
        var summary = new JobSummary
        {
            Job = record.Job,
            Title = life.Job?.Title is { Length: <= 200 } title ? title : record.Job,
            Generation = record.Generation,
            Rounds = life.Job?.Rounds.Count ?? 0,
            Workers = new SortedDictionary<string, int>(
                record.Workers.CountBy(worker => worker.Role.Value, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal),
                StringComparer.Ordinal
            ),
            Document = record.Document,
            Revision = record.Revision,
        };
        return VersionNotes.AddTo(summary, record);
    }

    // The controller reads no more reports after the end of a job, although some workers stop only then.
    private static string PhaseOf(WorkerRecord worker, JobPhase job) =>
        worker.Agent is null ? "unplaced"
        : worker.MissingWhy == "lost" ? "lost"
        : worker.RetryAt is not null ? "failed"
        : worker.Phase == WorkPhase.Running && job is JobPhase.Completed or JobPhase.Stopped or JobPhase.Failed ? "done"
        : s_phaseNames.GetValueOrDefault(worker.Phase ?? WorkPhase.Starting) ?? $"{worker.Phase}";
}
