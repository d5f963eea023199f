using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>A job changes between one model and one for each group.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class ChangedTopologyTests
{
    [Theory]
    [InlineData("groups groups flat")]
    [InlineData("flat groups flat")]
    [InlineData("groups flat groups")]
    public async Task Each_revert_takes_monitors_and_tools_back_by_one_run(string topologies)
    {
        await using var fleet = new SimulatedFleet { HasMonitors = true, RoundTime = TimeSpan.FromSeconds(4) };
        await fleet.StartAsync(devices: 4);
        List<(string? North, string? South, string? Fetched)> runs = [];
        foreach (var topology in topologies.Split(' '))
        {
            fleet.Run(new DrawnJob(topology, Rounds: 2 + runs.Count).ToJson(), JobPhase.Completed);
            fleet.Pass(SimulatedFleet.Step);
            fleet.Clock.Advance(TimeSpan.FromDays(1));
            runs.Add(InUse());
        }

        Assert.Distinct(runs.Select(static run => run.North));
        foreach (var expected in new[] { runs[1], runs[0], runs[0] })
        {
            fleet.Ask("previous");
            Assert.Equal(expected, InUse());
        }

        (string?, string?, string?) InUse()
        {
            fleet.Pass(SimulatedFleet.Step);
            return (fleet.Devices[0].Monitor?.Used, fleet.Devices[1].Monitor?.Used, fleet.Summary?.Checkpoint);
        }
    }
}
