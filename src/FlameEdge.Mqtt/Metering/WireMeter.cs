using System.Buffers.Binary;
using System.Text;

namespace FlameEdge.Mqtt.Metering;

/// <summary>Classifies the bytes of one direction of an MQTT connection. They may arrive in pieces of any size.</summary>
/// <remarks>Not thread-safe; keeps no more than the head of one packet: its fixed header and topic.</remarks>
internal sealed class WireMeter(TopicScheme topics, Action<WireKind, int> tally)
{
    private const int Publish = 3;
    private const int PingRequest = 12;
    private const int PingAnswer = 13;
    private readonly List<byte> _head = [];
    private WireKind _kind;
    private int _rest;

    /// <summary>Counts the next bytes.</summary>
    /// <exception cref="MQTTnet.Exceptions.MqttProtocolViolationException">The bytes are not valid MQTT.</exception>
    public void Feed(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            if (_rest > 0)
            {
                var taken = Math.Min(_rest, bytes.Length);
                tally(_kind, taken);
                _rest -= taken;
                bytes = bytes[taken..];
                continue;
            }

            _head.Add(bytes[0]);
            bytes = bytes[1..];
            if (Head() is { } packet)
            {
                _kind = packet.Kind;
                _rest = packet.Bytes - _head.Count;
                tally(_kind, _head.Count);
                _head.Clear();
            }
        }
    }

    // Returns the packet's kind and size; null until its length, and for PUBLISH also its topic, has been read.
    private (WireKind Kind, int Bytes)? Head()
    {
        var known = System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_head);
        if (!FixedHeader.TryRead(known, out var header))
        {
            return null;
        }

        var total = header.Bytes + header.BodyBytes;
        switch (header.First >> 4)
        {
            case PingRequest or PingAnswer:
                return (WireKind.KeepAlive, total);
            case not Publish:
                return (WireKind.Session, total);
            default:
                break;
        }

        var body = known[header.Bytes..];
        if (header.BodyBytes < 2)
        {
            return (WireKind.Other, total);
        }

        if (body.Length < 2)
        {
            return null;
        }

        var length = BinaryPrimitives.ReadUInt16BigEndian(body);
        if (length + 2 > header.BodyBytes)
        {
            return (WireKind.Other, total);
        }

        return body.Length < length + 2 ? null : (Of(topics.Read(Encoding.UTF8.GetString(body.Slice(2, length)))), total);
    }

    private static WireKind Of(ReceivedTopic? topic) =>
        topic switch
        {
            DataTopic data => new("data", data.Channel.Value),
            HereTopic here => new("here", here.Channel.Value),
            NoticeTopic or AliveTopic => new("notice"),
            _ => WireKind.Other,
        };
}
