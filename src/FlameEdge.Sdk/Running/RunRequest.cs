using FlameEdge.Mqtt;

namespace FlameEdge.Running;

/// <summary>How a job is to run in this process.</summary>
internal sealed record RunRequest
{
    /// <summary>How the broker is met.</summary>
    public required MqttOptions Mqtt { get; init; }

    /// <summary>True where a broker was named; else it is the embedded one.</summary>
    public required bool HasBroker { get; init; }

    /// <summary>True where all channels stay in this process, whatever the job says, and nobody else hears of it.</summary>
    public bool IsInProcess { get; init; }

    /// <summary>True if updates are not stored, and trainers share the engine's models.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>The embedded broker's port; 0 for a free one.</summary>
    public int Port { get; init; }

    /// <summary>The workers to run here; empty for all.</summary>
    public IReadOnlyList<string> Workers { get; init; } = [];

    /// <summary>The folder of results and state.</summary>
    public required string Out { get; init; }

    /// <summary>Go on where an earlier run of the folder stopped.</summary>
    public bool IsResume { get; init; }

    /// <summary>What messages suggest where the folder has a run already.</summary>
    public FolderRemedies Remedies { get; init; } = new("continue it with --resume", "choose another folder with --out");

    /// <summary>Clock and timers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>A former result whose verdicts are repeated.</summary>
    public string? Replay { get; init; }

    /// <summary>The file of the telemetry that datasets are collected from; null for none.</summary>
    public string? Telemetry { get; init; }

    /// <summary>The result as JSON on standard output, progress on standard error.</summary>
    public bool IsJson { get; init; }
}

/// <summary>What can be done about a folder that has a run already, as the caller would do it.</summary>
/// <param name="Resume">How to continue that run.</param>
/// <param name="Another">How to choose another folder.</param>
internal sealed record FolderRemedies(string Resume, string Another);
