using FlameEdge.Channels;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Hosting;

/// <summary>The dependencies and settings that a process needs to run workers of a job.</summary>
internal sealed record JobSetup
{
    /// <summary>The job and all its workers.</summary>
    public required JobPlan Plan { get; init; }

    /// <summary>The workers that this process runs; null for all.</summary>
    public IReadOnlyList<WorkerId>? Workers { get; init; }

    /// <summary>The programs that roles can name.</summary>
    public required RoleCatalog Roles { get; init; }

    /// <summary>The engines that train and score models. The first one is used if the job names none.</summary>
    public required IReadOnlyList<IEngine> Engines { get; init; }

    /// <summary>Loads a dataset. Several workers may call it at the same time.</summary>
    public required Func<DatasetSpec, CancellationToken, Task<Dataset>> LoadAsync { get; init; }

    /// <summary>Describes datasets and loads them by a common description; null to use only <see cref="LoadAsync"/>.</summary>
    public IDescribedDatasets? Datasets { get; init; }

    /// <inheritdoc cref="RoleContext.Floor"/>
    internal RowFloor Floor { get; init; }

    /// <summary>Durable state of this process.</summary>
    public required IStateStore State { get; init; }

    /// <summary>The channel backends, by the name that a job gives them.</summary>
    public required IReadOnlyDictionary<string, IChannelBackend> Backends { get; init; }

    /// <summary>Receives the job's log lines, rounds and events.</summary>
    public required IJobObserver Observer { get; init; }

    /// <summary>Processor threads that training and scoring use at the same time; null for one per core.</summary>
    public int? ComputeLimit { get; init; }

    /// <summary>
    /// A gate that several runners of one process share for computing; null to create one with <see cref="ComputeLimit"/>.
    /// </summary>
    public ComputeGate? Compute { get; init; }

    /// <summary>
    /// The workers' incarnations are above this number. A fleet puts the placement's attempt into the upper 32 bits, so a moved worker is
    /// newer than all its earlier runs.
    /// </summary>
    public long IncarnationFloor { get; init; }

    /// <summary>Whether an ONNX file learns only the tensors of older versions, as a controller has decided; null to ask the state.</summary>
    internal bool? HasFormerTensors { get; init; }

    /// <summary>True if updates are not stored, and trainers share the engine's models. Allowed only if all workers run here.</summary>
    internal bool IsSimulated { get; init; }

    /// <summary>Verdicts of a former run that are to be repeated; null for a new run.</summary>
    public ReplayScript? Replay { get; init; }

    /// <summary>The model that the job's top aggregator starts from; null for one from the job's seed.</summary>
    internal IStartModel? Start { get; init; }

    /// <summary>Called with a description of what a running worker lacks, or with null if it lacks nothing.</summary>
    internal Action<string?> Lacks { get; init; } = static _ => { };

    /// <summary>Called with a live site's knowledge of each class.</summary>
    internal Action<IReadOnlyList<SiteClass>> Knows { get; init; } = static _ => { };

    /// <summary>The agent's own store; null outside a fleet.</summary>
    internal LastingState? Lasting { get; init; }

    /// <inheritdoc cref="MessageRoute"/>
    internal MessageRoute Route { get; init; } = MessageRoute.OfRun;

    /// <summary>Called after each round or batch that the worker has finished.</summary>
    internal Func<CancellationToken, Task> LearnedAsync { get; init; } = static _ => Task.CompletedTask;

    /// <summary>True to refuse a new classifier whose datasets have only one class, if this process reads them all.</summary>
    internal bool NeedsTwoClasses { get; init; }

    /// <summary>Takes the lines that must stay on this machine; null if <see cref="Observer"/> publishes no lines.</summary>
    internal Action<WorkerId, string>? LocalLog { get; init; }

    /// <summary>What the user's own loops get.</summary>
    internal LoopSetup Loops { get; init; } = new();

    /// <summary>Clock and timers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Creates the loggers. By default, nothing is logged.</summary>
    public ILoggerFactory Loggers { get; init; } = NullLoggerFactory.Instance;

    /// <summary>Writes a worker's line for the people at this machine. It is never published.</summary>
    internal void LogLocally(WorkerId worker, string line) => (LocalLog ?? Observer.Say)(worker, line);
}
