using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>The state of an agent's monitors. While the disk fails, changes wait in memory. Thread-safe.</summary>
/// <remarks>A commit fails only when that memory is full. What needs the disk uses <see cref="Durable"/>.</remarks>
/// <param name="disk">The underlying store. The caller disposes it.</param>
/// <param name="maxBytes">The memory for changes. It holds about a day of history for 100 devices.</param>
internal sealed partial class BufferedStateStore(IStateStore disk, TimeProvider time, ILogger logger, long maxBytes = 8 << 20) : IStateStore
{
    /// <summary>The time between two attempts to store what waits.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // The pages of a commit are in memory until it ends.
    private const int HistoryAtOnce = 256;

    // How long a fault stays reported. On a full disk, small writes succeed between failures, and monitors write at least once a minute.
    private static readonly TimeSpan s_remembered = TimeSpan.FromMinutes(2);

    private readonly AsyncLock _writing = new();
    private readonly WaitingChanges _waiting = new(maxBytes);
    private readonly Lock _gate = new();
    private StateException? _fault;
    private long _failedAt;
    private bool _hasWrittenSince;

    /// <summary>Why the state cannot be written; null while it can.</summary>
    public StateException? Fault
    {
        get
        {
            lock (_gate)
            {
                return _hasWrittenSince && time.GetElapsedTime(_failedAt) >= s_remembered ? null : _fault;
            }
        }
    }

    /// <summary>The same state, but a commit fails unless it is on the disk.</summary>
    public IStateStore Durable => new DurableView(this);

    /// <summary>True if a change of this collection is not on the disk.</summary>
    public bool IsWaiting(string collection) => !_waiting.IsEmpty && _waiting.Where(change => change.Collection == collection).Count > 0;

    public IBlobStore BlobsOf(WorkerId worker) => disk.BlobsOf(worker);

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        _waiting.Find(collection, key) is { } change ? new(change.Document?.ToArray()) : disk.ReadAsync(collection, key, cancellationToken);

    public async ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken)
    {
        var changes = _waiting.Where(change => change.Collection == collection);
        var stored = await disk.ListAsync(collection, cancellationToken);
        var changed = changes.Where(static change => change.Document is not null);
        return changes.Count == 0
            ? stored
            :
            [
                .. stored
                    .ExceptBy(changes.Select(static change => change.Key), static row => row.Key, StringComparer.Ordinal)
                    .Concat(changed.Select(static change => KeyValuePair.Create(change.Key, change.Document.GetValueOrDefault().ToArray())))
                    .OrderBy(static row => row.Key, StringComparer.Ordinal),
            ];
    }

    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        using var held = await _writing.EnterAsync(cancellationToken);
        if (_waiting.IsEmpty && await TryAsync(WriteAsync(changes, cancellationToken)))
        {
            return;
        }

        var hadDropped = _waiting.HasDropped;
        if (!_waiting.TryAdd(changes))
        {
            throw new StateException($"{_fault?.Message} The memory for further changes is full.", _fault);
        }

        if (_waiting.HasDropped && !hadDropped)
        {
            LogDropped(maxBytes >> 20);
        }
    }

    /// <summary>Stores what waits, until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Pause, time, cancellationToken);
            await FlushAsync(cancellationToken);
        }
    }

    /// <summary>Stores what waits, if the disk allows it.</summary>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        using var held = await _writing.EnterAsync(cancellationToken);
        if (!_waiting.IsEmpty && await TryAsync(WriteWaitingAsync(withHistory: true, cancellationToken)))
        {
            LogStored();
        }
    }

    /// <summary>Makes a last attempt to store what waits.</summary>
    public async ValueTask DisposeAsync()
    {
        await FlushAsync(CancellationToken.None);
        if (!_waiting.IsEmpty)
        {
            LogLost();
        }
    }

    private static async ValueTask<bool> TryAsync(ValueTask write)
    {
        try
        {
            await write;
            return true;
        }
        catch (StateException)
        {
            return false;
        }
    }

    // All changes but the history are one commit, so that the state on the disk is that of one moment.
    private async ValueTask WriteWaitingAsync(bool withHistory, CancellationToken cancellationToken)
    {
        StateChange[] others = [.. _waiting.Where(static change => !WaitingChanges.IsHistory(change))];
        foreach (var part in _waiting.Where(change => withHistory && WaitingChanges.IsHistory(change)).Chunk(HistoryAtOnce).Prepend(others))
        {
            await WriteAsync(part, cancellationToken);
            _waiting.Remove(part);
        }
    }

    private async ValueTask WriteAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        if (changes.Count == 0)
        {
            return;
        }

        try
        {
            await disk.CommitAsync(changes, cancellationToken);
            lock (_gate)
            {
                _hasWrittenSince = true;
            }
        }
        catch (StateException error)
        {
            Note(error);
            throw;
        }
    }

    // Keeps the first reason, because each new reason would cause another message.
    private void Note(StateException error)
    {
        lock (_gate)
        {
            var known = Fault;
            _fault = known ?? error;
            _failedAt = time.GetTimestamp();
            _hasWrittenSince = false;
            if (known is null)
            {
                LogKept(error.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Why} The agent keeps its changes in memory, and goes on watching.")]
    private partial void LogKept(string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Megabytes} MB of changes wait for the disk, so the oldest history is dropped.")]
    private partial void LogDropped(long megabytes);

    [LoggerMessage(Level = LogLevel.Information, Message = "The changes that waited for the disk are stored.")]
    private partial void LogStored();

    [LoggerMessage(Level = LogLevel.Error, Message = "The agent stops, and the changes that waited for the disk are lost.")]
    private partial void LogLost();

    private sealed class DurableView(BufferedStateStore store) : IStateStore
    {
        public IBlobStore BlobsOf(WorkerId worker) => store.BlobsOf(worker);

        public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
            store.ReadAsync(collection, key, cancellationToken);

        public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
            store.ListAsync(collection, cancellationToken);

        public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
        {
            using var held = await store._writing.EnterAsync(cancellationToken);
            await store.WriteWaitingAsync(withHistory: false, cancellationToken);
            await store.WriteAsync(changes, cancellationToken);
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
