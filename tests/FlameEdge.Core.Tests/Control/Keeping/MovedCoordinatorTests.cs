using FlameEdge.Control.Jobs;
using FlameEdge.Federated;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class MovedCoordinatorTests
{
    private const int Rounds = 10;

    [Theory]
    [InlineData("plant_0")]
    [InlineData("hall_0", "hall_1")]
    public async Task No_round_is_lost_when_a_coordinator_moves_together_with_aggregators(params string[] others)
    {
        await using var fleet = new SimulatedFleet { HasMonitors = true };
        await fleet.StartAsync(devices: 4);

        // The lease outlasts a round's deadline, so the top aggregator repeats its round.
        fleet.Submit(
            new DrawnJob("coordinator", Rounds).ToJson().Replace("\"fleet\":{", "\"fleet\":{\"lease\":\"2m\"", StringComparison.Ordinal)
        );

        // Each further trainer changes the plan, which raises its number.
        for (var count = 0; count < 3; count++)
        {
            fleet.PassUntil(() => fleet.Status?.Round > 2 * count);
            await fleet.AddAsync($"room-{fleet.Devices.Count}");
        }

        fleet.PassUntil(() => fleet.Status?.Round >= 7);
        string[] moved = ["planner_0", .. others];
        var lost = fleet.Devices.FindAll(device => moved.Any(worker => Runs(device, worker)));
        foreach (var device in lost)
        {
            await device.SwitchOffAsync();
        }

        fleet.PassUntil(() => moved.All(worker => fleet.Devices.Exists(device => Runs(device, worker))));
        foreach (var device in lost)
        {
            await device.SwitchOnAsync();
        }

        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        var checkpoint = await fleet.ContentAsync(fleet.Summary?.Checkpoint);
        FaultStory.RequireModel(checkpoint, Rounds);
        Assert.All(RunSnapshot.RoundsOf(checkpoint), static round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
    }

    private static bool Runs(Device device, string worker) => device.State?.Work.Any(work => work.Worker == worker) == true;
}
