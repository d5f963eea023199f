using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Codecs;

/// <summary>Packs encoded values without their zeros. It loses nothing, and works with every value format.</summary>
/// <remarks>
/// A word is four bytes. The packed form has a mask with one bit for each word, the lowest bit first. The words whose bit is set follow,
/// and then the last bytes that fill no word.
/// </remarks>
internal static class ZeroWords
{
    private const int Word = sizeof(uint);

    /// <summary>The length of the packed form, in bytes. With few zeros, it exceeds the length of <paramref name="dense"/>.</summary>
    public static int PackedLength(ReadOnlySpan<byte> dense) =>
        MaskLength(dense) + dense.Length - (Word * MemoryMarshal.Cast<byte, uint>(dense).Count(0u));

    /// <summary>Writes the packed form to <paramref name="packed"/>, which has the <see cref="PackedLength"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Pack(ReadOnlySpan<byte> dense, Span<byte> packed)
    {
        var words = MemoryMarshal.Cast<byte, uint>(dense);
        var mask = packed[..MaskLength(dense)];
        var kept = MemoryMarshal.Cast<byte, uint>(packed[mask.Length..]);
        mask.Clear();
        var count = 0;
        for (var at = 0; at < words.Length; at++)
        {
            if (words[at] != 0)
            {
                mask[at >> 3] |= (byte)(1 << (at & 7));
                kept[count++] = words[at];
            }
        }

        dense[(Word * words.Length)..].CopyTo(packed[(mask.Length + (Word * count))..]);
    }

    /// <summary>Restores all bytes. <paramref name="dense"/> has the length that the receiver expects.</summary>
    /// <exception cref="PayloadException">The bytes are not what <see cref="Pack"/> writes for that length.</exception>
    public static void Unpack(ReadOnlySequence<byte> packed, Span<byte> dense)
    {
        if (packed.Length < MaskLength(dense) || packed.Length >= dense.Length)
        {
            throw new PayloadException($"{dense.Length} bytes of values cannot be packed into {packed.Length} bytes");
        }

        if (packed.IsSingleSegment)
        {
            Spread(packed.FirstSpan, dense);
            return;
        }

        var joined = ArrayPool<byte>.Shared.Rent((int)packed.Length);
        packed.CopyTo(joined);
        Spread(joined.AsSpan(0, (int)packed.Length), dense);
        ArrayPool<byte>.Shared.Return(joined);
    }

    private static int MaskLength(ReadOnlySpan<byte> dense) => ((dense.Length / Word) + 7) / 8;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Spread(ReadOnlySpan<byte> packed, Span<byte> dense)
    {
        var words = MemoryMarshal.Cast<byte, uint>(dense);
        var mask = packed[..MaskLength(dense)];
        var kept = MemoryMarshal.Cast<byte, uint>(packed[mask.Length..]);
        words.Clear();
        var count = 0;
        for (var group = 0; group < mask.Length; group++)
        {
            for (int bits = mask[group]; bits != 0; bits &= bits - 1)
            {
                var at = (8 * group) + BitOperations.TrailingZeroCount(bits);
                if (at >= words.Length || count == kept.Length || kept[count] == 0)
                {
                    throw new PayloadException($"the payload's mask marks word {at}, but the payload has no value for it");
                }

                words[at] = kept[count++];
            }
        }

        var rest = packed[(mask.Length + (Word * count))..];
        if (rest.Length != dense.Length % Word)
        {
            throw new PayloadException($"{rest.Length} bytes follow the last word of the payload's mask, instead of {dense.Length % Word}");
        }

        rest.CopyTo(dense[(Word * words.Length)..]);
    }
}
