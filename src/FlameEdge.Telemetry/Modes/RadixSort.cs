using System.Buffers;
using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>Sorts numbers by their bytes. For some hundred numbers that is several times as fast as a sort that compares them.</summary>
internal static class RadixSort
{
    private const int DigitBits = 8;
    private const int Digits = 1 << DigitBits;
    private const int KeyBits = 32;
    private const uint Sign = 1u << (KeyBits - 1);

    /// <summary>Sorts numbers that are not NaN. Equal ones keep their order.</summary>
    /// <param name="items">One item for each number, which moves with it; empty for none.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Sort(Span<float> numbers, Span<int> items = default)
    {
        var room = ArrayPool<ulong>.Shared.Rent(2 * numbers.Length);
        var entries = room.AsSpan(0, numbers.Length);
        var spare = room.AsSpan(numbers.Length, numbers.Length);
        var least = uint.MaxValue;
        var most = uint.MinValue;
        for (var at = 0; at < entries.Length; at++)
        {
            var key = KeyOf(numbers[at]);
            least = Math.Min(least, key);
            most = Math.Max(most, key);
            entries[at] = ((ulong)key << KeyBits) | (at < items.Length ? (uint)items[at] : 0);
        }

        // A sensor's numbers lie close together, so their distances from the least one have few digits.
        for (var shift = 0; shift < KeyBits && (most - least) >> shift != 0; shift += DigitBits)
        {
            Distribute(entries, spare, (ulong)least << KeyBits, KeyBits + shift);
            var sorted = spare;
            spare = entries;
            entries = sorted;
        }

        for (var at = 0; at < entries.Length; at++)
        {
            numbers[at] = NumberOf((uint)(entries[at] >> KeyBits));
            if (at < items.Length)
            {
                items[at] = (int)entries[at];
            }
        }

        ArrayPool<ulong>.Shared.Return(room);
    }

    // A key with the same order as the numbers. A negative number has all bits flipped, and a positive one only its sign.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint KeyOf(float number) =>
        BitConverter.SingleToUInt32Bits(number) ^ ((uint)(BitConverter.SingleToInt32Bits(number) >> (KeyBits - 1)) | Sign);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static float NumberOf(uint key) => BitConverter.UInt32BitsToSingle(key ^ ((uint)((int)~key >> (KeyBits - 1)) | Sign));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Distribute(ReadOnlySpan<ulong> from, Span<ulong> to, ulong least, int shift)
    {
        Span<int> starts = stackalloc int[Digits];
        foreach (var entry in from)
        {
            starts[(byte)((entry - least) >> shift)]++;
        }

        for (int digit = 0, start = 0; digit < Digits; digit++)
        {
            var count = starts[digit];
            starts[digit] = start;
            start += count;
        }

        foreach (var entry in from)
        {
            to[starts[(byte)((entry - least) >> shift)]++] = entry;
        }
    }
}
