using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Live.Writes;

/// <summary>Records the commits that change something.</summary>
internal sealed class CountingStore(IStateStore inner) : IStateStore
{
    /// <summary>The collection of each commit's first change.</summary>
    public List<string> Commits { get; } = [];

    /// <summary>Runs before each read of a document.</summary>
    public Action? Reading { get; set; }

    public IBlobStore BlobsOf(WorkerId worker) => inner.BlobsOf(worker);

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken)
    {
        Reading?.Invoke();
        return inner.ReadAsync(collection, key, cancellationToken);
    }

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        inner.ListAsync(collection, cancellationToken);

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        Commits.AddRange(changes.Take(1).Select(static first => first.Collection));
        return inner.CommitAsync(changes, cancellationToken);
    }

    public ValueTask DisposeAsync() => inner.DisposeAsync();
}
