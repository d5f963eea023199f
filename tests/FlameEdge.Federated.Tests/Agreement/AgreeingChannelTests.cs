using FlameEdge.Channels;
using FlameEdge.Federated.Agreement;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Federated.Storing;

namespace FlameEdge.Tests.Federated.Agreement;

public sealed class AgreeingChannelTests
{
    [Fact]
    public async Task An_event_that_arrives_just_after_the_timeout_is_the_next_one()
    {
        var clock = new TestClock();
        var opened = new TaskCompletionSource();
        var left = new PeerLeft(Fleet.Trainer(0));
        var inner = new QueuedChannel(new Fleet(1).AggregatorEnd(), [left], new MemoryStateStore()) { Opened = opened.Task };
        await using var channel = new AgreeingChannel(inner, PeerCard.Open, clock);
        var late = new LateThread();
        SynchronizationContext.SetSynchronizationContext(late);
        var waiting = channel.NextAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        SynchronizationContext.SetSynchronizationContext(null);

        clock.Advance(TimeSpan.FromSeconds(1));
        opened.SetResult();
        Assert.Single(late.Work).Invoke();

        Assert.Null(await waiting);
        Assert.Same(left, await channel.NextAsync(TimeSpan.FromSeconds(1), CancellationToken.None));
    }

    private sealed class LateThread : SynchronizationContext
    {
        public List<Action> Work { get; } = [];

        public override void Post(SendOrPostCallback d, object? state) => Work.Add(() => d(state));
    }
}
