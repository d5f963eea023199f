using FlameEdge.Topology;

namespace FlameEdge.State;

/// <summary>
/// Stored state of a worker: small JSON documents and large blobs. Completed calls survive <c>kill -9</c> and power cuts.
/// </summary>
/// <remarks>Thread-safe; one process at a time owns the folder.</remarks>
public interface IStateStore : IAsyncDisposable
{
    /// <summary>The blob store of a worker. Each worker has its own, so that it cannot delete a blob that another worker needs.</summary>
    IBlobStore BlobsOf(WorkerId worker);

    /// <summary>Reads a document; null if it does not exist.</summary>
    ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken);

    /// <summary>All documents of a collection, by key.</summary>
    ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken);

    /// <summary>Applies all changes or none; durable on completion.</summary>
    /// <exception cref="Diagnostics.StateException">The folder cannot be written; nothing was changed.</exception>
    ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken);
}

/// <summary>One change of a document.</summary>
/// <param name="Collection">Letters, digits and underscores.</param>
/// <param name="Key">Any text without a slash.</param>
/// <param name="Document">JSON or other bytes, or null to delete. A manifest must be JSON.</param>
/// <param name="IsManifest">
/// True if the document is needed to rebuild a damaged database. It is then also stored as a separate file.
/// </param>
public sealed record StateChange(string Collection, string Key, ReadOnlyMemory<byte>? Document, bool IsManifest = false);
