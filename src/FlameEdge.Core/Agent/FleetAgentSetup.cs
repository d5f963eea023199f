using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent;

/// <summary>The dependencies and settings of a fleet agent.</summary>
internal sealed record FleetAgentSetup
{
    /// <summary>The agent's properties at its start.</summary>
    public required AgentFacts Facts { get; init; }

    /// <summary>The bulletin on which the agent reads its task and publishes its state.</summary>
    public required IBulletin Bulletin { get; init; }

    /// <summary>Reports whether the broker is reachable.</summary>
    public required IContact Contact { get; init; }

    /// <summary>
    /// Opens the backends for one worker, or for one job's <c>spec</c> channel, which uses the first backend. They are disposed when that
    /// worker or channel ends.
    /// </summary>
    public required Func<IReadOnlyList<IChannelBackend>> OpenBackends { get; init; }

    /// <summary>The agent's own durable state.</summary>
    public required IStateStore State { get; init; }

    /// <summary>The same state for the number of the start. It may keep a change in memory, so that the agent joins on any disk.</summary>
    internal IStateStore? StartState { get; init; }

    /// <summary>The folders in which its jobs store their state.</summary>
    public required IJobFolders Folders { get; init; }

    /// <summary>The role programs that this agent can run.</summary>
    public required RoleCatalog Roles { get; init; }

    /// <summary>The engines that train and score models, the preferred one first.</summary>
    public required IReadOnlyList<IEngine> Engines { get; init; }

    /// <summary>Loads a dataset; safe to call from several workers at once.</summary>
    public required Func<DatasetSpec, CancellationToken, Task<Dataset>> LoadAsync { get; init; }

    /// <summary>Describes datasets and loads them by a common description; null to use only <see cref="LoadAsync"/>.</summary>
    public IDescribedDatasets? Datasets { get; init; }

    /// <summary>
    /// The full path of the only folder that jobs may read. Jobs may also read the files that they bring and the agent's declared datasets.
    /// </summary>
    public required string DataFolder { get; init; }

    /// <summary>
    /// Returns the gates that may hold work back. It is called at every check, because limits may change while the agent runs.
    /// </summary>
    public Func<IReadOnlyList<IWorkGate>> Gates { get; init; } = static () => [];

    /// <summary>
    /// Counts today's bytes to and from the broker; null to count nothing. The count is saved every minute and when the agent stops.
    /// </summary>
    public ByteBudget? Bytes { get; init; }

    /// <summary>
    /// Returns the rules for senders. It is called for every task, because the owner may change them while the agent runs.
    /// </summary>
    public Func<SenderRules> Senders { get; init; } = static () => SenderRules.Open;

    /// <summary>Returns the program's own reason to refuse a task, or null to accept it.</summary>
    public Func<AgentTask, string?> Refuses { get; init; } = static _ => null;

    /// <summary>Returns an observer that stores the results of a job whose top aggregator runs here, or null to store none.</summary>
    public Func<JobPlan, WorkerPlan, IJobObserver?> ResultsOf { get; init; } = static (_, _) => null;

    /// <summary>Measures the gateway's memory, processor and temperature; null to measure nothing.</summary>
    public IDeviceVitals? Vitals { get; init; }

    /// <summary>Returns the telemetry figures that are due, or null if none are. It is called before each metrics message.</summary>
    public Func<IReadOnlyDictionary<string, TelemetryFigures>?> Telemetry { get; init; } = static () => null;

    /// <summary>Returns the figures of the agent's monitors, or null if there are none. It is called before each metrics message.</summary>
    public Func<LiveFigures?> Live { get; init; } = static () => null;

    /// <summary>The models of jobs that the agent uses on live data; null if it uses none.</summary>
    public JobModels? Models { get; init; }

    /// <summary>Clock and timers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Creates the loggers. By default, nothing is logged.</summary>
    public ILoggerFactory Loggers { get; init; } = NullLoggerFactory.Instance;

    /// <summary>False if the agent is cancelled because another part of its program has failed.</summary>
    internal Func<bool> IsStopWanted { get; init; } = static () => true;

    /// <summary>Releases the memory of workers that have ended.</summary>
    internal MemoryReturn Memory { get; init; } = MemoryReturn.Shared;

    /// <summary>Returns the bytes in a job's folder.</summary>
    internal Func<JobKey, long> SizeOf { get; init; } = static _ => 0;

    /// <summary>Returns an observer that stores a trainer's personal model or a site's model, or null to store none.</summary>
    internal Func<JobPlan, WorkerPlan, IJobObserver?> PersonalResultsOf { get; init; } = static (_, _) => null;

    /// <summary>The fewest rows that a message for a job may rest on.</summary>
    internal RowFloor Floor { get; init; } = RowFloor.Usual;

    /// <summary>What the agent gives to own loops.</summary>
    internal AgentLoops Loops { get; init; } = new();

    /// <summary>Identifies the gateway's present boot.</summary>
    internal string Boot { get; init; } = WorkerDeaths.ReadBoot();
}
