using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>The sorted numbers of one value over several windows, without missing numbers.</summary>
/// <param name="Numbers">The numbers.</param>
/// <param name="Rows">The index of each number's window.</param>
internal readonly record struct SortedColumn(float[] Numbers, int[] Rows)
{
    /// <summary>The column of one value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static SortedColumn Of(float[][] windows, int value)
    {
        var numbers = GC.AllocateUninitializedArray<float>(windows.Length);
        var rows = GC.AllocateUninitializedArray<int>(windows.Length);
        var count = 0;
        for (var row = 0; row < windows.Length; row++)
        {
            var number = windows[row][value];
            numbers[count] = number;
            rows[count] = row;
            count += float.IsFinite(number) ? 1 : 0;
        }

        RadixSort.Sort(numbers.AsSpan(0, count), rows.AsSpan(0, count));
        return First(numbers, rows, count);
    }

    /// <summary>Returns the column for a subset of the windows, without sorting again.</summary>
    /// <param name="isKept">[windows]: 1 for a window of the subset, otherwise 0.</param>
    /// <param name="most">The number of windows in the subset.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public SortedColumn Part(byte[] isKept, int most)
    {
        // Each entry is written, and the next overwrites one that is not kept: a branch here could not be predicted.
        var numbers = GC.AllocateUninitializedArray<float>(most);
        var rows = GC.AllocateUninitializedArray<int>(most);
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

        return First(numbers, rows, count);
    }

    private static SortedColumn First(float[] numbers, int[] rows, int count) =>
        count == rows.Length ? new(numbers, rows) : new(numbers[..count], rows[..count]);
}
