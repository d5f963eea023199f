using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>The buffer in which a message body is assembled. Disposing releases its space.</summary>
internal abstract class AssemblyBuffer : IDisposable
{
    /// <summary>Writes bytes at their offset. Chunks arrive in any order.</summary>
    public abstract void Write(long offset, ReadOnlySpan<byte> bytes);

    /// <summary>Reads back what was written.</summary>
    public abstract void Read(long offset, Span<byte> bytes);

    /// <summary>The complete body; valid until this is disposed.</summary>
    public abstract ReadOnlySequence<byte> ToSequence();

    /// <inheritdoc/>
    public abstract void Dispose();

    /// <summary>Releases the buffer but keeps its file, if any, so that a sender can resume with the same content.</summary>
    public virtual void Suspend() => Dispose();

    /// <summary>Receives each byte of the body once, in order. A buffer whose content will be stored hashes these bytes.</summary>
    public virtual void Follow(ReadOnlySpan<byte> bytes) { }

    /// <summary>Discards the hash so far, because the body will be sent again.</summary>
    public virtual void StartOver() { }

    /// <summary>
    /// Creates a buffer for an offered body. Uses a file if a folder is set and the body exceeds the receiver's threshold, otherwise pooled
    /// memory.
    /// </summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public static AssemblyBuffer For(ChannelEndpoint end, WorkerId from, PacketHeader offer, ChunkMap here, TransferOptions options) =>
        options.AssemblyFolder is { } folder && offer.BodyBytes > (end.IsLeaf ? options.LeafFileAboveBytes : options.FileAboveBytes)
            ? new FileAssembly(folder, end, from, offer, here)
            : new PooledAssembly(offer.BodyBytes);
}
