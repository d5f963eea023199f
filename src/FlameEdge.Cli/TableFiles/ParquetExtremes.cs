using System.Numerics;
using System.Runtime.InteropServices;
using Parquet.Meta;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Compares a column with the least and greatest value that its writer has noted, so that no misread column passes.</summary>
/// <remarks>Only values that the writer marks as exact count. Others may be mere bounds, and older writers have noted wrong ones.</remarks>
internal static class ParquetExtremes
{
    /// <summary>False if the values contradict the statistics. Only truth values, signed integers and floats are compared.</summary>
    /// <param name="values">The values of a row group, without gaps.</param>
    public static bool Fit<T>(Statistics? stated, ReadOnlySpan<T> values)
        where T : struct =>
        stated is not { IsMinValueExact: true, IsMaxValueExact: true, MinValue: { } least, MaxValue: { } greatest }
        || (
            typeof(T) == typeof(bool) ? Fit(least, greatest, MemoryMarshal.Cast<T, byte>(values))
            : typeof(T) == typeof(int) ? Fit(least, greatest, MemoryMarshal.Cast<T, int>(values))
            : typeof(T) == typeof(long) ? Fit(least, greatest, MemoryMarshal.Cast<T, long>(values))
            : typeof(T) == typeof(float) ? Fit(least, greatest, MemoryMarshal.Cast<T, float>(values))
            : typeof(T) != typeof(double) || Fit(least, greatest, MemoryMarshal.Cast<T, double>(values))
        );

    // Writers differ in what they note for a column with NaN, or without a value.
    private static bool Fit<T>(byte[] least, byte[] greatest, ReadOnlySpan<T> values)
        where T : unmanaged, INumber<T>
    {
        if (
            values.IsEmpty
            || MemoryMarshal.Cast<byte, T>(least) is not [var low]
            || MemoryMarshal.Cast<byte, T>(greatest) is not [var high]
        )
        {
            return true;
        }

        var (min, max) = (values[0], values[0]);
        foreach (var value in values)
        {
            min = T.Min(min, value);
            max = T.Max(max, value);
        }

        return T.IsNaN(min) || (min == low && max == high);
    }
}
