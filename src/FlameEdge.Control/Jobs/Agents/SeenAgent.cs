using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Metrics;
using FlameEdge.Control.Jobs.Repairing;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>What the controller knows about an agent from its messages.</summary>
internal sealed class SeenAgent(string name, TimeSpan? lostSince)
{
    private readonly Dictionary<(string Job, string Generation, string Worker, int Attempt), WorkReport> _reports = [];
    private WorkPhase? _phaseOfRest;

    public string Name { get; } = name;

    /// <summary>Set by <see cref="FleetView.Describe"/>, which keeps an index of the datasets.</summary>
    public AgentBirth? Birth { get; set; }

    public AgentState? State { get; private set; }

    public AliveNote? Alive { get; set; }

    /// <summary>
    /// When the agent counts as lost, on the controller's monotonic clock; null while it is online. Before that time its state is
    /// uncertain.
    /// </summary>
    public TimeSpan? LostSince { get; set; } = lostSince;

    /// <summary>When the agent's last metrics arrived, or when it was first seen, on the controller's monotonic clock.</summary>
    public TimeSpan? LastHeartbeatAt { get; set; }

    /// <summary>True if it counts as lost because its metrics stopped, though the broker still shows it as connected.</summary>
    public bool IsSilent { get; set; }

    /// <summary>Why the agent refuses its latest task; null if it does not.</summary>
    public string? Refusal { get; set; }

    /// <summary>The jobs in the agent's task that another controller has assigned.</summary>
    public IReadOnlyList<TaskJob> Foreign { get; set; } = [];

    /// <summary>A task of an earlier epoch whose withdrawn versions the controller has not read yet; null for none.</summary>
    public AgentTask? FormerTask { get; set; }

    /// <summary>The protocol number in the task of an earlier controller, even one without work; null if the broker has delivered none.</summary>
    public int? FormerProtocol { get; set; }

    /// <summary>True if the agent has another protocol number than the controller. It gets no new worker, model or vote.</summary>
    public bool IsOfOtherRelease => Birth is { Protocol: not Protocol.Number };

    /// <summary>The latest task that this controller sent to the agent; null for none.</summary>
    public AgentTask? SentTask { get; set; }

    /// <summary>The agent's metrics; null if it has published none, or there is no metrics listener.</summary>
    public AgentFigures? Figures { get; set; }

    public AgentLag Lag { get; } = new();

    /// <summary>True if the agent sends metrics, but has neither confirmed nor refused its task in time.</summary>
    public bool IsTaskOverdue =>
        Lag.Task is { Pace.Count: > 0 } late && ReferenceEquals(late.Sent, SentTask) && IsUp && ConfirmedTask is null && !HasRefusedTask;

    public bool IsDraining { get; set; }

    /// <summary>True if the agent is online, as far as the broker knows.</summary>
    public bool IsUp => LostSince is null;

    /// <summary>True if the agent is online, has sent its birth message and may get new work.</summary>
    public bool IsCandidate => IsUp && Birth is not null && !IsDraining;

    /// <summary>The latest task, if the agent has confirmed it; otherwise null.</summary>
    public AgentTask? ConfirmedTask => SentTask is { } task && State?.Epoch == task.Epoch && State.Revision == task.Revision ? task : null;

    /// <summary>True if the agent has refused a task since the latest one was sent.</summary>
    public bool HasRefusedTask { get; set; }

    /// <summary>The runs that have a folder on the agent, by its state and by the task of an earlier controller.</summary>
    public IEnumerable<RunName> Runs =>
        Foreign
            .Select(static task => $"{task.Job}.{task.Generation}")
            .Concat(State?.Work.Select(static work => $"{work.Job}.{work.Generation}") ?? [])
            .Union(State?.SetAside ?? [])
            .Select(RunName.Read)
            .OfType<RunName>();

    /// <summary>Stores the state that the agent has reported.</summary>
    public void TakeState(AgentState state)
    {
        State = state;
        if (ConfirmedTask is not null)
        {
            Refusal = null;
            HasRefusedTask = false;
        }

        _phaseOfRest = RestOf(state);
        _reports.Clear();
        foreach (var report in state.Work)
        {
            _reports[(report.Job, report.Generation, report.Worker, report.Attempt)] = report;
        }
    }

    /// <summary>
    /// True if the agent's state has changed in a way that needs a decision soon. Progress, such as a worker's new round, does not count.
    /// </summary>
    public bool HasNewsSince(AgentState? before) =>
        !ReferenceEquals(before, State)
        && (
            before is not { WorkCount: null }
            || State is not { WorkCount: null } state
            || (before.Incarnation, before.Epoch, before.Revision) != (state.Incarnation, state.Epoch, state.Revision)
            || !before.Work.Select(WithoutProgress).SequenceEqual(state.Work.Select(WithoutProgress))
        );

    /// <summary>The agent's latest report on a worker's attempt; null if there is none.</summary>
    public WorkReport? ReportOf(string job, string generation, WorkerRecord worker) =>
        _reports.GetValueOrDefault((job, generation, worker.Id, worker.Attempt)) ?? UnlistedReportOf(job, generation, worker);

    /// <summary>True if the agent reports running work for this job.</summary>
    public bool Works(string job, string generation) =>
        (IsUnderWay(_phaseOfRest) && Confirmed(job, generation) is not null)
        || State?.Work.Any(report => report.Job == job && report.Generation == generation && IsUnderWay(report.Phase)) == true;

    /// <summary>True if the agent has confirmed a task without this worker, and the worker has ended its last step.</summary>
    public bool HasGivenUp(string job, string generation, string worker) =>
        ConfirmedTask is not null
        && Confirmed(job, generation)?.Workers.ContainsKey(worker) != true
        && State is { } state
        && !state.Work.Any(report => report.Job == job && report.Generation == generation && report.Worker == worker);

    public bool Announces(string dataset) => Birth?.Datasets.Any(known => known.Name == dataset) == true;

    private static (WorkReport, int?) WithoutProgress(WorkReport report) =>
        (report with { Round = null, Known = null, Alone = null }, report.Alone?.Count);

    private static bool IsUnderWay(WorkPhase? phase) => phase is WorkPhase.Starting or WorkPhase.Running or WorkPhase.Waiting;

    // A long state lists only the workers that fit, but counts all. The rest are in the one phase whose count exceeds its listed workers.
    private static WorkPhase? RestOf(AgentState state)
    {
        if (state.WorkCount is null)
        {
            return null;
        }

        var listed = state.Work.CountBy(report => report.Phase).ToDictionary();
        var more = Enum.GetValues<WorkPhase>()
            .Where(phase => state.WorkCount.GetValueOrDefault(phase.ToString().ToLowerInvariant()) > listed.GetValueOrDefault(phase))
            .ToList();
        return more is [var only] ? only : null;
    }

    private WorkReport? UnlistedReportOf(string job, string generation, WorkerRecord worker) =>
        _phaseOfRest is { } phase
        && Confirmed(job, generation)?.Workers.TryGetValue(worker.Id, out var attempt) is true
        && attempt == worker.Attempt
            ? new()
            {
                Job = job,
                Generation = generation,
                Worker = worker.Id,
                Attempt = attempt,
                Phase = phase,
            }
            : null;

    /// <summary>
    /// The job's part of the latest task, if the agent has confirmed that task; otherwise null. An older task may lack some workers.
    /// </summary>
    public TaskJob? Confirmed(string job, string generation) =>
        ConfirmedTask?.Jobs.FirstOrDefault(work => work.Job == job && work.Generation == generation);
}
