using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>The sorted numbers of one value over several windows, without missing numbers.</summary>
/// <param name="Numbers">The numbers.</param>
/// <param name="Rows">The index of each number's window.</param>
internal readonly record struct SortedColumn(float[] Numbers, int[] Rows)
{
    private const int DigitBits = 8,
        Digits = 1 << DigitBits,
        KeyBits = 32;
    private const uint Sign = 1u << (KeyBits - 1);

    /// <summary>The column of each value.</summary>
    public static SortedColumn[] Of(IReadOnlyList<float[]> windows, int valueCount)
    {
        float[][] rows = [.. windows];
        var entries = new ulong[rows.Length];
        var spare = new ulong[rows.Length];
        var columns = new SortedColumn[valueCount];
        for (var value = 0; value < valueCount; value++)
        {
            var count = 0;
            for (var row = 0; row < rows.Length; row++)
            {
                entries[count] = ((ulong)KeyOf(rows[row][value]) << KeyBits) | (uint)row;
                count += float.IsFinite(rows[row][value]) ? 1 : 0;
            }

            Sort(entries.AsSpan(0, count), spare.AsSpan(0, count));
            var column = columns[value] = new(new float[count], new int[count]);
            for (var at = 0; at < count; at++)
            {
                column.Rows[at] = (int)entries[at];
                column.Numbers[at] = rows[column.Rows[at]][value];
            }
        }

        return columns;
    }

    /// <summary>Returns the column for a subset of the windows, without sorting again.</summary>
    /// <param name="isKept">[windows]: 1 for a window of the subset, otherwise 0.</param>
    /// <param name="most">The number of windows in the subset.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public SortedColumn Part(byte[] isKept, int most)
    {
        // Each entry is written, and the next overwrites one that is not kept: a branch here could not be predicted.
        var numbers = new float[most];
        var rows = new int[most];
        var count = 0;
        var allNumbers = Numbers;
        var allRows = Rows;
        for (var at = 0; at < allRows.Length && count < most; at++)
        {
            var row = allRows[at];
            numbers[count] = allNumbers[at];
            rows[count] = row;
            count += isKept[row];
        }

        return count == most ? new(numbers, rows) : new(numbers[..count], rows[..count]);
    }

    // A key with the same order as the numbers. A negative number has all bits flipped, and a positive one only its sign.
    private static uint KeyOf(float number) =>
        BitConverter.SingleToUInt32Bits(number) ^ ((uint)(BitConverter.SingleToInt32Bits(number) >> (KeyBits - 1)) | Sign);

    // A radix sort by the upper 32 bits. For a week of rows it is several times as fast as Array.Sort, and sorting takes most of a fit's
    // time.
    private static void Sort(Span<ulong> entries, Span<ulong> spare)
    {
        Span<int> starts = stackalloc int[Digits];
        for (var shift = KeyBits; shift < 2 * KeyBits; shift += 2 * DigitBits)
        {
            Distribute(entries, spare, shift, starts);
            Distribute(spare, entries, shift + DigitBits, starts);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Distribute(ReadOnlySpan<ulong> from, Span<ulong> to, int shift, Span<int> starts)
    {
        starts.Clear();
        foreach (var entry in from)
        {
            starts[(byte)(entry >> shift)]++;
        }

        for (int digit = 0, start = 0; digit < Digits; digit++)
        {
            var count = starts[digit];
            starts[digit] = start;
            start += count;
        }

        foreach (var entry in from)
        {
            to[starts[(byte)(entry >> shift)]++] = entry;
        }
    }
}
