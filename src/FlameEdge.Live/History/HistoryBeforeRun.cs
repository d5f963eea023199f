using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Live.History;

/// <summary>
/// The monitors' view of the state for their history. While the clock may still be set, it notes what each document held before this run.
/// A wrong clock can repeat the times of earlier runs, so times alone cannot tell which rows to move. Not thread-safe.
/// </summary>
/// <param name="state">The state. The caller disposes it.</param>
internal sealed class HistoryBeforeRun(IStateStore state, RunClock clock) : IStateStore
{
    /// <summary>The notes so far. They are replaced by empty ones once the clock is trusted.</summary>
    public EarlierDocuments Documents { get; private set; } = new();

    /// <inheritdoc/>
    public IBlobStore BlobsOf(WorkerId worker) => state.BlobsOf(worker);

    /// <inheritdoc/>
    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        state.ReadAsync(collection, key, cancellationToken);

    /// <inheritdoc/>
    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        state.ListAsync(collection, cancellationToken);

    /// <inheritdoc/>
    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        if (clock.IsDoubted)
        {
            foreach (var change in changes.Where(IsToNote))
            {
                Documents.Add(change.Collection, change.Key, await state.ReadAsync(change.Collection, change.Key, cancellationToken));
            }
        }
        else if (!Documents.IsEmpty)
        {
            Documents = new();
        }

        await state.CommitAsync(changes, cancellationToken);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private bool IsToNote(StateChange change) =>
        change is { Document: not null, Collection: LiveHistory.Collection or StateHistory.Collection or ChangeHistory.Collection }
        && !Documents.MayHaveChanged(change.Collection, change.Key);
}
