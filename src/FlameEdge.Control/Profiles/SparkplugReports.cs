using System.Buffers.Binary;
using System.Text;

namespace FlameEdge.Control.Profiles;

/// <summary>Writes the reports of a simulated Sparkplug B node: a birth with names and aliases, then data with only the aliases.</summary>
/// <remarks>The numbers of fields and data types are those of the schema in Sparkplug 3.0.</remarks>
internal sealed class SparkplugReports
{
    // A real node repeats its birth when a host asks for it. This one takes no commands, and an agent may start after it.
    private const int ReportsOfBirth = 10;
    private const int UInt64Type = 8;
    private const int DoubleType = 10;
    private const int BooleanType = 11;
    private int _count;

    /// <summary>The next report.</summary>
    /// <param name="topic">The node's topic for <c>NDATA</c>.</param>
    /// <param name="milliseconds">The time since 1970.</param>
    /// <param name="metrics">Names and values, always in the same order.</param>
    public SensorMessage Next(string topic, long milliseconds, IEnumerable<(string Name, double Value)> metrics)
    {
        var sequence = _count++ % ReportsOfBirth;
        var isBirth = sequence == 0;
        var time = Number(3, (ulong)milliseconds);
        List<byte> payload = [.. Number(1, (ulong)milliseconds)];
        if (isBirth)
        {
            payload.AddRange(Nested(2, [.. Name("bdSeq"), .. time, .. Number(4, UInt64Type), .. Number(11, 0)]));
            payload.AddRange(Nested(2, [.. Name("Node Control/Rebirth"), .. time, .. Number(4, BooleanType), .. Number(14, 0)]));
        }

        foreach (var (index, (name, value)) in metrics.Index())
        {
            byte[] described = isBirth ? [.. Name(name), .. Number(4, DoubleType)] : [];
            payload.AddRange(Nested(2, [.. described, .. Number(2, (ulong)index + 1), .. time, .. Real(13, value)]));
        }

        payload.AddRange(Number(3, (ulong)sequence));
        return new(isBirth ? topic.Replace("/NDATA/", "/NBIRTH/", StringComparison.Ordinal) : topic, [.. payload], IsRetained: false);
    }

    private static byte[] Name(string name) => Nested(1, Encoding.UTF8.GetBytes(name));

    private static byte[] Number(uint field, ulong value) => [.. Varint(field << 3), .. Varint(value)];

    private static byte[] Nested(uint field, byte[] bytes) => [.. Varint((field << 3) | 2), .. Varint((ulong)bytes.Length), .. bytes];

    private static byte[] Real(uint field, double value)
    {
        var bytes = new byte[sizeof(double)];
        BinaryPrimitives.WriteDoubleLittleEndian(bytes, value);
        return [.. Varint((field << 3) | 1), .. bytes];
    }

    private static byte[] Varint(ulong value) => value < 0x80 ? [(byte)value] : [(byte)(value | 0x80), .. Varint(value >> 7)];
}
