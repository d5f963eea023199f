using System.Buffers;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>
/// The location of a stored update's bytes. A small update is in its database row, because a file costs one more wait for the disk.
/// </summary>
/// <param name="Blob">The name of the update's file. An update in the row has a name too.</param>
/// <param name="InRow">The bytes for the row; null if they are in a file.</param>
internal readonly record struct UpdateBody(string Blob, byte[]? InRow)
{
    /// <summary>Above this size a file is cheaper: the database writes a row twice, and as text.</summary>
    public const int MaxBytesInRow = 16 * 1024;

    /// <summary>Writes a large update to a file, and copies a small one. Commit its row with <see cref="CommitAsync"/>.</summary>
    public static async Task<UpdateBody> PlaceAsync(
        IStateStore state,
        WorkerId owner,
        ReadOnlySequence<byte> body,
        CancellationToken cancellationToken
    ) =>
        body.Length <= MaxBytesInRow
            ? new(FileBlobStore.HashOf(body), body.ToArray())
            : new(await IChecksumBlobStore.PutAsync(state.BlobsOf(owner), body, cancellationToken), null);

    /// <summary>Makes all placed updates durable, and then the rows that name them.</summary>
    public static ValueTask CommitAsync(
        IStateStore state,
        WorkerId owner,
        IReadOnlyList<StateChange> rows,
        CancellationToken cancellationToken
    )
    {
        (state.BlobsOf(owner) as IChecksumBlobStore)?.Flush();
        return state.CommitAsync(rows, cancellationToken);
    }
}
