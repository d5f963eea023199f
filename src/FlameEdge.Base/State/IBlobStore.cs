using System.Buffers;

namespace FlameEdge.State;

/// <summary>Large content, stored and found by its SHA-256.</summary>
public interface IBlobStore
{
    /// <summary>Stores content durably and returns its name: 64 hex digits.</summary>
    /// <exception cref="Diagnostics.StateException">The folder cannot be written.</exception>
    ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken);

    /// <summary>The content, or null if it is missing or does not match its name any more.</summary>
    ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken);

    /// <summary>
    /// Opens the content like <see cref="ReadAsync"/>, but reads it in place. Only a part of a large blob is in memory at a time.
    /// </summary>
    async ValueTask<BlobContent?> OpenAsync(string hash, CancellationToken cancellationToken) =>
        await ReadAsync(hash, cancellationToken) is { } bytes ? new BlobContent(new ReadOnlySequence<byte>(bytes)) : null;

    /// <summary>Removes content; absent content is no error.</summary>
    ValueTask DeleteAsync(string hash, CancellationToken cancellationToken);

    /// <summary>Names of everything stored.</summary>
    ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken);
}
