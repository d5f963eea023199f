using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Testing;

/// <summary>State in memory that a test can make refuse writes.</summary>
public sealed class FullDiskStore : IStateStore
{
    /// <summary>The message of a refused write.</summary>
    public const string Why = "the disk is full";

    private readonly MemoryStateStore _inner = new();

    /// <summary>True while commits fail.</summary>
    public bool RefusesCommits { get; set; }

    /// <summary>True while no blob can be put.</summary>
    public bool RefusesBlobs { get; set; }

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) => new Blobs(this, _inner.BlobsOf(worker));

    /// <inheritdoc/>
    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        _inner.ReadAsync(collection, key, cancellationToken);

    /// <inheritdoc/>
    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        _inner.ListAsync(collection, cancellationToken);

    /// <inheritdoc/>
    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        RefusesCommits ? throw new StateException(Why) : _inner.CommitAsync(changes, cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _inner.DisposeAsync();

    private sealed class Blobs(FullDiskStore disk, IBlobStore blobs) : IBlobStore
    {
        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            disk.RefusesBlobs ? throw new StateException(Why) : blobs.PutAsync(content, cancellationToken);

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => blobs.ReadAsync(hash, cancellationToken);

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken) => blobs.DeleteAsync(hash, cancellationToken);

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => blobs.ListAsync(cancellationToken);
    }
}
