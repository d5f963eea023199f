using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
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

    // Four seconds: a review every two seconds, or five a second for news. The test's own question adds one.
    [Theory]
    [Trait("group", "all")]
    [InlineData(BulletinKind.Metrics, WorkPhase.Waiting, 2, 3)]
    [InlineData(BulletinKind.State, WorkPhase.Running, 2, 3)]
    [InlineData(BulletinKind.State, WorkPhase.Waiting, 19, 21)]
    public async Task Only_news_get_five_reviews_a_second(BulletinKind kind, WorkPhase phase, int least, int most)
    {
        var clock = new VirtualClock();
        var board = new MemoryBulletin(clock);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        for (var number = 0; number < Agents; number++)
        {
            var birth = FleetJson.Write(LargeFleet.Birth(number), FleetJson.Default.AgentBirth);
            board.Alive(new AgentId(LargeFleet.Name(number)), new AliveNote("s", 1, AliveNote.Online));
            await board.PostAsync(TopicOf(number, BulletinKind.Birth), birth, stopping.Token);
            await board.PostAsync(TopicOf(number, BulletinKind.State), StateOf(number, WorkPhase.Running, round: 1), stopping.Token);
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
            await board.PostAsync(TopicOf(number, kind), StateOf(number, phase, round: 2), stopping.Token);
            clock.Pass(s_step);
        }

        Assert.InRange(await controller.AskAsync((core, _) => core.Reviews, stopping.Token) - before, least, most);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Fact]
    public async Task The_first_review_waits_until_the_births_of_a_large_fleet_have_arrived()
    {
        var clock = new VirtualClock();
        var board = new MemoryBulletin(clock, isRecording: true);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        await using var state = new MemoryStateStore();
        await using var channels = new MemoryChannelBackend(new MemoryHub());
        var running = new Controller(board, channels, state, new(), clock, NullLogger<Controller>.Instance).RunAsync(stopping.Token);
        for (var number = 0; number < 4 * Agents; number++)
        {
            var birth = FleetJson.Write(LargeFleet.Birth(number), FleetJson.Default.AgentBirth);
            await board.PostAsync(TopicOf(number, BulletinKind.Birth), birth, stopping.Token);
            await board.PostAsync(TopicOf(number, BulletinKind.State), StateOf(number, WorkPhase.Done, round: 1), stopping.Token);
            if ((number + 1) % Agents == 0)
            {
                clock.Pass(TimeSpan.FromSeconds(1));
            }
        }

        Assert.Equal(0, Tasks());
        clock.Pass(TimeSpan.FromSeconds(1));
        Assert.Equal(4 * Agents, Tasks());
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

        int Tasks() => board.Posted.Count(notice => notice.Topic.Kind == BulletinKind.Task);
    }

    [Theory]
    [InlineData(99, 0)]
    [InlineData(100, 200)]
    [InlineData(20_000, 1000)]
    [InlineData(1_000_000, 2000)]
    public void The_pause_grows_with_the_fleet(int count, int milliseconds) =>
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), ReviewPace.Of(count).Least);

    private static byte[] StateOf(int number, WorkPhase phase, int round)
    {
        var report = new WorkReport
        {
            Job = "demo",
            Generation = "g",
            Worker = "trainer_0",
            Attempt = 1,
            Phase = phase,
            Round = round,
        };
        var state = new AgentState
        {
            Agent = LargeFleet.Name(number),
            Incarnation = 1,
            State = AgentCondition.Busy,
            Work = [report],
        };
        return FleetJson.Write(state, FleetJson.Default.AgentState);
    }

    private static BulletinTopic TopicOf(int number, BulletinKind kind) =>
        BulletinTopic.OfFleet(new AgentId(LargeFleet.Name(number)), kind);
}
