using System.Buffers;

namespace FlameEdge.State;

/// <summary>A store that can also keep content under a <see cref="ChecksumName"/> or a <see cref="PackedName"/>.</summary>
internal interface IChecksumBlobStore : IBlobStore
{
    /// <summary>Stores content, and returns a new name for it. The content is durable only after <see cref="Flush"/>.</summary>
    ValueTask<string> PutWithChecksumAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken);

    /// <summary>Waits until all content is on the disk. After a failure, the content must be stored again.</summary>
    void Flush();

    /// <summary>Stores content under a checksum name if the store supports it, otherwise under its SHA-256.</summary>
    static ValueTask<string> PutAsync(IBlobStore blobs, ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
        blobs is IChecksumBlobStore quick
            ? quick.PutWithChecksumAsync(content, cancellationToken)
            : blobs.PutAsync(content, cancellationToken);
}
