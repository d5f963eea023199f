using FlameEdge.Cli.Watching;
using FlameEdge.Mqtt;
using FlameEdge.Operating;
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
        await using var first = await VisitAsync("a");
        await using var second = await VisitAsync("b");
        var time = new FakeTimeProvider();
        var late = new ControllerVote(second.Bulletin, second.Agent, time).WinsAsync(token);

        // The vote of "a" is repeated until "b" listens. The clock of "b" stands still meanwhile.
        await Eventually.RepeatAsync(async () => Assert.True(await StandAsync()), late);

        Assert.False(await late);

        Task<MqttSession> VisitAsync(string name) =>
            OperatorSession.VisitAsync(new() { Broker = broker.Uri }, name, Eventually.Limit, TimeProvider.System, loggers: null, token);

        Task<bool> StandAsync() => new ControllerVote(first.Bulletin, first.Agent, TimeProvider.System).WinsAsync(token);
    }
}
