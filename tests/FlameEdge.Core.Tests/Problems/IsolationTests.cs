using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Problems;

/// <summary>A gateway reaches the controller, but its workers reach no other gateway.</summary>
[Collection(VirtualClock.Alone)]
public sealed class IsolationTests
{
    private static readonly DeviceSettings s_idle = new() { Dataset = "other" };

    [Fact]
    public async Task An_aggregator_that_meets_no_peer_moves_within_a_minute_and_its_agent_is_avoided_until_it_restarts()
    {
        await using var fleet = new SimulatedFleet { Tick = TimeSpan.FromSeconds(1) };
        await fleet.StartAsync(devices: 2);
        var idle = await fleet.AddAsync("idle", settings: s_idle);
        await IsolateAsync(fleet, idle);
        fleet.Submit(SimulatedJobs.Flat(rounds: 2));
        fleet.PassUntil(() => Aggregates(idle));

        fleet.Pass(TimeSpan.FromMinutes(1));

        Assert.Equal(["room-0"], fleet.Devices.Where(Aggregates).Select(static device => device.Name));
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        var problem = Assert.Single(fleet.Problems!.Problems);
        Assert.Equal(("isolated", "idle"), (problem.Kind, problem.Agent));
        Assert.StartsWith(
            "aggregator_0 of job 'rooms' has met none of its peers on room-0, room-1",
            problem.Text,
            StringComparison.Ordinal
        );

        await fleet.StopControllerAsync();
        fleet.StartController();
        fleet.Pass(TimeSpan.FromMinutes(1));
        fleet.Submit(SimulatedJobs.Flat(rounds: 50, """ "seed":7, """));
        fleet.PassUntil(() => fleet.Devices.Exists(Aggregates));
        Assert.False(Aggregates(idle));
        Assert.Equal(problem, Assert.Single(fleet.Problems.Problems));

        await idle.StopAsync();
        await idle.SwitchOnAsync();
        fleet.Pass(TimeSpan.FromSeconds(10));
        Assert.Empty(fleet.Problems.Problems);
    }

    [Fact]
    public async Task An_aggregator_whose_only_trainer_is_isolated_goes_to_that_trainer_and_tries_no_other_agent()
    {
        await using var fleet = new SimulatedFleet();
        await fleet.StartAsync(devices: 1);
        await fleet.AddAsync("idle-1", settings: s_idle);
        await fleet.AddAsync("idle-2", settings: s_idle);
        await IsolateAsync(fleet, fleet.Devices[0]);

        fleet.Submit(SimulatedJobs.Flat(rounds: 2));
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);

        Assert.Equal("idle-1", Assert.Single(fleet.Problems!.Problems).Agent);
    }

    [Fact]
    public async Task An_aggregator_whose_trainers_are_switched_off_stays()
    {
        await using var fleet = new SimulatedFleet();
        await fleet.StartAsync(devices: 2);
        var idle = await fleet.AddAsync("idle", settings: s_idle);
        fleet.Pass(TimeSpan.FromSeconds(20));
        fleet.Submit(SimulatedJobs.Flat(rounds: 50));
        fleet.PassUntil(() => fleet.Status?.Round > 0);
        Assert.True(Aggregates(idle));

        await fleet.Devices[0].SwitchOffAsync();
        await fleet.Devices[1].SwitchOffAsync();
        fleet.Pass(TimeSpan.FromMinutes(3));

        Assert.Equal(["lost", "lost"], fleet.Problems!.Problems.Select(static problem => problem.Kind));
        Assert.Equal(1, Assert.Single(idle.State!.Work).Attempt);
    }

    private static async Task IsolateAsync(SimulatedFleet fleet, Device device)
    {
        var site = new SimulatedSite(fleet);
        site.DropChannels();
        await site.AddAsync(device);
        fleet.Pass(TimeSpan.FromSeconds(20));
    }

    private static bool Aggregates(Device device) =>
        device.IsWorking && device.State?.Work.Any(static work => work.Worker == "aggregator_0") == true;
}
