using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>How often a running controller reviews a fleet of 200 agents.</summary>
[Collection(VirtualClock.Alone)]
public sealed class ReviewPaceTests
{
    private const int Agents = 200;
    private const int Steps = 80;
    private static readonly TimeSpan s_step = TimeSpan.FromMilliseconds(50);

    // Four seconds: heartbeats get a review every two seconds, other notices five a second. The test's own question adds one.
    [Theory]
    [InlineData(BulletinKind.Metrics, 2, 3)]
    [InlineData(BulletinKind.State, 19, 21)]
    public async Task A_stream_of_notices_gets_few_reviews(BulletinKind kind, int least, int most)
    {
        var clock = new VirtualClock();
        var board = new MemoryBulletin(clock);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        for (var number = 0; number < Agents; number++)
        {
            var birth = FleetJson.Write(LargeFleet.Birth(number), FleetJson.Default.AgentBirth);
            board.Alive(new AgentId(LargeFleet.Name(number)), new AliveNote("s", 1, AliveNote.Online));
            await board.PostAsync(TopicOf(number, BulletinKind.Birth), birth, stopping.Token);
        }

        await using var state = new MemoryStateStore();
        await using var channels = new MemoryChannelBackend(new MemoryHub());
        var controller = new Controller(board, channels, state, new(), clock, NullLogger<Controller>.Instance);
        var running = controller.RunAsync(stopping.Token);
        await Task.Yield();
        clock.Pass(TimeSpan.FromSeconds(5));
        var before = await controller.AskAsync((core, _) => core.Reviews, stopping.Token);
        await Task.Yield();

        for (var number = 0; number < Steps; number++)
        {
            var notice = new AgentState { Agent = LargeFleet.Name(number), Incarnation = 1, State = AgentCondition.Ready };
            await board.PostAsync(TopicOf(number, kind), FleetJson.Write(notice, FleetJson.Default.AgentState), stopping.Token);
            clock.Pass(s_step);
        }

        Assert.InRange(await controller.AskAsync((core, _) => core.Reviews, stopping.Token) - before, least, most);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Theory]
    [InlineData(99, 0)]
    [InlineData(100, 200)]
    [InlineData(20_000, 1000)]
    [InlineData(1_000_000, 2000)]
    public void The_pause_grows_with_the_fleet(int count, int milliseconds) =>
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), ReviewPace.Of(count).Least);

    private static BulletinTopic TopicOf(int number, BulletinKind kind) => BulletinTopic.OfFleet(new AgentId(LargeFleet.Name(number)), kind);
}
