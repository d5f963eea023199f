using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.State;

/// <summary>A state that accepts everything and stores nothing.</summary>
internal sealed class NoState : IStateStore, IBlobStore
{
    private NoState() { }

    public static NoState Instance { get; } = new();

    public IBlobStore BlobsOf(WorkerId worker) => this;

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) => default;

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        new([]);

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) => default;

    public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) => new(string.Empty);

    public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => default;

    public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken) => default;

    public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => new([]);

    public ValueTask DisposeAsync() => default;
}
