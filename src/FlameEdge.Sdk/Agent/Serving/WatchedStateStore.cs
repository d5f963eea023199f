using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Serving;

/// <summary>Notes when an agent's state cannot be written, so that the agent can report it. Thread-safe.</summary>
/// <param name="inner">The underlying store. The caller disposes it.</param>
internal sealed class WatchedStateStore(IStateStore inner, TimeProvider time) : IStateStore
{
    // How long a fault stays reported. On a full disk, small writes succeed between failures, and monitors write at least once a minute.
    private static readonly TimeSpan s_remembered = TimeSpan.FromMinutes(2);
    private const int LongestFault = 300;
    private readonly Lock _gate = new();
    private string? _fault;
    private long _failedAt;
    private bool _hasWrittenSince;

    /// <summary>Why the state cannot be written; null while it can.</summary>
    public string? Fault
    {
        get
        {
            lock (_gate)
            {
                return IsOver ? null : _fault;
            }
        }
    }

    private bool IsOver => _hasWrittenSince && time.GetElapsedTime(_failedAt) >= s_remembered;

    /// <summary>Records a failure. Keeps the first reason, because each new reason would cause another message.</summary>
    public void Note(StateException error)
    {
        lock (_gate)
        {
            _fault = (IsOver ? null : _fault) ?? error.Message[..Math.Min(error.Message.Length, LongestFault)];
            _failedAt = time.GetTimestamp();
            _hasWrittenSince = false;
        }
    }

    public IBlobStore BlobsOf(WorkerId worker) => inner.BlobsOf(worker);

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        inner.ReadAsync(collection, key, cancellationToken);

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        inner.ListAsync(collection, cancellationToken);

    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        try
        {
            await inner.CommitAsync(changes, cancellationToken);
        }
        catch (StateException error)
        {
            Note(error);
            throw;
        }

        lock (_gate)
        {
            _hasWrittenSince |= changes.Count > 0;
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
