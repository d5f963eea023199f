using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Control.Jobs.Large;

[Collection(VirtualClock.Alone)]
public sealed class RepeatLimitTests
{
    private const int Agents = 1000;

    [Fact]
    public async Task A_thousand_slow_agents_get_a_hundred_repeats_in_ten_seconds()
    {
        var clock = new VirtualClock();
        var board = new MemoryBulletin(clock, isRecording: true);
        var births = Enumerable.Range(0, Agents).Select(static number => LargeFleet.Birth(number)).ToList();
        births.ForEach(birth => board.Alive(new(birth.Agent), new("s", 1, AliveNote.Online)));
        await PostAllAsync(BulletinKind.Birth, static birth => FleetJson.Write(birth, FleetJson.Default.AgentBirth));
        await PostAllAsync(BulletinKind.State, StateOf);
        await using var state = new MemoryStateStore();
        await using var channels = new MemoryChannelBackend(new MemoryHub());
        await using var running = new BackgroundLoop(
            new Controller(board, channels, state, new(), clock, NullLogger<Controller>.Instance).RunAsync
        );
        List<int> tasks = [];

        for (var beat = 0; beat < 3; beat++)
        {
            clock.Pass(TimeSpan.FromSeconds(10));
            await PostAllAsync(BulletinKind.Metrics, static _ => "null"u8.ToArray());
            clock.Settle();
            tasks.Add(board.Posted.Count(static notice => notice.Topic.Kind == BulletinKind.Task));
        }

        Assert.Equal([Agents, Agents + 100, Agents + 200], tasks);

        Task PostAllAsync(BulletinKind kind, Func<AgentBirth, byte[]> write) =>
            Task.WhenAll(
                births.Select(birth =>
                    board.PostAsync(BulletinTopic.OfFleet(new(birth.Agent), kind), write(birth), TestContext.Current.CancellationToken)
                )
            );
    }

    private static byte[] StateOf(AgentBirth birth) =>
        FleetJson.Write(
            new AgentState
            {
                Agent = birth.Agent,
                Incarnation = 1,
                State = AgentCondition.Ready,
            },
            FleetJson.Default.AgentState
        );
}
