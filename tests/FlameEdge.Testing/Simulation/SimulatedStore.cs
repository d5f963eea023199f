using System.Buffers;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>State in memory that can be copied, as a backup or as what a power cut leaves.</summary>
internal sealed class SimulatedStore : IStateStore
{
    private readonly ConcurrentDictionary<(string Collection, string Key), byte[]> _documents;
    private readonly ConcurrentDictionary<(WorkerId Worker, string Hash), byte[]> _blobs;

    /// <param name="original">The store to copy. Its program must be at rest.</param>
    public SimulatedStore(SimulatedStore? original = null)
    {
        _documents = new(original?._documents ?? []);
        _blobs = new(original?._blobs ?? []);
    }

    /// <summary>Commits wait for this task, as those of an agent wait for room on its disk.</summary>
    public Task Room { get; set; } = Task.CompletedTask;

    public int Items => _documents.Count + _blobs.Count;

    public long Bytes => _documents.Values.Concat(_blobs.Values).Sum(static bytes => bytes.LongLength);

    /// <summary>Gets each blob that is stored, with its hash.</summary>
    public Action<string, byte[]>? Stored { get; set; }

    public bool Has(WorkerId worker, string hash) => _blobs.ContainsKey((worker, hash));

    public IBlobStore BlobsOf(WorkerId worker) => new Blobs(_blobs, worker, Stored);

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        new(_documents.GetValueOrDefault((collection, key)));

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        new(List(collection));

    public IReadOnlyList<KeyValuePair<string, byte[]>> List(string collection)
    {
        lock (_documents)
        {
            return
            [
                .. _documents
                    .Where(entry => entry.Key.Collection == collection)
                    .Select(static entry => KeyValuePair.Create(entry.Key.Key, entry.Value))
                    .OrderBy(static entry => entry.Key, StringComparer.Ordinal),
            ];
        }
    }

    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        await Room.WaitAsync(cancellationToken);
        lock (_documents)
        {
            foreach (var change in changes)
            {
                if (change.Document is { } document)
                {
                    _documents[(change.Collection, change.Key)] = document.ToArray();
                }
                else
                {
                    _documents.TryRemove((change.Collection, change.Key), out _);
                }
            }
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private sealed class Blobs(
        ConcurrentDictionary<(WorkerId Worker, string Hash), byte[]> all,
        WorkerId worker,
        Action<string, byte[]>? stored
    ) : IBlobStore
    {
        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken)
        {
            var bytes = content.ToArray();
            var hash = Convert.ToHexStringLower(SHA256.HashData(bytes));
            all[(worker, hash)] = bytes;
            stored?.Invoke(hash, bytes);
            return new(hash);
        }

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => new(all.GetValueOrDefault((worker, hash)));

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken)
        {
            all.TryRemove((worker, hash), out _);
            return ValueTask.CompletedTask;
        }

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) =>
            new([.. all.Keys.Where(key => key.Worker == worker).Select(static key => key.Hash)]);
    }
}
