using System.Buffers.Binary;
using System.Text;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Direct;

/// <summary>
/// The frame of a packet: the length of the rest (u32), the length of the topic (u16), the topic, the packet. Numbers are little-endian.
/// </summary>
internal static class PeerFrame
{
    /// <summary>Bytes before the topic.</summary>
    public const int HeaderBytes = 6;

    /// <summary>The longest topic of a plan.</summary>
    public const int LongestTopic = 256;

    /// <summary>The longest packet, its header included.</summary>
    public const int LongestPacket = 1024 * 1024 + PacketHeader.Size;

    /// <summary>The longest greeting. No more is read from a peer before it is authenticated.</summary>
    public const int LongestGreeting = 512;

    /// <summary>Writes the header and the topic, and returns their length.</summary>
    public static int WriteHead(Span<byte> to, string topic, int packetBytes)
    {
        var topicBytes = Encoding.UTF8.GetBytes(topic, to[HeaderBytes..]);
        BinaryPrimitives.WriteUInt32LittleEndian(to, (uint)(sizeof(ushort) + topicBytes + packetBytes));
        BinaryPrimitives.WriteUInt16LittleEndian(to[sizeof(uint)..], (ushort)topicBytes);
        return HeaderBytes + topicBytes;
    }

    /// <summary>Reads and checks the lengths of topic and packet, before memory is allocated for them.</summary>
    /// <exception cref="PayloadException">The lengths contradict each other or exceed a limit.</exception>
    public static (int Topic, int Packet) ReadHead(ReadOnlySpan<byte> head, int longestPacket)
    {
        long following = BinaryPrimitives.ReadUInt32LittleEndian(head);
        int topic = BinaryPrimitives.ReadUInt16LittleEndian(head[sizeof(uint)..]);
        var packet = following - sizeof(ushort) - topic;
        return topic is > 0 and <= LongestTopic && packet >= 0 && packet <= longestPacket
            ? (topic, (int)packet)
            : throw new PayloadException($"a frame of {following} bytes with a topic of {topic}");
    }
}
