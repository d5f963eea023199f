using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Repeating;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>The phase and the reason that a job shows to operators.</summary>
internal sealed class JobProgress(
    JobRecord record,
    WorkerPlaces places,
    JobMembers members,
    JobEnding ending,
    LastCheckpoints checkpoints,
    UpgradeHold hold,
    ControllerOptions options
)
{
    private const string Unconfirmed =
        "the task is not confirmed, and the controller repeats it. If this lasts, check the gateway's log, its rights and any bridge";

    private string? _unconfirmed;
    private string? _handover;

    /// <summary>Why the controller cannot serve the job; null if it can.</summary>
    public string? Obstacle { get; set; }

    /// <summary>True while a new version has no name. Scripts that wait for the job's end then wait for that too.</summary>
    public bool IsMakingModel { get; set; }

    /// <summary>The number of connected gateways that use each version, by its name.</summary>
    public IReadOnlyDictionary<string, int>? Gateways { get; set; }

    /// <summary>The stored reason, after the agents that have not confirmed their task.</summary>
    /// <remarks>The last checkpoint of a stopped run is missing while its agent is offline.</remarks>
    public string? Reason =>
        (_unconfirmed, record.Reason) switch
        {
            (null, { } reason) when record.Phase == JobPhase.Stopped => JobReasons.WithModelRound(reason, record),
            (null, { } reason) when _handover is not null => $"{reason}; {_handover}",
            ({ } agents, { } reason) => $"{agents}; {reason}",
            _ => _unconfirmed ?? record.Reason,
        };

    /// <summary>Updates the job's phase and reason. Returns true if the phase has changed.</summary>
    public bool Update(FleetView fleet, Moment now, Effects effects)
    {
        record.HasRun |= record.Document is not null && record.Workers.TrueForAll(HasStarted);
        MissingWorkers.Note(record, fleet, now);
        var shortage = record is { Outcome: null, HasRun: true } ? QuorumCheck.Shortage(record, places.Reading) : null;
        var before = record.Phase;
        record.Phase = PhaseNow(fleet, now, shortage is not null);
        _unconfirmed = record.Outcome is null || record.Phase == JobPhase.Stopping ? UnconfirmedTasks(fleet) : null;
        _handover = record.Phase == JobPhase.Stopping ? AwaitedModel(checkpoints.Lacking(fleet)) : null;
        if (record.Outcome is null)
        {
            record.Reason = hold.Reason
                ?? (places.Reading, members.Warning) switch
                {
                    ({ LacksData: true }, { } warning) => warning,
                    ({ Fault: { } fault }, { } warning) => $"{warning}; {fault}",
                    var (reading, warning) => reading.Fault
                        ?? Obstacle
                        ?? (shortage is null ? null : JobReasons.WithRefused(shortage, record))
                        ?? AwaitedModel(ending.Awaited)
                        ?? WorkerReasons()
                        ?? warning
                        ?? RunNotes.Doubts(record, isCompleted: false).LastOrDefault(),
                };
        }
        else if (now.World - record.OverSince < options.StopGrace)
        {
            effects.Due(TimeSpan.FromSeconds(1));
        }

        return record.Phase != before;
    }

    private static bool HasStarted(WorkerRecord worker) =>
        worker.Phase is WorkPhase.Running or WorkPhase.Waiting or WorkPhase.Done or WorkPhase.Failed
        || worker is { Agent: null, Refused.Count: > 0 };

    private JobPhase PhaseNow(FleetView fleet, Moment now, bool isShort) =>
        record switch
        {
            { Outcome: JobPhase.Stopped } when !ending.IsQuiet(fleet, now) || checkpoints.AreAwaited(fleet, now) => JobPhase.Stopping,
            { Outcome: JobPhase.Completed, Phase: not JobPhase.Completed } when IsMakingModel => JobPhase.Running,
            { Outcome: { } outcome } => outcome,
            { Wish: DesiredState.Pause } => JobPhase.Paused,
            { Document: null } => JobPhase.Waiting,
            _ when isShort || hold.IsOn => JobPhase.Waiting,
            { HasRun: true } => JobPhase.Running,
            _ => JobPhase.Deploying,
        };

    private string? UnconfirmedTasks(FleetView fleet)
    {
        var late = fleet.Agents.Where(agent => agent.IsTaskOverdue && agent.SentTask?.Jobs.Any(work => work.Job == record.Job) == true);
        return JobReasons.Sentences(late.Select(static agent => (agent.Name, Unconfirmed))) is { Length: > 0 } text ? text : null;
    }

    private static string? AwaitedModel(IEnumerable<(string Agent, CheckpointNote Note)> awaited) =>
        awaited.Select(static one => $"waiting for the model of round {one.Note.Round} from {one.Agent}").FirstOrDefault();

    private string? WorkerReasons()
    {
        var held = record.Workers.Where(worker => worker is { Why: not null, Phase: not WorkPhase.Running and not WorkPhase.Done });
        return JobReasons.Sentences(held.Select(worker => (worker.Id, worker.Why!))) is { Length: > 0 } text ? text : null;
    }
}
