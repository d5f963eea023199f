using System.Buffers;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Codecs;

/// <summary>Decodes the values of a payload tile by tile, and rejects values that are not finite.</summary>
internal static class TileDecoder
{
    /// <summary>Writes all values to <paramref name="values"/>, or adds them. Large payloads are decoded in parallel.</summary>
    public static void DecodeTiles(EncodedTiles tiles, Span<float> values, bool isAdded)
    {
        PayloadException? fault = null;
        unsafe
        {
            fixed (float* target = values)
            {
                var to = (nint)target;
                Ranges.Run(
                    tiles.Length,
                    (_, start, count) =>
                    {
                        try
                        {
                            DecodeRange(tiles, start, new((float*)to + start, count), isAdded);
                        }
                        catch (PayloadException error)
                        {
                            fault = error;
                        }
                    },
                    Ranges.Length / tiles.TileLength * tiles.TileLength
                );
            }
        }

        if (fault is not null)
        {
            throw fault;
        }
    }

    /// <summary>Writes or adds the values from <paramref name="start"/> on, which must be the start of a tile.</summary>
    public static void DecodeRange(EncodedTiles tiles, int start, Span<float> values, bool isAdded)
    {
        var buffer = isAdded ? ArrayPool<float>.Shared.Rent(tiles.TileLength) : [];
        for (var at = 0; at < values.Length; at += tiles.TileLength)
        {
            var target = values.Slice(at, Math.Min(tiles.TileLength, values.Length - at));
            if (isAdded)
            {
                RequireFinite(tiles.AddTo(start + at, target, buffer));
                continue;
            }

            var read = tiles.Read(start + at, target);
            if (read != target)
            {
                read.CopyTo(target);
            }

            RequireFinite(ParameterMath.LargestMagnitude(target));
        }

        if (isAdded)
        {
            ArrayPool<float>.Shared.Return(buffer);
        }
    }

    /// <summary>Decodes all values into a new array.</summary>
    public static float[] ReadAll(EncodedTiles tiles)
    {
        var values = new float[tiles.Length];
        DecodeTiles(tiles, values, isAdded: false);
        return values;
    }

    /// <summary>Throws if the largest magnitude of the decoded values is not finite.</summary>
    public static void RequireFinite(float largest)
    {
        if (!float.IsFinite(largest))
        {
            throw new PayloadException("the payload holds values that are not finite");
        }
    }
}
