using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Jobs that were started by hand at one broker: their workers, and so their agents, have the same names.</summary>
[Trait("group", "broker")]
public sealed class TwoRunsTests
{
    private readonly HeldLimitClock _grace = new();

    [Theory]
    [InlineData("flameedge", "flameedge")]
    [InlineData("team-a", "team-b")]
    public async Task Two_jobs_whose_agents_have_the_same_names_do_not_disturb_each_other(string prefix, string otherPrefix)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var log = new TestLog();
        var alpha = new Fleet(2, "alpha");
        var beta = new Fleet(2, "beta");
        await using var first = Connect(broker, prefix, "alpha", log);
        await using var aggregator = await Seat.TakeAsync(first, alpha.AggregatorEnd());
        await using var early = await Seat.TakeAsync(first, alpha.TrainerEnd(0));
        await using (var second = Connect(broker, otherPrefix, "beta", log))
        {
            await using var other = await Seat.TakeAsync(second, beta.AggregatorEnd());
            await using var trainer = await Seat.TakeAsync(second, beta.TrainerEnd(0));
            await other.MeetsAsync(Fleet.Trainer(0));
            await trainer.MeetsAsync(Fleet.Aggregator);

            // The other job's life sign stands where this one finds its aggregator's.
            await using var late = Connect(broker, prefix, "alpha", log);
            await using var newcomer = await Seat.TakeAsync(late, alpha.TrainerEnd(1));
            await newcomer.MeetsAsync(Fleet.Aggregator);
            await aggregator.MeetsAsync(Fleet.Trainer(0), Fleet.Trainer(1));
            await early.MeetsAsync(Fleet.Aggregator);
            Assert.DoesNotContain(other.Events.Concat(trainer.Events), happened => happened is PeerLeft);
        }

        await early
            .Channel.SendAsync(Fleet.Aggregator, new Message { Kind = MessageKind.Update, Round = 1 }, CancellationToken.None)
            .WaitAsync(Seat.Bound);

        // The other job took its leave under names that both use. No worker may count as lost by that.
        await Eventually.HoldsAsync(() => !_grace.IsLimitRunning);
        Assert.DoesNotContain(new PeerLeft(Fleet.Trainer(0)), aggregator.Events);
        Assert.DoesNotContain(new PeerLeft(Fleet.Aggregator), early.Events);
        Assert.Empty(log.Errors.Concat(log.Warnings));
    }

    private MqttFleet Connect(EmbeddedBroker broker, string prefix, string job, TestLog log)
    {
        var options = LongLimits.At(broker.Uri);
        options.Prefix = prefix;
        options.Job = job;
        return new MqttFleet(options, _grace, log);
    }
}
