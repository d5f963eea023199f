using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>Heartbeats of many agents whose life signs the controller has not received.</summary>
[Collection(VirtualClock.Alone)]
public sealed class ReadingByNameTests
{
    private const int Agents = 200;

    [Fact]
    public async Task At_most_128_are_read_at_once_and_the_others_do_not_count_as_lost()
    {
        var clock = new VirtualClock();
        var board = new MemoryBulletin(clock);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        await using var state = new MemoryStateStore();
        await using var channels = new MemoryChannelBackend(new MemoryHub());
        var controller = new Controller(board, channels, state, new(), clock, NullLogger<Controller>.Instance);
        var running = controller.RunAsync(stopping.Token);
        await PostAllAsync(BulletinKind.Birth);
        clock.Pass(TimeSpan.FromSeconds(5));

        await PostAllAsync(BulletinKind.Metrics);
        clock.Settle();

        // No life sign is there, so each read waits, and its agent stays lost.
        var lost = await controller.AskAsync((core, now) => core.Fleet.Agents.Count(agent => agent.LostSince <= now.Own), stopping.Token);
        Assert.Equal(128, lost);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

        async Task PostAllAsync(BulletinKind kind)
        {
            foreach (var birth in Enumerable.Range(0, Agents).Select(number => LargeFleet.Birth(number)))
            {
                var json = FleetJson.Write(birth, FleetJson.Default.AgentBirth);
                await board.PostAsync(BulletinTopic.OfFleet(new AgentId(birth.Agent), kind), json, stopping.Token);
            }
        }
    }
}
