using System.Buffers.Binary;
using System.Runtime.InteropServices;
using FlameEdge.Files;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Ten minutes of a device on disk. Its JSON is the form of releases up to 0.5.0, whose rows have no spread.</summary>
/// <param name="Form">A hash of the names of the rows' values.</param>
/// <param name="Number">The number of the ten-minute period since 1970.</param>
/// <param name="Rows">
/// <see cref="PackedRows"/>. In JSON, for each row: milliseconds since the part's start, a flag for unusual, and little-endian floats.
/// </param>
internal sealed record HistoryPart(string Form, long Number, byte[] Rows)
{
    /// <summary>The minutes that a part covers.</summary>
    public const int Minutes = 10;

    private const int Head = PackedHead.Bytes + sizeof(int);
    private const int JsonRowHead = 5;

    /// <summary>In JSON, the mode of each row up to the last change: null if it is unchanged, and empty for none.</summary>
    public string?[]? Modes { get; init; }

    private bool IsPacked { get; init; }

    public static long NumberOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / (60 * Minutes);

    public static DateTimeOffset StartOf(long number) => DateTimeOffset.FromUnixTimeSeconds(number * 60 * Minutes);

    /// <summary>The size of a part's windows, with one in each minute.</summary>
    public static long BytesOfWindows(int valueCount) => Minutes * (JsonRowHead + ((long)valueCount * sizeof(float)));

    /// <summary>The size of a part with a window and a spread in each minute.</summary>
    public static long BytesOf(int valueCount) => Head + PackedRows.BytesOf(Minutes, valueCount);

    /// <summary>Reads a document of any release; null if there is none, or if it is damaged or has a later format.</summary>
    public static HistoryPart? Read(byte[]? document) =>
        document?.Length >= Head && PackedHead.FormOf(document) is { } form
            ? new(form, BinaryPrimitives.ReadInt32LittleEndian(document.AsSpan(PackedHead.Bytes)), document.AsSpan(Head).ToArray())
            {
                IsPacked = true,
            }
        : HistoryJson.Default.HistoryPart.TryRead(document) is { Form: not null, Rows: not null } part ? part
        : null;

    public static byte[] Write(string form, long number, List<HistoryRow> rows, int valueCount)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(PackedHead.Of(form));
        writer.Write((int)number);
        PackedRows.Write(writer, rows, StartOf(number), valueCount);
        return bytes.ToArray();
    }

    /// <param name="withSpread">False if only the windows are needed.</param>
    public List<HistoryRow> RowsOf(int valueCount, bool withSpread)
    {
        if (IsPacked)
        {
            return PackedRows.Read(Rows, StartOf(Number), valueCount, withSpread);
        }

        var size = JsonRowHead + (valueCount * sizeof(float));
        var rows = new List<HistoryRow>(Rows.Length / size);
        var mode = string.Empty;
        for (var at = 0; at + size <= Rows.Length; at += size)
        {
            var row = Rows.AsSpan(at, size);
            var time = StartOf(Number).AddMilliseconds(BinaryPrimitives.ReadInt32LittleEndian(row));
            var values = MemoryMarshal.Cast<byte, float>(row[JsonRowHead..]).ToArray();
            mode = Modes?.ElementAtOrDefault(rows.Count) ?? mode;
            rows.Add(new(time, values, row[JsonRowHead - 1] != 0) { Mode = mode.Length > 0 ? mode : null });
        }

        return rows;
    }
}
