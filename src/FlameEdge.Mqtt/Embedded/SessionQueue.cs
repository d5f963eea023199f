using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>The messages for one client: those that wait, and those that it has not acknowledged yet. Not thread-safe.</summary>
/// <param name="maxWaiting">The largest number of messages that wait.</param>
/// <param name="maxBytes">The largest size of all messages together.</param>
internal sealed class SessionQueue(int maxWaiting, long maxBytes)
{
    // About the memory that a message needs besides its topic and payload.
    private const int EntryBytes = 256;

    private readonly LinkedList<Entry> _waiting = [];
    private readonly Dictionary<ushort, Entry> _sent = [];
    private long _added;
    private ushort _lastId;

    /// <summary>The size of all messages.</summary>
    public long Bytes { get; private set; }

    /// <summary>Adds a message, and drops the oldest waiting ones beyond the limits. Returns their number.</summary>
    public int Add(MqttPublishPacket message)
    {
        var entry = new Entry(message, _added++, SizeOf(message));
        _waiting.AddLast(entry);
        Bytes += entry.Bytes;
        var dropped = 0;
        for (; (_waiting.Count > maxWaiting || Bytes > maxBytes) && _waiting.First is { } oldest; dropped++)
        {
            Bytes -= oldest.Value.Bytes;
            _waiting.RemoveFirst();
        }

        return dropped;
    }

    /// <summary>Returns the next packet to send; null if there is none, or if the client must first acknowledge one.</summary>
    /// <param name="window">The largest number of messages without an acknowledgement that the client accepts.</param>
    public MqttPacket? Take(ushort window)
    {
        if (_waiting.First?.Value is not { } entry || (entry.NeedsAnswer && _sent.Count >= window))
        {
            return null;
        }

        _waiting.RemoveFirst();
        if (!entry.NeedsAnswer)
        {
            Bytes -= entry.Bytes;
            return entry.Message;
        }

        entry.Message.Dup = entry.Message.PacketIdentifier != 0;
        var id = entry.Message.PacketIdentifier = entry.Message.Dup ? entry.Message.PacketIdentifier : FreeId();
        _sent[id] = entry;
        return entry.IsReceived ? new MqttPubRelPacket { PacketIdentifier = id } : entry.Message;
    }

    /// <summary>Notes the first answer to a message with QoS 2. From then on, only its release is repeated.</summary>
    public void MarkReceived(ushort id)
    {
        if (_sent.TryGetValue(id, out var entry))
        {
            _sent[id] = entry with { IsReceived = true };
        }
    }

    /// <summary>Forgets a message that the client has acknowledged.</summary>
    public void Acknowledge(ushort id)
    {
        if (_sent.Remove(id, out var entry))
        {
            Bytes -= entry.Bytes;
        }
    }

    /// <summary>Prepares for the next connection: drops messages with QoS 0, and repeats all that were not acknowledged.</summary>
    public void Rewind()
    {
        var kept = _sent.Values.OrderBy(static entry => entry.Number).Concat(_waiting.Where(static entry => entry.NeedsAnswer)).ToList();
        _sent.Clear();
        _waiting.Clear();
        kept.ForEach(entry => _waiting.AddLast(entry));
        Bytes = kept.Sum(static entry => entry.Bytes);
    }

    private static long SizeOf(MqttPublishPacket message) =>
        EntryBytes
        + message.Payload.Length
        + (message.CorrelationData?.Length ?? 0)
        + (sizeof(char) * (message.Topic.Length + (message.ResponseTopic?.Length ?? 0) + (message.ContentType?.Length ?? 0)))
        + (message.UserProperties?.Sum(static property => EntryBytes + property.Name.Length + property.ValueBuffer.Length) ?? 0);

    // Repeated messages are sent first, so all ids in use are in _sent. The window leaves at least one free.
    private ushort FreeId()
    {
        do
        {
            _lastId = (ushort)((_lastId % ushort.MaxValue) + 1);
        } while (_sent.ContainsKey(_lastId));
        return _lastId;
    }

    private readonly record struct Entry(MqttPublishPacket Message, long Number, long Bytes, bool IsReceived = false)
    {
        public bool NeedsAnswer => Message.QualityOfServiceLevel != MqttQualityOfServiceLevel.AtMostOnce;
    }
}
