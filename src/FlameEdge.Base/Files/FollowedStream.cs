namespace FlameEdge.Files;

/// <summary>Reads a stream and then the given extra bytes. The stream stays open.</summary>
internal sealed class FollowedStream(Stream first, byte[] last) : ForwardStream
{
    private int _taken;

    /// <inheritdoc/>
    public override int Read(Span<byte> buffer)
    {
        if (_taken == 0 && first.Read(buffer) is > 0 and var read)
        {
            return read;
        }

        var length = Math.Min(buffer.Length, last.Length - _taken);
        last.AsSpan(_taken, length).CopyTo(buffer);
        _taken += length;
        return length;
    }
}
