namespace FlameEdge.Parameters;

/// <summary>Values that are read piece by piece. Safe for several threads.</summary>
public interface IValueTiles
{
    /// <summary>Number of values.</summary>
    int Length { get; }

    /// <summary>The number of values in a tile. Each tile starts at a multiple of this number, and only the last may be shorter.</summary>
    int TileLength { get; }

    /// <summary>
    /// Reads as many values from <paramref name="start"/> as <paramref name="buffer"/> holds. Returns the buffer or the original memory.
    /// The caller must check the values.
    /// </summary>
    /// <exception cref="Diagnostics.PayloadException">The encoded values are malformed.</exception>
    ReadOnlySpan<float> Read(int start, Span<float> buffer);
}
