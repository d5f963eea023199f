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

    [Fact]
    public void A_full_queue_of_pictures_refuses_further_ones_and_keeps_each_label()
    {
        var queue = new FeedQueue(null) { KeepsSmall = true };
        var picture = new byte[5 << 20];
        foreach (var payload in Enumerable.Range(0, 20).Select(turn => turn % 2 == 0 ? "ok"u8.ToArray() : picture))
        {
            if (!queue.Refuses(payload.Length))
            {
                queue.Add(new TopicMessage("line", payload));
            }
        }

        Assert.Equal(10 + 3, queue.Reader.Count);
        Assert.True(queue.Reader.TryRead(out var first));
        Assert.Equal(7, queue.Taken(first).LostBefore);
    }

    [Fact]
    public void An_oversized_file_costs_no_picture_after_it()
    {
        var queue = new FeedQueue(null) { KeepsSmall = true };
        var oversized = new byte[19 << 20];
        queue.Add(new TopicMessage("line", oversized));

        Assert.False(queue.Refuses(5 << 20));
        Assert.True(queue.Refuses(oversized.Length));
    }

    [Fact]
    public void Pictures_on_the_topics_of_another_dataset_wait_in_bounded_memory()
    {
        var queue = new FeedQueue(null);
        var picture = new byte[9 << 20];
        for (var message = 0; message < 100; message++)
        {
            queue.Add(new TopicMessage("line", picture));
        }

        Assert.Equal(8, queue.Reader.Count);
    }
}
