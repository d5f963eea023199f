using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>The subscription identifiers of MQTT 5. Each is a hash of its filter, so it is the same in every run.</summary>
internal static class FilterTags
{
    private const int Largest = 268_435_455;
    private const byte IdentifierProperty = 0x0B;

    /// <summary>The identifier of a filter.</summary>
    public static uint Of(string filter) => 1 + (uint)(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(filter)) % Largest);

    /// <summary>Reads the identifiers among the properties of a message; null for none. It stops at an unreadable property.</summary>
    public static List<uint>? Read(ReadOnlySpan<byte> properties)
    {
        List<uint>? tags = null;
        while (properties is [var name, .. var rest])
        {
            var bytes = name switch
            {
                0x01 => 1, // The payload's format.
                0x02 => 4, // The expiry.
                0x23 => 2, // The topic's alias.
                0x03 or 0x08 or 0x09 => BytesOfText(rest, 0), // The type, the topic for a reply, and its correlation data.
                0x26 => BytesOfText(rest, BytesOfText(rest, 0)), // A user's name and value.
                _ => int.MaxValue,
            };
            if (name == IdentifierProperty && FixedHeader.TryReadLength(rest, out var tag, out var tagBytes))
            {
                (tags ??= new(1)).Add((uint)tag);
                bytes = tagBytes;
            }

            properties = bytes <= rest.Length ? rest[bytes..] : [];
        }

        return tags;
    }

    // Returns the end of the text that begins at the given place.
    private static int BytesOfText(ReadOnlySpan<byte> bytes, int at) =>
        at <= bytes.Length - sizeof(ushort) ? at + sizeof(ushort) + BinaryPrimitives.ReadUInt16BigEndian(bytes[at..]) : int.MaxValue;
}
