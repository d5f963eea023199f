using System.Globalization;
using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Decoding;

/// <summary>Reads a JSON list of plain numbers. It gives the values of <see cref="double.Parse(string)"/>, several times as fast.</summary>
internal static class NumberList
{
    // Whole numbers of so many digits, and their powers of ten, are exact doubles. So one division rounds correctly.
    private const int ExactDigits = 15;

    private static readonly double[] s_powers = [1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15];

    /// <summary>Fills the values. Returns false if an item is no number, or does not fit a row.</summary>
    /// <param name="list">A valid JSON list with its brackets.</param>
    /// <param name="values">One for each item.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool TryRead(ReadOnlySpan<byte> list, Span<double> values)
    {
        var at = 1;
        foreach (ref var value in values)
        {
            while (list[at] is <= (byte)' ' or (byte)',')
            {
                at++;
            }

            var start = at;
            var minus = Unsafe.BitCast<bool, byte>(list[at] == (byte)'-');
            at += minus;
            var whole = 0L;
            var digits = ReadDigits(list, ref at, ref whole);
            if (digits == 0)
            {
                return false;
            }

            var decimals = 0;
            if (list[at] == (byte)'.')
            {
                at++;
                decimals = ReadDigits(list, ref at, ref whole);
            }

            if (digits + decimals <= ExactDigits && list[at] is not ((byte)'e' or (byte)'E'))
            {
                // The signs of a signal are random, so a branch would be mispredicted for every second sample.
                value = BitConverter.Int64BitsToDouble(BitConverter.DoubleToInt64Bits(whole / s_powers[decimals]) | ((long)minus << 63));
                continue;
            }

            at += list[at..].IndexOfAny((byte)',', (byte)']');
            value = double.Parse(list[start..at], NumberStyles.Float, CultureInfo.InvariantCulture);
            if (ReadingValue.Fitting(value) is null)
            {
                return false;
            }
        }

        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int ReadDigits(ReadOnlySpan<byte> list, ref int at, ref long whole)
    {
        var start = at;
        for (uint digit; (digit = unchecked((uint)(list[at] - '0'))) <= 9; at++)
        {
            whole = unchecked((whole * 10) + digit);
        }

        return at - start;
    }
}
