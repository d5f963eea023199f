using System.Buffers;

namespace FlameEdge.State;

/// <summary>The content of an opened blob. Do not access its bytes after disposing of it.</summary>
/// <param name="bytes">The content.</param>
/// <param name="owners">The objects that own the memory. They are disposed of in this order.</param>
public sealed class BlobContent(ReadOnlySequence<byte> bytes, params IReadOnlyList<IDisposable> owners) : IDisposable
{
    /// <summary>The whole content.</summary>
    public ReadOnlySequence<byte> Bytes => bytes;

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var owner in owners)
        {
            owner.Dispose();
        }
    }
}
