using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Devices that get no work, as operators see them.</summary>
[Trait("group", "broker")]
public class DrainedDeviceTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task A_device_is_shown_as_drained_until_that_is_undone_though_the_broker_forgets_it()
    {
        await using var other = await fleet.JoinAsync("edge-2");
        Assert.StartsWith("drained: edge-1\n", (await fleet.AskAsync("fleet", "drain", "edge-1")).Output, StringComparison.Ordinal);
        Assert.Contains("ready, drained", (await fleet.AskAsync("fleet", "list")).Output, StringComparison.Ordinal);
        Assert.Equal(["edge-1"], await DrainedAsync());

        // What the command has posted is gone; the controller remembers it, and posts it when it has found the broker again.
        await fleet.EmptyBrokerAsync("edge-1", "edge-2");
        await Eventually.HoldsAsync(async () => (await DrainedAsync()).SequenceEqual(["edge-1"]));
        Assert.Equal("drained: edge-1", (await fleet.AskAsync("fleet", "drain", "edge-2", "--undo")).Output.Trim());
        Assert.Equal("no agent is drained", (await fleet.AskAsync("fleet", "drain", "edge-1", "--undo")).Output.Trim());
        Assert.Empty(await DrainedAsync());
    }

    private async Task<IEnumerable<string?>> DrainedAsync() =>
        Json(await fleet.AskAsync("fleet", "list", "--format", "json"))
            .EnumerateArray()
            .Where(agent => agent.GetProperty("isDrained").GetBoolean())
            .Select(agent => agent.GetProperty("agent").GetString());
}
