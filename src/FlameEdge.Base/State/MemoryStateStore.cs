using System.Buffers;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using FlameEdge.Topology;

namespace FlameEdge.State;

/// <summary>State in memory, for tests and for runs that are never resumed.</summary>
public sealed class MemoryStateStore : IStateStore
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<(string Collection, string Key), byte[]> _documents = [];
    private readonly ConcurrentDictionary<WorkerId, MemoryBlobStore> _blobs = new();

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) => _blobs.GetOrAdd(worker, _ => new MemoryBlobStore());

    /// <inheritdoc/>
    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return new(_documents.GetValueOrDefault((collection, key)));
        }
    }

    /// <inheritdoc/>
    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return new([
                .. _documents
                    .Where(pair => pair.Key.Collection == collection)
                    .Select(pair => KeyValuePair.Create(pair.Key.Key, pair.Value)),
            ]);
        }
    }

    /// <inheritdoc/>
    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            foreach (var change in changes)
            {
                if (change.Document is { } document)
                {
                    _documents[(change.Collection, change.Key)] = document.ToArray();
                }
                else
                {
                    _documents.Remove((change.Collection, change.Key));
                }
            }
        }

        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private sealed class MemoryBlobStore : IBlobStore
    {
        private readonly ConcurrentDictionary<string, byte[]> _blobs = new(StringComparer.Ordinal);

        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken)
        {
            var bytes = content.ToArray();
            var hash = Convert.ToHexStringLower(SHA256.HashData(bytes));
            _blobs[hash] = bytes;
            return new(hash);
        }

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => new(_blobs.GetValueOrDefault(hash));

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken)
        {
            _blobs.TryRemove(hash, out _);
            return ValueTask.CompletedTask;
        }

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => new([.. _blobs.Keys]);
    }
}
