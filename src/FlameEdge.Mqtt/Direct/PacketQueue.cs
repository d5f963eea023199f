using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Direct;

/// <summary>A bounded queue of packets for one agent, with answers before bulk packets. The link's lock guards it.</summary>
internal sealed class PacketQueue(long bulkBytes)
{
    // Room for thousands of answers and small messages.
    private const long SmallBytes = 2 * 1024 * 1024;

    private readonly Queue<QueuedPacket> _small = [];
    private readonly Queue<QueuedPacket> _bulk = [];
    private long _waitingSmall;
    private long _waitingBulk;

    /// <summary>Adds and holds a packet. Returns false if the queue is full.</summary>
    public bool TryAdd(QueuedPacket packet)
    {
        ref var waiting = ref packet.IsBulk ? ref _waitingBulk : ref _waitingSmall;
        var length = packet.Packet.Bytes.Length;
        if (waiting + length > (packet.IsBulk ? bulkBytes : SmallBytes))
        {
            Queues.CountDrop("direct packets");
            return false;
        }

        waiting += length;
        packet.Packet.Hold();
        (packet.IsBulk ? _bulk : _small).Enqueue(packet);
        return true;
    }

    /// <summary>Returns the next packet, which the caller must release; null if the queue is empty.</summary>
    public QueuedPacket? Take()
    {
        if (_small.TryDequeue(out var packet))
        {
            _waitingSmall -= packet.Packet.Bytes.Length;
        }
        else if (_bulk.TryDequeue(out packet))
        {
            _waitingBulk -= packet.Packet.Bytes.Length;
        }

        return packet;
    }
}
