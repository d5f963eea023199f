using System.Buffers.Binary;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>One metric of a Sparkplug B message. Data messages often have only its alias and value; its birth has name and type.</summary>
internal sealed class SparkplugMetric
{
    /// <summary>The field of the message that holds the value, by its number in the specification.</summary>
    public enum Holders
    {
        None = 0,
        Int = 10,
        Long = 11,
        Float = 12,
        Double = 13,
        Boolean = 14,
        Text = 15,
        Bytes = 16,
        Other = 17,
    }

    /// <summary>The data types that decide how bits are read, by their numbers in the specification.</summary>
    public enum Types : uint
    {
        Unknown = 0,
        Int8 = 1,
        Int16 = 2,
        Int32 = 3,
        Int64 = 4,
        Int8Array = 22,
        Int16Array = 23,
        Int32Array = 24,
        Int64Array = 25,
        UInt8Array = 26,
        UInt16Array = 27,
        UInt32Array = 28,
        UInt64Array = 29,
        FloatArray = 30,
        DoubleArray = 31,
    }

    public string? Name { get; set; }

    public ulong? Alias { get; set; }

    /// <summary>When it was measured, in milliseconds since 1970; 0 for unknown.</summary>
    public ulong Time { get; set; }

    public Types Type { get; set; }

    /// <summary>The unit from its properties; null for none.</summary>
    public string? Unit { get; set; }

    /// <summary>True if it is null, or its quality is not good.</summary>
    public bool IsMissing { get; set; }

    /// <summary>True for a stored value that the node sends late. It is not the present value.</summary>
    public bool IsHistorical { get; set; }

    public Holders Holder { get; set; }

    public ulong Bits { get; set; }

    public string? Text { get; set; }

    public byte[] Bytes { get; set; } = [];

    /// <summary>The metrics within it, if it is an instance of a template; else null.</summary>
    public List<SparkplugMetric>? Members { get; set; }

    /// <summary>True for an integer that is either negative or very large, depending on its data type.</summary>
    public bool NeedsType =>
        Holder switch
        {
            Holders.Int => Bits > int.MaxValue,
            Holders.Long => Bits > long.MaxValue,
            _ => false,
        };

    /// <summary>The value, or the samples of an array. A missing value is NaN. Returns null if the value is not a number.</summary>
    /// <param name="type">Its type, from the metric itself or from its birth.</param>
    public double[]? ValuesOf(Types type) =>
        Holder switch
        {
            _ when IsMissing => [double.NaN],
            Holders.None => [double.NaN],
            Holders.Int or Holders.Long => [WholeNumberOf(type)],
            Holders.Float => One(ReadingValue.Fitting(BitConverter.UInt32BitsToSingle((uint)Bits))),
            Holders.Double => One(ReadingValue.Fitting(BitConverter.UInt64BitsToDouble(Bits))),
            Holders.Boolean => [Bits == 0 ? 0 : 1],
            Holders.Text => One(ReadingValue.Of(Text ?? string.Empty)),
            Holders.Bytes => SamplesOf(type),
            _ => null,
        };

    private static double[]? One(double? value) => value is { } number ? [number] : null;

    private static int WidthOf(Types type) =>
        type switch
        {
            Types.Int8Array or Types.UInt8Array => 1,
            Types.Int16Array or Types.UInt16Array => 2,
            Types.Int32Array or Types.UInt32Array or Types.FloatArray => 4,
            Types.Int64Array or Types.UInt64Array or Types.DoubleArray => 8,
            _ => 0,
        };

    private static double SampleOf(Types type, ReadOnlySpan<byte> bytes) =>
        type switch
        {
            Types.Int8Array => (sbyte)bytes[0],
            Types.Int16Array => BinaryPrimitives.ReadInt16LittleEndian(bytes),
            Types.Int32Array => BinaryPrimitives.ReadInt32LittleEndian(bytes),
            Types.Int64Array => BinaryPrimitives.ReadInt64LittleEndian(bytes),
            Types.UInt8Array => bytes[0],
            Types.UInt16Array => BinaryPrimitives.ReadUInt16LittleEndian(bytes),
            Types.UInt32Array => BinaryPrimitives.ReadUInt32LittleEndian(bytes),
            Types.UInt64Array => BinaryPrimitives.ReadUInt64LittleEndian(bytes),
            Types.FloatArray => (double)BinaryPrimitives.ReadSingleLittleEndian(bytes),
            _ => BinaryPrimitives.ReadDoubleLittleEndian(bytes),
        };

    // Negative numbers are sent in unsigned fields. Senders fill the upper bits with ones or zeros, so only the type's own bits count.
    private double WholeNumberOf(Types type) =>
        type switch
        {
            Types.Int8 => (sbyte)Bits,
            Types.Int16 => (short)Bits,
            Types.Int32 => (int)Bits,
            Types.Unknown when Holder == Holders.Int => (int)Bits,
            Types.Int64 or Types.Unknown => (long)Bits,
            _ => Holder == Holders.Int ? (uint)Bits : (double)Bits,
        };

    private double[]? SamplesOf(Types type)
    {
        var width = WidthOf(type);
        if (width == 0 || Bytes.Length % width != 0 || Bytes.Length / width is 0 or > PayloadReader.MaxSamples)
        {
            return null;
        }

        var samples = new double[Bytes.Length / width];
        for (var index = 0; index < samples.Length; index++)
        {
            samples[index] = ReadingValue.Fitting(SampleOf(type, Bytes.AsSpan(index * width))) ?? double.NaN;
        }

        return samples;
    }
}
