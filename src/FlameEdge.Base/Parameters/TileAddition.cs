using System.Buffers;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters;

/// <summary>Adds one update to a sum on several threads, and can undo the addition.</summary>
internal sealed class TileAddition(ExactSum sum, IValueTiles tiles, double factor)
{
    private readonly int _rangeLength = Math.Max(1, Ranges.Length / tiles.TileLength) * tiles.TileLength;
    private readonly int[] _added = new int[Ranges.CountOf(tiles.Length, Math.Max(1, Ranges.Length / tiles.TileLength) * tiles.TileLength)];
    private volatile bool _isRefused;

    /// <summary>The error from reading a tile; null if all tiles could be read, even if a value was out of range.</summary>
    public PayloadException? Fault { get; private set; }

    /// <summary>Adds every tile that is within range; false if one is not.</summary>
    public bool Run()
    {
        Ranges.Run(tiles.Length, AddRange, _rangeLength);
        return !_isRefused;
    }

    /// <summary>Subtracts again what was added.</summary>
    public void Undo() =>
        Ranges.Run(
            tiles.Length,
            (range, start, _) => ForTiles(start, _added[range], (from, values) => sum.TryAccumulate(from, values, -factor)),
            _rangeLength
        );

    private void AddRange(int range, int start, int count)
    {
        try
        {
            ForTiles(start, count, (from, values) =>
            {
                if (_isRefused || !sum.TryAccumulate(from, values, factor))
                {
                    _isRefused = true;
                    return false;
                }

                _added[range] += values.Length;
                return true;
            });
        }
        catch (PayloadException error)
        {
            Fault = error;
            _isRefused = true;
        }
    }

    private void ForTiles(int start, int count, Func<int, ReadOnlySpan<float>, bool> visit)
    {
        var buffer = ArrayPool<float>.Shared.Rent(tiles.TileLength);
        try
        {
            for (var at = 0; at < count; at += tiles.TileLength)
            {
                var length = Math.Min(tiles.TileLength, count - at);
                if (!visit(start + at, tiles.Read(start + at, buffer.AsSpan(0, length))))
                {
                    return;
                }
            }
        }
        finally
        {
            ArrayPool<float>.Shared.Return(buffer);
        }
    }
}
