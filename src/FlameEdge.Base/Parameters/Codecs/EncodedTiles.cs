using System.Buffers;

namespace FlameEdge.Parameters.Codecs;

/// <summary>Decodes the values of a payload one tile at a time. <paramref name="body"/> has exactly their size.</summary>
internal sealed class EncodedTiles(ReadOnlySequence<byte> body, ValueFormat format, int length) : IValueTiles
{
    // 16 KB of floats and 32 KB of sums stay in the nearest caches between decoding and adding.
    private const int UsualLength = 4096;

    public int Length => length;

    public int TileLength { get; } = LengthFor(format);

    /// <summary>The pooled array that holds the body; null if the body is a part of the payload.</summary>
    public byte[]? Rented { get; init; }

    /// <summary>The length of a tile, which is a whole number of blocks.</summary>
    public static int LengthFor(ValueFormat format) => Math.Max(format.Block, UsualLength / format.Block * format.Block);

    /// <summary>
    /// Adds the values from <paramref name="start"/> on to <paramref name="target"/>, one per element. Returns the largest magnitude of the
    /// sums.
    /// </summary>
    public float AddTo(int start, Span<float> target, Span<float> buffer)
    {
        var bytes = body.Slice(format.BytesOf(start), format.BytesOf(target.Length));
        return bytes.IsSingleSegment
            ? format.AddTo(bytes.FirstSpan, target, buffer)
            : ParameterMath.AddAndMeasure(Read(start, buffer[..target.Length]), target);
    }

    /// <summary>Returns <see cref="Rented"/> to its pool. Call it once, after the last read.</summary>
    public void Release()
    {
        if (Rented is not null)
        {
            ArrayPool<byte>.Shared.Return(Rented);
        }
    }

    public ReadOnlySpan<float> Read(int start, Span<float> buffer)
    {
        // A tile starts at a block boundary, so only whole blocks precede it.
        var bytes = body.Slice(format.BytesOf(start), format.BytesOf(buffer.Length));
        if (bytes.IsSingleSegment)
        {
            return format.Read(bytes.FirstSpan, buffer);
        }

        var rented = ArrayPool<byte>.Shared.Rent((int)bytes.Length);
        try
        {
            bytes.CopyTo(rented);
            var values = format.Read(rented.AsSpan(0, (int)bytes.Length), buffer);
            if (values != buffer)
            {
                values.CopyTo(buffer);
            }

            return buffer;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(rented);
        }
    }
}
