using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>A store whose files cannot be read for a while.</summary>
internal sealed class UnreadableStore : IStateStore
{
    private readonly MemoryStateStore _inner = new();

    public bool IsUnreadable { get; set; }

    public IBlobStore BlobsOf(WorkerId worker) => new Blobs(this, _inner.BlobsOf(worker));

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        _inner.ReadAsync(collection, key, cancellationToken);

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        _inner.ListAsync(collection, cancellationToken);

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        _inner.CommitAsync(changes, cancellationToken);

    public ValueTask DisposeAsync() => _inner.DisposeAsync();

    private sealed class Blobs(UnreadableStore disk, IBlobStore blobs) : IBlobStore
    {
        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            blobs.PutAsync(content, cancellationToken);

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) =>
            disk.IsUnreadable ? throw new StateException("the disk cannot be read") : blobs.ReadAsync(hash, cancellationToken);

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken) => blobs.DeleteAsync(hash, cancellationToken);

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => blobs.ListAsync(cancellationToken);
    }
}
