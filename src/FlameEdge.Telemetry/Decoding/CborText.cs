using System.Buffers;
using System.Formats.Cbor;
using System.Globalization;
using System.Text.Json;

namespace FlameEdge.Telemetry.Decoding;

/// <summary>Converts CBOR (RFC 8949) to JSON, so that all paths and rules serve both.</summary>
internal static class CborText
{
    private const int MaxDepth = 16;

    // RFC 8428, section 6: the keys of SenML from -5 on.
    private static readonly string[] s_senml = ["bv", "bu", "bt", "bn", "bver", "n", "u", "v", "vs", "vb", "s", "t", "ut", "vd"];

    /// <summary>True if a message begins as a list, a map or the tag of CBOR does. No text in UTF-8 begins like this.</summary>
    public static bool MayBe(ReadOnlySpan<byte> payload) => payload is [>= 0x80 and <= 0xBF, ..] or [0xD9, 0xD9, 0xF7, ..];

    /// <summary>The message as JSON; null if it is not one whole value of CBOR.</summary>
    public static byte[]? ToJson(ReadOnlySpan<byte> payload)
    {
        var buffer = new ArrayBufferWriter<byte>();
        var reader = new CborReader(payload.ToArray(), CborConformanceMode.Lax);
        try
        {
            using (var writer = new Utf8JsonWriter(buffer, new() { MaxDepth = MaxDepth }))
            {
                Copy(reader, writer, isRecord: false);
            }

            return reader.BytesRemaining == 0 ? buffer.WrittenSpan.ToArray() : null;
        }
        catch (Exception error) when (error is CborContentException or InvalidOperationException or OverflowException or ArgumentException)
        {
            return null;
        }
    }

    // The writer refuses a greater depth, which bounds the recursion.
    private static void Copy(CborReader reader, Utf8JsonWriter writer, bool isRecord)
    {
        while (reader.PeekState() == CborReaderState.Tag)
        {
            if (NumberOf(reader.ReadTag(), reader) is { } number)
            {
                WriteFloat(writer, number);
                return;
            }
        }

        switch (reader.PeekState())
        {
            case CborReaderState.StartArray:
                CopyList(reader, writer);
                break;
            case CborReaderState.StartMap:
                CopyMap(reader, writer, isRecord);
                break;
            case CborReaderState.UnsignedInteger:
                writer.WriteNumberValue(reader.ReadUInt64());
                break;
            case CborReaderState.NegativeInteger:
                writer.WriteNumberValue(-1 - (decimal)reader.ReadCborNegativeIntegerRepresentation());
                break;
            case CborReaderState.HalfPrecisionFloat or CborReaderState.SinglePrecisionFloat:
                WriteFloat(writer, reader.ReadSingle());
                break;
            case CborReaderState.DoublePrecisionFloat:
                WriteFloat(writer, reader.ReadDouble());
                break;
            case CborReaderState.Boolean:
                writer.WriteBooleanValue(reader.ReadBoolean());
                break;
            case CborReaderState.TextString or CborReaderState.StartIndefiniteLengthTextString:
                writer.WriteStringValue(reader.ReadTextString());
                break;
            case CborReaderState.ByteString or CborReaderState.StartIndefiniteLengthByteString:
                writer.WriteStringValue($"0x{Convert.ToHexString(reader.ReadByteString())}");
                break;
            default:
                reader.ReadSimpleValue();
                writer.WriteNullValue();
                break;
        }
    }

    // RFC 8949, sections 3.4.3 and 3.4.4. Null for a tag that leaves its value as it is.
    private static double? NumberOf(CborTag tag, CborReader reader)
    {
        if (tag is not (CborTag.DecimalFraction or CborTag.BigFloat))
        {
            return BigOf(tag, reader);
        }

        reader.ReadStartArray();
        var exponent = reader.ReadInt32();
        var mantissa = reader.PeekState() switch
        {
            CborReaderState.Tag => BigOf(reader.ReadTag(), reader) ?? throw new CborContentException("A mantissa must be a whole number."),
            CborReaderState.UnsignedInteger => reader.ReadUInt64(),
            _ => -1.0 - reader.ReadCborNegativeIntegerRepresentation(),
        };
        reader.ReadEndArray();
        return tag == CborTag.BigFloat ? Math.ScaleB(mantissa, exponent)
            : exponent < 0 ? mantissa / Math.Pow(10, -(double)exponent)
            : mantissa * Math.Pow(10, exponent);
    }

    private static double? BigOf(CborTag tag, CborReader reader)
    {
        if (tag is not (CborTag.UnsignedBigNum or CborTag.NegativeBigNum))
        {
            return null;
        }

        var size = reader.ReadByteString().Aggregate(0.0, static (sum, digit) => (sum * 256) + digit);
        return tag == CborTag.UnsignedBigNum ? size : -1 - size;
    }

    private static void WriteFloat<T>(Utf8JsonWriter writer, T number)
        where T : System.Numerics.IFloatingPoint<T> =>
        writer.WriteRawValue(T.IsFinite(number) ? number.ToString(null, CultureInfo.InvariantCulture) : "null");

    private static void CopyList(CborReader reader, Utf8JsonWriter writer)
    {
        var isOutermost = writer.CurrentDepth == 0;
        reader.ReadStartArray();
        writer.WriteStartArray();
        while (reader.PeekState() != CborReaderState.EndArray)
        {
            Copy(reader, writer, isRecord: isOutermost);
        }

        reader.ReadEndArray();
        writer.WriteEndArray();
    }

    private static void CopyMap(CborReader reader, Utf8JsonWriter writer, bool isRecord)
    {
        reader.ReadStartMap();
        writer.WriteStartObject();
        while (reader.PeekState() != CborReaderState.EndMap)
        {
            var isNumber = reader.PeekState() is CborReaderState.UnsignedInteger or CborReaderState.NegativeInteger;
            writer.WritePropertyName(isNumber ? KeyOf(reader.ReadInt64(), isRecord) : reader.ReadTextString());
            Copy(reader, writer, isRecord: false);
        }

        reader.ReadEndMap();
        writer.WriteEndObject();
    }

    private static string KeyOf(long number, bool isRecord) =>
        isRecord && number is >= -5 and <= 8 ? s_senml[number + 5] : number.ToString(CultureInfo.InvariantCulture);
}
