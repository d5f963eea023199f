using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>What the controller does for a large fleet, counted in notices, writes and allocated bytes.</summary>
public sealed class ReviewWorkTests
{
    private const int Agents = 600;

    [Fact]
    public void A_review_without_a_change_writes_and_posts_nothing()
    {
        var fleet = LargeFleet.Running(Agents).Pass(1);

        Assert.Equal((JobPhase.Running, 625), (fleet.Status().State, fleet.Status().Workers["running"]));
        Assert.Equal((0, 0, 0, false), (fleet.Last.Content.Count, fleet.Last.Changes.Count, fleet.Last.Notices.Count, fleet.Last.HasWaste));
    }

    [Fact]
    public void A_task_that_has_not_changed_is_not_made_again()
    {
        var fleet = LargeFleet.Running(30);
        var tasks = fleet.Core.Tasks(new(fleet.Clock, ScriptedFleet.Start + fleet.Clock));

        Assert.All(fleet.Core.Fleet.Agents, agent => Assert.Same(agent.SentTask!.Jobs.Single(), tasks[agent.Name].Single()));
    }

    // Each search over the fleet for one worker allocates, so a square shows as 16 times the bytes.
    [Fact]
    [Trait("group", "all")]
    public void Four_times_the_agents_take_less_than_five_times_the_memory_to_place_and_run()
    {
        LargeFleet.Running(Agents / 2);
        var small = Allocated(Agents / 2);

        Assert.InRange(Allocated(2 * Agents), small, 5 * small);

        static long Allocated(int agents)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            LargeFleet.Running(agents);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    [Fact]
    public void Of_more_than_1000_events_about_workers_the_rest_is_left_out_with_a_warning()
    {
        var fleet = LargeFleet.Idle(1000);
        fleet.Wish("demo", LargeFleet.Job);
        fleet.Review();

        Assert.Equal(1000, fleet.Events.Count(what => what.Event == "place"));
        Assert.Equal([JobPhase.Submitted, JobPhase.Deploying], fleet.Events.Select(what => what.State).OfType<JobPhase>());
        Assert.StartsWith("job 'demo' has 1041 events about single workers", Assert.Single(fleet.Last.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_watcher_gets_the_retained_notices_of_the_largest_fleet()
    {
        var board = new MemoryBulletin();
        var token = TestContext.Current.CancellationToken;
        for (var number = 0; number < BulletinTopic.MaxAgents; number++)
        {
            await board.PostAsync(BulletinTopic.OfFleet(new AgentId(LargeFleet.Name(number)), BulletinKind.Birth), "{}"u8.ToArray(), token);
        }

        var first = await board.ReadAsync(BulletinTopic.AnyOfFleet(BulletinKind.Birth), Eventually.Limit, token);

        Assert.Equal(LargeFleet.Name(0), first?.Topic.Agent?.Value);
    }
}
