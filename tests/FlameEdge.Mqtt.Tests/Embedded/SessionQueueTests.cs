using FlameEdge.Mqtt.Embedded;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Tests.Embedded;

/// <summary>The queue of one client at the embedded broker.</summary>
public sealed class SessionQueueTests
{
    private const int Payload = 10_000;

    [Theory]
    [InlineData(0, 3, 100 * Payload)]
    [InlineData(1, 3, 100 * Payload)]
    [InlineData(0, 100, 4 * Payload)]
    [InlineData(1, 100, 4 * Payload)]
    public void A_full_queue_keeps_the_newest_messages(int quality, int maxWaiting, long maxBytes)
    {
        var queue = new SessionQueue(maxWaiting, maxBytes);

        var dropped = Enumerable.Range(0, 10).Sum(number => queue.Add(MessageOf(number, quality)));

        Assert.Equal(7, dropped);
        Assert.Equal(["7", "8", "9"], TakeAll(queue).Select(static message => message.Topic));
    }

    [Fact]
    public void Messages_without_an_acknowledgement_count_for_the_limit()
    {
        var queue = new SessionQueue(100, 4 * Payload);

        var sent = Enumerable.Range(0, 10).Select(number => queue.Add(MessageOf(number, 1))).SelectMany(_ => TakeAll(queue)).ToList();

        Assert.Equal(["0", "1", "2"], sent.Select(static message => message.Topic));
        sent.ForEach(message => queue.Acknowledge(message.PacketIdentifier));
        Assert.Equal(0, queue.Bytes);
    }

    [Fact]
    public void The_id_of_a_message_that_is_acknowledged_late_is_not_used_again()
    {
        var queue = new SessionQueue(100, 4 * Payload);
        queue.Add(MessageOf(0, 1));
        var late = Assert.Single(TakeAll(queue)).PacketIdentifier;
        for (var number = 1; number < 70_000; number++)
        {
            queue.Add(new() { Topic = "other", QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce });
            queue.Acknowledge(Assert.Single(TakeAll(queue)).PacketIdentifier);
        }

        queue.Rewind();

        Assert.Equal([("0", late, true)], TakeAll(queue).Select(static message => (message.Topic, message.PacketIdentifier, message.Dup)));
    }

    [Fact]
    public void Of_a_received_message_with_QoS_2_only_the_release_is_repeated()
    {
        var queue = new SessionQueue(100, 4 * Payload);
        queue.Add(MessageOf(0, 2));
        var id = Assert.Single(TakeAll(queue)).PacketIdentifier;

        queue.MarkReceived(id);
        queue.Rewind();

        Assert.Equal(id, Assert.IsType<MqttPubRelPacket>(queue.Take(1)).PacketIdentifier);
    }

    [Fact]
    public void No_more_messages_are_sent_than_the_window_allows()
    {
        var queue = new SessionQueue(100, 100 * Payload);
        Enumerable.Range(0, 5).ToList().ForEach(number => queue.Add(MessageOf(number, 1)));

        var first = TakeAll(queue, window: 2);
        queue.Acknowledge(first[1].PacketIdentifier);

        Assert.Equal(["0", "1"], first.Select(static message => message.Topic));
        Assert.Equal("2", Assert.Single(TakeAll(queue, window: 2)).Topic);
    }

    private static MqttPublishPacket MessageOf(int number, int quality) =>
        new()
        {
            Topic = $"{number}",
            PayloadSegment = new byte[Payload],
            QualityOfServiceLevel = (MqttQualityOfServiceLevel)quality,
        };

    private static List<MqttPublishPacket> TakeAll(SessionQueue queue, ushort window = ushort.MaxValue) =>
        [
            .. Enumerable
                .Range(0, 100)
                .Select(_ => queue.Take(window))
                .TakeWhile(static packet => packet is not null)
                .Cast<MqttPublishPacket>(),
        ];
}
