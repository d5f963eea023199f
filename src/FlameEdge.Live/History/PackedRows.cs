using System.Runtime.InteropServices;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>The rows of a part as bytes. A window keeps its floats, and a spread takes three bytes for each value.</summary>
/// <remarks>
/// First comes one byte for each value: the power of two that is its step. Each row then has a head, its mode if that has changed, its
/// window, and a <see cref="PackedSpread"/> for each value if it has a spread.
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

    private const int BytesOfSpread = PackedSpread.Bytes;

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
                PackedSpread.Of(row.Spread, value, powers[value], ref window[value]).Write(spread.AsSpan(value * BytesOfSpread));
            }

            writer.Write(MemoryMarshal.AsBytes(window.AsSpan()));
            writer.Write(spread, 0, row.Spread is null ? 0 : spread.Length);
        }
    }

    /// <summary>Of damaged bytes, it returns the rows before the damage.</summary>
    public static List<HistoryRow> Read(byte[] bytes, DateTimeOffset start, int valueCount, bool withSpread)
    {
        var rows = new List<HistoryRow>(HistoryPart.Minutes);
        try
        {
            ReadInto(rows, bytes, start, valueCount, withSpread);
        }
        catch (Exception error) when (error is IOException or FormatException or ArgumentOutOfRangeException)
        {
            // The rest is lost, and the history goes on.
        }

        return rows;
    }

    private static void ReadInto(List<HistoryRow> rows, byte[] bytes, DateTimeOffset start, int valueCount, bool withSpread)
    {
        using var stream = new MemoryStream(bytes) { Position = valueCount };
        using var reader = new BinaryReader(stream);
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
                window[at / BytesOfSpread] = PackedSpread.Read(packed[at..]).IsInWindow ? window[at / BytesOfSpread] : float.NaN;
            }

            var time = start.AddMilliseconds(head & TimeBits);
            rows.Add(new(time, window, (head & Unusual) != 0) { Mode = mode.Length > 0 ? mode : null, Spread = spread });
        }
    }

    private static sbyte[] PowersOf(List<HistoryRow> rows, int valueCount)
    {
        var reach = new double[valueCount];
        foreach (var row in rows)
        {
            for (var value = 0; value < row.Spread?.Means.Length; value++)
            {
                reach[value] = double.MaxNumber(reach[value], PackedSpread.ReachOf(row.Spread, value, row.Values[value]));
            }
        }

        return Array.ConvertAll(reach, PackedSpread.PowerOfPart);
    }

    private static RowSpread Unpack(float[] window, ReadOnlySpan<byte> packed, byte[] powers, int count)
    {
        var spread = new RowSpread(new float[window.Length], new float[window.Length], new float[window.Length], count);
        for (var value = 0; value < window.Length; value++)
        {
            var one = PackedSpread.Read(packed[(value * BytesOfSpread)..]);
            (spread.Lows[value], spread.Means[value], spread.Highs[value]) = one.Around(window[value], (sbyte)powers[value]);
        }

        return spread;
    }
}
