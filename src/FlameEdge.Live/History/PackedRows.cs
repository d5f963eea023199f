using System.Runtime.InteropServices;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>The rows of a part as bytes. A window keeps its floats, and a spread takes three bytes for each value.</summary>
/// <remarks>
/// First comes one byte for each value: the power of two that is its step. Each row then has a head, its mode if that has changed, its
/// window, and its spread if it has one. The least and the greatest are whole steps away from the window, rounded outwards, so they err by
/// less than 0.8 % of the part's range. Steps are powers of two, so that rewriting a part adds no error.
/// </remarks>
internal static class PackedRows
{
    // The bits of a row's head: milliseconds since the part's start, three flags, and the number of windows.
    private const uint TimeBits = (1 << 20) - 1;
    private const uint Unusual = 1 << 20;
    private const uint HasMode = 1 << 21;
    private const uint HasSpread = 1 << 22;
    private const int CountShift = 23;
    private const int MaxCount = 511;

    private const int BytesOfSpread = 3;
    private const int Steps = 254;

    // In place of the steps down to the least: the window lacks this value, and the float is the least.
    private const byte NotInWindow = byte.MaxValue;

    /// <summary>The size of rows that have a spread and no mode.</summary>
    public static long BytesOf(int rows, long valueCount) =>
        valueCount + (rows * (sizeof(uint) + (valueCount * (sizeof(float) + BytesOfSpread))));

    public static void Write(BinaryWriter writer, List<HistoryRow> rows, DateTimeOffset start, int valueCount)
    {
        var powers = PowersOf(rows, valueCount);
        var window = new float[valueCount];
        var spread = new byte[valueCount * BytesOfSpread];
        string? mode = null;
        writer.Write(MemoryMarshal.AsBytes(powers.AsSpan()));
        foreach (var row in rows)
        {
            var head = (uint)(row.Time - start).TotalMilliseconds | (row.IsUnusual ? Unusual : 0) | (row.Mode != mode ? HasMode : 0);
            writer.Write(row.Spread is null ? head : head | HasSpread | ((uint)Math.Min(row.Spread.Count, MaxCount) << CountShift));
            if (row.Mode != mode)
            {
                mode = row.Mode;
                writer.Write(mode ?? string.Empty);
            }

            Array.Fill(window, float.NaN);
            row.Values.CopyTo(window, 0);
            for (var value = 0; value < row.Spread?.Means.Length; value++)
            {
                Pack(row.Spread, value, Math.ScaleB(1, powers[value]), ref window[value], spread.AsSpan(value * BytesOfSpread));
            }

            writer.Write(MemoryMarshal.AsBytes(window.AsSpan()));
            writer.Write(spread, 0, row.Spread is null ? 0 : spread.Length);
        }
    }

    public static List<HistoryRow> Read(byte[] bytes, DateTimeOffset start, int valueCount, bool withSpread)
    {
        using var stream = new MemoryStream(bytes) { Position = valueCount };
        using var reader = new BinaryReader(stream);
        var rows = new List<HistoryRow>(HistoryPart.Minutes);
        var mode = string.Empty;
        while (stream.Position < bytes.Length)
        {
            var head = reader.ReadUInt32();
            mode = (head & HasMode) == 0 ? mode : reader.ReadString();
            var window = new float[valueCount];
            stream.ReadExactly(MemoryMarshal.AsBytes(window.AsSpan()));
            var packed = bytes.AsSpan((int)stream.Position, (head & HasSpread) == 0 ? 0 : valueCount * BytesOfSpread);
            stream.Position += packed.Length;
            var spread = withSpread && !packed.IsEmpty ? Unpack(window, packed, bytes, (int)(head >> CountShift)) : null;
            for (var at = 0; at < packed.Length; at += BytesOfSpread)
            {
                window[at / BytesOfSpread] = packed[at] == NotInWindow ? float.NaN : window[at / BytesOfSpread];
            }

            var time = start.AddMilliseconds(head & TimeBits);
            rows.Add(new(time, window, (head & Unusual) != 0) { Mode = mode.Length > 0 ? mode : null, Spread = spread });
        }

        return rows;
    }

    private static sbyte[] PowersOf(List<HistoryRow> rows, int valueCount)
    {
        var reach = new double[valueCount];
        foreach (var row in rows)
        {
            for (var value = 0; value < row.Spread?.Means.Length; value++)
            {
                double middle = float.IsFinite(row.Values[value]) ? row.Values[value] : row.Spread.Lows[value];
                reach[value] = double.MaxNumber(reach[value], Math.Max(middle - row.Spread.Lows[value], row.Spread.Highs[value] - middle));
            }
        }

        return Array.ConvertAll(reach, static far =>
            (sbyte)Math.Clamp(Math.Ceiling(Math.Log2(far / Steps)), sbyte.MinValue, sbyte.MaxValue)
        );
    }

    private static void Pack(RowSpread spread, int value, double step, ref float middle, Span<byte> bytes)
    {
        var isInWindow = float.IsFinite(middle) || float.IsNaN(spread.Lows[value]);
        middle = isInWindow ? middle : spread.Lows[value];
        bytes[0] = isInWindow ? ByteOf(Math.Ceiling(((double)middle - spread.Lows[value]) / step)) : NotInWindow;
        bytes[1] = ByteOf(Math.Ceiling(((double)spread.Highs[value] - middle) / step));
        var (low, high) = EndsOf(middle, bytes, step);
        bytes[2] = ByteOf(Math.Round(((double)spread.Means[value] - low) / ((double)high - low) * Steps));
    }

    private static RowSpread Unpack(float[] window, ReadOnlySpan<byte> packed, byte[] powers, int count)
    {
        var spread = new RowSpread(new float[window.Length], new float[window.Length], new float[window.Length], count);
        for (var value = 0; value < window.Length; value++)
        {
            var bytes = packed[(value * BytesOfSpread)..];
            var (low, high) = EndsOf(window[value], bytes, Math.ScaleB(1, (sbyte)powers[value]));
            spread.Lows[value] = low;
            spread.Highs[value] = high;
            spread.Means[value] = (float)(low + (((double)high - low) * bytes[2] / Steps));
        }

        return spread;
    }

    // The true ends are floats, so the floats just inside the exact steps enclose them too.
    private static (float Low, float High) EndsOf(float middle, ReadOnlySpan<byte> bytes, double step)
    {
        var low = middle - (bytes[0] == NotInWindow ? 0 : bytes[0] * step);
        var high = middle + (bytes[1] * step);
        return (
            (float)low < low ? MathF.BitIncrement((float)low) : (float)low,
            (float)high > high ? MathF.BitDecrement((float)high) : (float)high
        );
    }

    private static byte ByteOf(double steps) => steps > 0 ? (byte)Math.Min(steps, Steps) : (byte)0;
}
