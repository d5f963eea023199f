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

    [Fact]
    public async Task A_peer_without_the_protocol_number_is_named_although_its_presence_never_arrives()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var log = new TestLog();
        var token = TestContext.Current.CancellationToken;
        var options = new MqttOptions { Broker = broker.Uri, Job = "alpha" };
        await using var other = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("other"), cancellationToken: token);
        var sign = $$"""{"session":"s","connection":1,"state":"online","run":"{{options.Run}}"}""";
        await other.PublishAsync("flameedge/fleet/device-0/alive", System.Text.Encoding.UTF8.GetBytes(sign), retain: true, token);

        await using var fleet = Connect(broker, "flameedge", "alpha", log);
        await using var aggregator = await Seat.TakeAsync(fleet, new Fleet(1, "alpha").AggregatorEnd());

        await log.UntilAsync(static line => line.Contains("Upgrade FlameEdge where trainer_0 runs", StringComparison.Ordinal));
        Assert.Empty(aggregator.Channel.Peers);
    }

    private MqttFleet Connect(EmbeddedBroker broker, string prefix, string job, TestLog log)
    {
        var options = LongLimits.At(broker.Uri);
        options.Prefix = prefix;
        options.Job = job;
        return new MqttFleet(options, _grace, log);
    }
}
