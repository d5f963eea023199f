using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Federated;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

[Collection(VirtualClock.Alone)]
public sealed class EndedJobTests
{
    [Fact]
    public async Task A_gateway_that_joins_a_ring_after_its_end_does_not_replace_its_model()
    {
        const int rounds = 3;
        await using var fleet = new SimulatedFleet { HasMonitors = true };
        var ledger = new VersionLedger(fleet);
        await fleet.StartAsync(devices: 4);
        fleet.Submit(new DrawnJob("two rings", rounds));
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Running);
        var south = fleet.Devices.FindAll(static device => device.Hall == "south");
        foreach (var device in south)
        {
            await device.SwitchOffAsync();
        }

        fleet.PassUntil(() => fleet.Devices.Except(south).All(IsDone));
        var newcomer = await fleet.AddAsync("room-4");
        fleet.PassUntil(() => IsDone(newcomer));
        foreach (var device in south)
        {
            await device.SwitchOnAsync();
        }

        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        var north = Assert.Single(ledger.Versions, static version => version.Group == "north");
        var checkpoint = await fleet.ContentAsync(north.Checkpoint);
        FaultStory.RequireModel(checkpoint, rounds);
        var learners = RunSnapshot.RoundsOf(checkpoint).SelectMany(static round => round.Verdicts).Select(static one => one.Worker);
        Assert.Equal(["trainer_0", "trainer_1"], learners.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_stopped_job_shows_no_running_worker()
    {
        await using var fleet = new SimulatedFleet();
        await fleet.StartAsync(devices: 2);
        fleet.Run(SimulatedJobs.Flat(100), until: JobPhase.Running);

        fleet.Ask("stopped");
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Stopped);

        Assert.Equal(KeyValuePair.Create("done", 3), Assert.Single(fleet.Status?.Workers ?? new Dictionary<string, int>()));
    }

    private static bool IsDone(Device device) => device.State?.Work is [{ Phase: WorkPhase.Done }];
}
