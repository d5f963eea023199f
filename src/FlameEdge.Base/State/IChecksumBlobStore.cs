using System.Buffers;

namespace FlameEdge.State;

/// <summary>A store that can also keep content under a <see cref="ChecksumName"/>.</summary>
internal interface IChecksumBlobStore : IBlobStore
{
    /// <summary>Stores content durably, and returns a new name for it.</summary>
    ValueTask<string> PutWithChecksumAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken);

    /// <summary>Stores content under a checksum name if the store supports it, otherwise under its SHA-256.</summary>
    static ValueTask<string> PutAsync(IBlobStore blobs, ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
        blobs is IChecksumBlobStore quick
            ? quick.PutWithChecksumAsync(content, cancellationToken)
            : blobs.PutAsync(content, cancellationToken);
}
