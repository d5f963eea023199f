using FlameEdge.Testing;
using FlameEdge.Testing.Clusters;

namespace FlameEdge.Scenarios.Clusters;

/// <summary>The short form of <c>./test long cluster-faults</c>.</summary>
[Trait("group", "all")]
public sealed class NatsClusterTests
{
    [Fact]
    public async Task A_job_keeps_its_bits_and_a_monitor_goes_on_when_their_node_is_killed()
    {
        await using var cluster = new NatsCluster();
        await cluster.StartAsync();
        await using var fleet = await ClusterFleet.StartAsync(cluster);

        // The controller, the sensor and the agent with the monitor use this node.
        await fleet.OutliveAsync(cluster.Nodes[0].KillAsync);

        var output = await Eventually.ValueAsync(
            async () => (await fleet.Bench.CallAsync("doctor")).Output,
            static lines => lines.Contains("3 have announced themselves", StringComparison.Ordinal)
        );
        Assert.Contains($"BAD  cluster: 127.0.0.1:{cluster.Ports[0]} cannot be used (", output, StringComparison.Ordinal);
        Assert.DoesNotContain("not in cluster mode", output, StringComparison.Ordinal);
    }
}
