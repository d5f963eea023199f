using System.Buffers;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>Where the bytes of a stored update are: a small one is in its row, because a file costs two more waits for the disk.</summary>
/// <param name="Blob">Their SHA-256. A version that knows only files finds none of this name, and asks for the update again.</param>
/// <param name="InRow">The bytes for the row; null if they are in a file.</param>
internal readonly record struct UpdateBody(string Blob, byte[]? InRow)
{
    /// <summary>Above this size a file is cheaper: the database writes a row twice, and as text.</summary>
    public const int MostBytesInRow = 16 * 1024;

    /// <summary>Writes a large update to its file, and copies a small one.</summary>
    public static async Task<UpdateBody> PlaceAsync(
        IStateStore state, WorkerId owner, ReadOnlySequence<byte> body, CancellationToken cancellationToken) =>
        body.Length <= MostBytesInRow
            ? new(FileBlobStore.HashOf(body), body.ToArray())
            : new(await state.BlobsOf(owner).PutAsync(body, cancellationToken), null);
}
