using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Cli.Tests.Watching;

[Trait("group", "broker")]
public sealed class ControllerVoteTests
{
    [Fact]
    public async Task Of_two_candidates_only_the_one_with_the_earlier_name_wins()
    {
        var token = TestContext.Current.CancellationToken;
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var first = await VisitAsync(broker, "a");
        await using var second = await VisitAsync(broker, "b");
        var time = new FakeTimeProvider();
        var late = new ControllerVote(second.Bulletin, second.Agent, time).WinsAsync(token);

        // The vote of "a" is repeated until "b" listens. The clock of "b" stands still meanwhile.
        await Eventually.RepeatAsync(async () => Assert.True(await StandAsync()), late);

        Assert.False(await late);

        Task<bool> StandAsync() => new ControllerVote(first.Bulletin, first.Agent, TimeProvider.System).WinsAsync(token);
    }

    [Fact]
    public async Task A_late_candidate_with_an_earlier_name_loses_while_the_controller_of_the_winner_starts()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var winner = await VisitAsync(broker, "b");
        await using var late = await VisitAsync(broker, "a");
        var vote = new ControllerVote(late.Bulletin, late.Agent, new FakeTimeProvider()).WinsAsync(TestContext.Current.CancellationToken);

        // Each announcement publishes one message, because its clock stands still.
        await Eventually.RepeatAsync(
            async () =>
            {
                await using var announcement = new ControllerVote(winner.Bulletin, winner.Agent, new FakeTimeProvider()).AnnounceWinner();
                await Task.WhenAny(vote, Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, TestContext.Current.CancellationToken));
            },
            vote
        );

        Assert.False(await vote);
    }

    private static Task<MqttSession> VisitAsync(EmbeddedBroker broker, string name) =>
        OperatorSession.VisitAsync(
            new() { Broker = broker.Uri },
            name,
            Eventually.Limit,
            TimeProvider.System,
            loggers: null,
            TestContext.Current.CancellationToken
        );
}
