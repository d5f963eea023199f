using System.Runtime.InteropServices;

namespace FlameEdge.Telemetry;

/// <summary>Writes and reads the values that <see cref="BinaryWriter"/> lacks. A length is checked before memory is allocated.</summary>
internal static class StoredBytes
{
    /// <summary>Devices with longer names are not stored. A topic may have 64 KiB, and the whole document must stay small.</summary>
    public const int LongestName = 1024;

    public static void WriteNumbers(this BinaryWriter writer, ReadOnlySpan<double> numbers)
    {
        writer.Write(numbers.Length);
        writer.Write(MemoryMarshal.AsBytes(numbers));
    }

    public static double[] ReadNumbers(this BinaryReader reader)
    {
        var numbers = new double[reader.ReadCount(sizeof(double))];
        reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
        return numbers;
    }

    /// <summary>Reads the length of a list. Checks that the remaining bytes can hold that many items of the given minimum size.</summary>
    public static int ReadCount(this BinaryReader reader, int itemBytes = 1)
    {
        var count = reader.ReadInt32();
        return count >= 0 && (long)count * itemBytes <= reader.BaseStream.Length - reader.BaseStream.Position
            ? count
            : throw new InvalidDataException("a list is longer than the stored bytes");
    }

    public static void WriteOptional(this BinaryWriter writer, ulong? number)
    {
        writer.Write(number.HasValue);
        writer.Write(number.GetValueOrDefault());
    }

    public static ulong? ReadOptional(this BinaryReader reader) =>
        (reader.ReadBoolean(), reader.ReadUInt64()) is (true, var number) ? number : null;

    /// <summary>Reads a text; null if it is empty.</summary>
    public static string? ReadOptionalText(this BinaryReader reader) => reader.ReadString() is { Length: > 0 } text ? text : null;
}
