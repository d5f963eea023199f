using FlameEdge.Control.Jobs;
using FlameEdge.Scenarios.Kill;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>A fleet whose agents cannot connect to each other.</summary>
[Trait("group", "all")]
public class BlockedPeerTests
{
    private static readonly string[] s_agents = ["gw-0", "gw-1"];

    [Fact]
    public async Task The_job_completes_through_the_broker_and_its_events_name_each_peer_once()
    {
        var job = KillJob.OnFleet(s_agents.Length, rounds: 4, lease: TimeSpan.FromSeconds(60), "fleet-blocked");
        using var port = new ClosedPort();
        var closed = $"127.0.0.1:{port.Number}";
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = await FleetBench.StartAsync(broker);
        fleet.StartController();
        foreach (var agent in s_agents)
        {
            fleet.StartAgent(agent, fleet.Url, "--set", $"peer.announce={closed}");
        }

        await fleet.ReadyAsync(s_agents);
        await fleet.SubmitAsync(job.Text.Insert(job.Text.IndexOf('{', StringComparison.Ordinal) + 1, "\"backend\": \"tcp\","));
        await fleet.UntilAsync(job.Name, JobPhase.Completed);

        var events = fleet.History.Split('\n').Where(line => line.Contains("\"event\":\"log\"", StringComparison.Ordinal)).ToList();
        foreach (var (self, peer) in s_agents.Zip(Enumerable.Reverse(s_agents)))
        {
            var warning = Assert.Single(events, line =>
                line.Contains($"{self} cannot reach {peer} directly ({closed}", StringComparison.Ordinal)
            );
            Assert.Contains("\"level\":\"warning\"", warning, StringComparison.Ordinal);
            Assert.Contains("peer.listen", warning, StringComparison.Ordinal);
        }
    }
}
