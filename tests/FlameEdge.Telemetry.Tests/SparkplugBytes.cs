using System.Text;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Writes the fields of Sparkplug B messages, by the numbers of the specification.</summary>
internal static class SparkplugBytes
{
    public static byte[] Message(ulong milliseconds, params byte[][] metrics) =>
        [.. milliseconds == 0 ? [] : Number(1, milliseconds), .. metrics.SelectMany(static metric => metric), .. Number(3, 1)];

    public static byte[] Metric(params byte[][] fields) => Nested(2, fields);

    public static byte[] Name(string name) => Text(1, name);

    public static byte[] Alias(ulong alias) => Number(2, alias);

    public static byte[] At(ulong milliseconds) => Number(3, milliseconds);

    public static byte[] DataType(ulong type) => Number(4, type);

    public static byte[] IntValue(uint bits) => Number(10, bits);

    public static byte[] LongValue(ulong bits) => Number(11, bits);

    public static byte[] DoubleValue(double value) => [0x69, .. BitConverter.GetBytes(value)];

    public static byte[] Text(uint field, string text) => Nested(field, Encoding.UTF8.GetBytes(text));

    public static byte[] Number(uint field, ulong value) => [.. Varint(field * 8), .. Varint(value)];

    public static byte[] Nested(uint field, params byte[][] parts) =>
        [.. Varint((field * 8) + 2), .. Varint((ulong)parts.Sum(static part => part.Length)), .. parts.SelectMany(static part => part)];

    private static byte[] Varint(ulong value) => value < 128 ? [(byte)value] : [(byte)((value % 128) + 128), .. Varint(value / 128)];
}
