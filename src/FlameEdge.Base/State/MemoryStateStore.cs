using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlameEdge.Topology;

namespace FlameEdge.State;

/// <summary>State in memory, for tests and for runs that are never resumed.</summary>
internal sealed class MemoryStateStore : IStateStore
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Dictionary<string, byte[]>> _collections = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<WorkerId, MemoryBlobStore> _blobs = new();

    public IBlobStore BlobsOf(WorkerId worker) => _blobs.GetOrAdd(worker, _ => new MemoryBlobStore());

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return new(DocumentsOf(collection).GetValueOrDefault(key));
        }
    }

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return new([.. DocumentsOf(collection).OrderBy(static pair => pair.Key, StringComparer.Ordinal)]);
        }
    }

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            foreach (var change in changes)
            {
                if (change.Document is { } document)
                {
                    DocumentsOf(change.Collection)[change.Key] = document.ToArray();
                }
                else
                {
                    DocumentsOf(change.Collection).Remove(change.Key);
                }
            }
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private Dictionary<string, byte[]> DocumentsOf(string collection) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_collections, collection, out _) ??= new(StringComparer.Ordinal);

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
