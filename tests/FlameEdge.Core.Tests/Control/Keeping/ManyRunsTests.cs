using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class ManyRunsTests
{
    [Fact]
    public Task The_state_after_40_runs_is_no_larger_than_after_10() => RepeatAsync(10, 40);

    [Fact(Explicit = true)]
    [Trait("long", "many-runs")]
    public Task The_state_after_1000_runs_is_no_larger_than_after_100() => RepeatAsync(100, 1000);

    // One gateway is away from the second run on, and deletes the first one when it returns.
    private static async Task RepeatAsync(int early, int late)
    {
        await using var fleet = new SimulatedFleet { Tick = TimeSpan.FromSeconds(10) };
        await fleet.StartAsync(devices: 3);
        fleet.Run(SimulatedJobs.Repeating(2));
        await fleet.Devices[2].SwitchOffAsync();

        var before = SizesAfter(fleet, early);
        var after = SizesAfter(fleet, late);

        // Counters and measured numbers vary by a few digits.
        Assert.Equal(before.Select(static size => size.Items), after.Select(static size => size.Items));
        Assert.All(before.Zip(after), static sizes => Assert.InRange(sizes.Second.Bytes, 1, sizes.First.Bytes + 300));
        FaultStory.RequireModel(await fleet.ContentAsync(fleet.Summary?.Checkpoint), 2);
        await fleet.Devices[2].SwitchOnAsync();
        fleet.PassUntil(() => fleet.Devices[2].Disk.Jobs.IsEmpty);
    }

    private static (int Items, long Bytes)[] SizesAfter(SimulatedFleet fleet, int runs)
    {
        for (var run = fleet.Status?.Run + 1; run <= runs; run++)
        {
            fleet.Pass(fleet.Tick);
            fleet.SkipToNextRun();
            fleet.PassUntil(() => fleet.Status is { State: JobPhase.Completed, NextRun: not null } status && status.Run == run);
        }

        fleet.Pass(TimeSpan.FromMinutes(1));
        var agents = fleet.Devices.SelectMany(static device => device.Disk.Jobs.Values.Append(device.Disk.State)).ToList();
        (int, long)[] sizes =
        [
            (fleet.ControllerState.Items, fleet.ControllerState.Bytes),
            (agents.Sum(static one => one.Items), agents.Sum(static one => one.Bytes)),
        ];
        TestContext.Current.TestOutputHelper?.WriteLine($"Items and bytes after {runs} runs: controller {sizes[0]}, agents {sizes[1]}");
        return sizes;
    }
}
