using System.Buffers;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A worker's disk, with what lies on it.</summary>
internal sealed class CountedState : IStateStore
{
    private MemoryStateStore _inner = new();
    private readonly Dictionary<string, int> _sizes = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>Bytes of all documents and blobs at the moment.</summary>
    public long Bytes { get; private set; }

    /// <summary>The most that ever lay there since it was asked last.</summary>
    public long Peak { get; private set; }

    /// <summary>Bytes written so far.</summary>
    public long Written { get; private set; }

    /// <summary>Documents and blobs.</summary>
    public int Keys => _sizes.Count;

    /// <summary>Begins a new peak.</summary>
    public void Rest() => Peak = Bytes;

    public IBlobStore BlobsOf(WorkerId worker) => new Blobs(this, _inner.BlobsOf(worker));

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        _inner.ReadAsync(collection, key, cancellationToken);

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        _inner.ListAsync(collection, cancellationToken);

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        foreach (var change in changes)
        {
            Note($"{change.Collection}/{change.Key}", change.Document?.Length);
        }

        return _inner.CommitAsync(changes, cancellationToken);
    }

    /// <summary>Deletes everything.</summary>
    public async ValueTask DisposeAsync()
    {
        await _inner.DisposeAsync();
        _inner = new();
    }

    private void Note(string key, int? size)
    {
        lock (_gate)
        {
            _sizes.Remove(key, out var former);
            Bytes += (size ?? 0) - former;
            Written += size ?? 0;
            Peak = Math.Max(Peak, Bytes);
            if (size is { } there)
            {
                _sizes[key] = there;
            }
        }
    }

    private sealed class Blobs(CountedState disk, IBlobStore inner) : IBlobStore
    {
        public async ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken)
        {
            var name = await inner.PutAsync(content, cancellationToken);
            disk.Note(name, (int)content.Length);
            return name;
        }

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => inner.ReadAsync(hash, cancellationToken);

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken)
        {
            disk.Note(hash, null);
            return inner.DeleteAsync(hash, cancellationToken);
        }

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => inner.ListAsync(cancellationToken);
    }
}
