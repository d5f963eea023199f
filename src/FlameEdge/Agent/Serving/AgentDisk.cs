using FlameEdge.LiteDb;
using FlameEdge.State;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>An agent's own state, which it can use on a full, read-only or slow disk too.</summary>
internal sealed class AgentDisk : IAsyncDisposable
{
    private readonly string _folder;
    private readonly LiteDbStateStore _database;
    private readonly string? _earlierLoss;
    private readonly TaskGroup _tasks;

    /// <param name="held">The lock of the agent's own folder, which this class releases.</param>
    /// <param name="progress">Called while a slow disk makes progress.</param>
    /// <exception cref="Diagnostics.StateException">This user may not write the state.</exception>
    public AgentDisk(FolderLock held, Action progress, TimeProvider time, ILogger logger)
    {
        _folder = held.Folder;
        LastActive = LiteDbStateStore.LastWriteIn(_folder);
        _database = LiteDbStateStore.OpenOnAnyDisk(held, new(progress, time), logger);
        _earlierLoss = LiteDbStateStore.LossIn(_folder);
        State = new(_database, time, logger);
        _tasks = new(FailureLog.Of(logger, "Storing the changes that wait for the disk"));
        _tasks.StartAndRestart(BufferedStateStore.Pause, time, State.RunAsync);
    }

    public BufferedStateStore State { get; }

    /// <summary>When the previous run last wrote its state; null for never.</summary>
    public DateTimeOffset? LastActive { get; }

    /// <summary>What a damaged database has cost; null for nothing.</summary>
    public string? Loss => _database.Loss ?? _earlierLoss;

    /// <summary>Why the state cannot be written, and what to do; null while it can.</summary>
    public string? Fault =>
        Check().Fault is { } fault ? $"the state in {_folder} cannot be written, because {fault}. {DiskState.RemedyOf(fault)}" : null;

    /// <summary>The fault, while the agent has not stored its start. It then takes no work.</summary>
    public string? StartFault => State.IsWaiting(AgentMemory.Collection) ? Fault : null;

    /// <summary>The state of the disk, with the cause of a failed write.</summary>
    public DiskState Check() => DiskState.Of(_folder).After(State.Fault);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await State.DisposeAsync();
        await _database.DisposeAsync();
    }
}
