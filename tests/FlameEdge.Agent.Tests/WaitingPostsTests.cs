using FlameEdge.Agent.Sites;
using FlameEdge.Channels;

namespace FlameEdge.Agent.Tests;

public sealed class WaitingPostsTests
{
    private static readonly LiveTopic s_state = new(new("gw-1"), "pumps", "pump-1", LiveKind.State);
    private static readonly LiveTopic s_alarm = s_state with { Kind = LiveKind.Alarm };
    private static readonly LiveTopic s_reply = s_state with { Kind = LiveKind.History };
    private readonly WaitingPosts _posts = new();

    [Fact]
    public void Only_the_newest_state_waits_and_an_ended_alarm_becomes_a_deletion()
    {
        _posts.TryAdd(s_alarm, [1]);
        _posts.TryAdd(s_state, [2]);
        _posts.TryAdd(s_alarm, null);
        _posts.TryAdd(s_state, [3]);

        Assert.Equal(("Alarm State3", string.Empty), (Take(), Take()));
    }

    [Fact]
    public void The_parts_of_a_reply_are_sent_one_after_the_other()
    {
        _posts.TryAdd(s_reply, [1]);
        _posts.TryAdd(s_reply, [2]);

        Assert.Equal(("History1", "History2"), (Take(), Take()));
    }

    [Theory]
    [InlineData(1, WaitingPosts.MaxPassing)]
    [InlineData(1 << 20, 16)]
    public void Replies_are_limited_and_leave_room_for_alarms(int bytes, int most)
    {
        var reply = new byte[bytes];

        Assert.Equal(most, Enumerable.Range(0, most + 5).Count(_ => _posts.TryAdd(s_reply, reply)));
        Assert.True(_posts.TryAdd(s_alarm, [1]));
        Take();
        Assert.True(_posts.TryAdd(s_reply, reply));
    }

    private string Take() => string.Join(' ', _posts.Take().Select(static post => $"{post.Topic.Kind}{post.Payload?[0]}"));
}
