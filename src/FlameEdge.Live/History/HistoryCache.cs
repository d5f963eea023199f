using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Live.History;

/// <summary>
/// A monitor's view of the state that keeps the parts of its history in memory during a backlog. Each fit reads a week of parts, and a
/// backlog has many fits a second. Not thread-safe.
/// </summary>
/// <param name="state">The state. Only this view writes the monitor's parts. The caller disposes it.</param>
/// <param name="isNeeded">Returns true during a backlog.</param>
internal sealed class HistoryCache(IStateStore state, Func<bool> isNeeded) : IStateStore
{
    // A week of about 25 devices with ten values each.
    private const long MaxBytes = 16 << 20;
    private const int BytesOfEntry = 128;

    private readonly Dictionary<string, byte[]?> _parts = new(StringComparer.Ordinal);
    private long _bytes;

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) => state.BlobsOf(worker);

    /// <inheritdoc/>
    public async ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        if (collection != LiveHistory.Collection || !IsInUse())
        {
            return await state.ReadAsync(collection, key, cancellationToken);
        }

        if (!_parts.TryGetValue(key, out var part))
        {
            part = await state.ReadAsync(collection, key, cancellationToken);
            if (_bytes < MaxBytes)
            {
                _parts[key] = part;
                _bytes += SizeOf(part);
            }
        }

        return part;
    }

    /// <inheritdoc/>
    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        state.ListAsync(collection, cancellationToken);

    /// <inheritdoc/>
    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        foreach (var change in changes.Where(static change => change.Collection == LiveHistory.Collection))
        {
            _bytes -= _parts.Remove(change.Key, out var part) ? SizeOf(part) : 0;
        }

        return state.CommitAsync(changes, cancellationToken);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static long SizeOf(byte[]? part) => BytesOfEntry + (part?.Length ?? 0);

    private bool IsInUse()
    {
        var isInUse = isNeeded();
        if (!isInUse && _parts.Count > 0)
        {
            _parts.Clear();
            _parts.TrimExcess();
            _bytes = 0;
        }

        return isInUse;
    }
}
