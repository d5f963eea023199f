using FlameEdge.Models.Description;
using FlameEdge.Mqtt;
using FlameEdge.Trainers;

namespace FlameEdge.Running;

/// <summary>How a job is to run in this process.</summary>
internal sealed record RunRequest
{
    /// <summary>The options for the connection to the broker.</summary>
    public required MqttOptions Mqtt { get; init; }

    /// <summary>True if a broker was named. Otherwise the embedded broker is used.</summary>
    public required bool HasBroker { get; init; }

    /// <summary>True if all channels stay in this process, regardless of the job's settings, and nothing is published.</summary>
    public bool IsInProcess { get; init; }

    /// <summary>True if updates are not stored, and trainers share the engine's models.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>The embedded broker's port; 0 for a free one.</summary>
    public int Port { get; init; }

    /// <summary>The workers to run here; empty for all.</summary>
    public IReadOnlyList<string> Workers { get; init; } = [];

    /// <summary>The folder of results and state.</summary>
    public required string Out { get; init; }

    /// <summary>True to continue the earlier run in the folder.</summary>
    public bool IsResume { get; init; }

    /// <summary>The remedies that error messages suggest if the folder already has a run.</summary>
    public FolderRemedies Remedies { get; init; } = FolderRemedies.OfCommands;

    /// <summary>The job to store; null if it has no text.</summary>
    public StoredJob? Job { get; init; }

    /// <summary>Gets the path under which the job is saved beside the results, or null if it is not.</summary>
    public Action<string?>? JobSaved { get; init; }

    /// <summary>Gives the planner's doubts about a model that was learned from such data; null if it has none.</summary>
    public Func<DataDescription?, IEnumerable<string>>? Doubts => Job is null ? null : Job.DoubtsAbout;

    /// <inheritdoc cref="Hosting.JobSetup.NeedsTwoClasses"/>
    public bool NeedsTwoClasses { get; init; }

    /// <summary>The commands that run as trainers.</summary>
    public IReadOnlyList<TrainerCommand> Trainers { get; init; } = [];

    /// <summary>The loader with which the caller has examined the data; null if it has not.</summary>
    public Models.Loading.DatasetLoader? Loader { get; init; }

    /// <summary>Clock and timers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The path of an earlier result whose verdicts this run repeats; null for none.</summary>
    public string? Replay { get; init; }

    /// <summary>The path of the file that configures the telemetry datasets; null for none.</summary>
    public string? Telemetry { get; init; }

    /// <summary>True to write the result as JSON to standard output, and progress to standard error.</summary>
    public bool IsJson { get; init; }
}
