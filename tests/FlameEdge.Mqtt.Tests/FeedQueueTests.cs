using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Tests;

public sealed class FeedQueueTests
{
    [Theory]
    [InlineData(null, 60_000, 60_000)]
    [InlineData(null, 70_000, 65_536)]
    [InlineData("notices", 1_500, 1_024)]
    public void Small_messages_of_sensors_have_room_for_a_backlog_and_each_lost_one_is_counted(string? name, int sent, int kept)
    {
        var queue = new FeedQueue(name);
        for (var message = 0; message < sent; message++)
        {
            queue.Add(new TopicMessage("plant/x", BitConverter.GetBytes(message)));
        }

        Assert.Equal(kept, queue.Reader.Count);
        Assert.True(queue.Reader.TryRead(out var oldest));
        Assert.Equal(sent - kept, BitConverter.ToInt32(oldest.Payload.Span));
        Assert.Equal(sent - kept, queue.Taken(oldest).LostBefore);
    }
}
