using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Loops;

/// <summary>The place where a loop runs.</summary>
internal sealed record LoopSite
{
    /// <summary>The trainer's name in the job.</summary>
    public required string Trainer { get; init; }

    public required WorkerId Worker { get; init; }

    /// <summary>The full path of the worker's dataset; null if it has none.</summary>
    public required string? Data { get; init; }

    /// <inheritdoc cref="ModelSpec.Settings"/>
    public required string Settings { get; init; }

    /// <summary>The folder in which a child process runs; null for the current one.</summary>
    public string? Folder { get; init; }

    /// <summary>The threads that the loop should use.</summary>
    public required int Threads { get; init; }

    /// <summary>The job's deadline and patience, from which the limits of a child process follow.</summary>
    public required RoundSpec Rounds { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Writes a line to a log that stays on this machine. The line may quote data.</summary>
    public required Action<string> Log { get; init; }

    /// <summary>Reports a line to the job's operator. The line must not quote data.</summary>
    public required Action<string> Say { get; init; }

    /// <summary>Logs that the loop ends although its worker has not seen the job complete.</summary>
    public void LogEarlyEnd() => Log($"the trainer '{Trainer}' ends without the job's result, because its worker has stopped or failed");

    /// <summary>Creates the error for a fault of the user's code.</summary>
    /// <param name="what">What the trainer did. It is sent to other machines.</param>
    /// <param name="detail">What the user's code has printed or thrown. It stays on this machine.</param>
    public UserCodeException Failed(string what, string? detail = null, Exception? inner = null) =>
        new(BuiltInKinds.Trainer, Trainer, $"{Worker}: the trainer '{Trainer}' {what}", inner) { Detail = detail };
}
