using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt.Access;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Scenarios.Kill;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Scenarios.Canoe;

/// <summary>Sites on the devices of a fleet.</summary>
[Trait("group", "all")]
public class CanoeFleetTests
{
    private const string Name = "canoe-beside";
    private static readonly string[] s_agents = ["gw-0", "gw-1", "gw-2"];

    private static string Job =>
        CanoeJobs.OfCorners(
            Name,
            "mqtt",
            string.Join(
                ", ",
                s_agents.Select(
                    (agent, site) =>
                        $$"""{ "name": "rows-{{site}}", "path": "rows-{{site}}.csv", "label": "label", "agents": "{{agent}}" }"""
                )
            ),
            """ "batchesPerSecond": 20, """
        );

    [Fact]
    public async Task A_canoe_job_runs_beside_a_federated_one_on_the_same_agents_and_broker()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = await FleetBench.StartAsync(broker);
        foreach (var (site, agent) in s_agents.Index())
        {
            System.IO.Directory.CreateDirectory(fleet.PathOf(agent, "data"));
            await File.WriteAllTextAsync(
                fleet.PathOf(agent, "data", $"rows-{site}.csv"),
                Corners.Csv($"rows-{site}", site == 0 ? [0, 1] : [0, 1, 2], after: 100),
                TestContext.Current.CancellationToken
            );
        }

        fleet.StartController();
        foreach (var agent in s_agents)
        {
            fleet.StartAgent(agent);
        }

        await fleet.ReadyAsync(s_agents);
        var federated = KillJob.OnFleet(s_agents.Length, rounds: 3, lease: TimeSpan.FromSeconds(60), "federated-beside");
        await fleet.SubmitAsync(Job);
        await fleet.SubmitAsync(federated.Text);
        await fleet.UntilAsync(federated.Name, JobPhase.Completed);
        await fleet.UntilAsync(Name, JobPhase.Completed);

        Assert.Empty(fleet.Twice);
        var shown = await fleet.CallAsync("job", "show", Name, "--out", fleet.PathOf("fetched"));
        Assert.Contains($"stay on its gateway, in results/{Name}/", shown.Output, StringComparison.Ordinal);
        Assert.Contains($"copy results/{Name}/SITE/predictor.onnx", shown.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(fleet.PathOf("fetched")));
        foreach (var (site, agent) in s_agents.Index())
        {
            var file = $"results/{Name}/site_{site}/predictor.onnx";
            Assert.Contains($"site_{site} on {agent}: its model is {file}; accuracy", shown.Output, StringComparison.Ordinal);
            using var model = Predictor.Open(fleet.PathOf(agent, "state", file));
            Assert.Equal([0, 1, 2], model.Predict(new(3, [-1, -1, 1, -1, -1, 1], [])).Select(static found => found.Index));
        }

        foreach (
            var step in new[]
            {
                "\"event\":\"request\",\"site\":\"site_0\"",
                "\"event\":\"ranking\",\"site\":\"directory_0\"",
                "\"event\":\"received\",\"site\":\"site_0\"",
                "\"accepted\":true",
                "\"event\":\"done\",\"site\":\"site_2\"",
            }
        )
        {
            Assert.True(fleet.History.Contains(step, StringComparison.Ordinal), $"nobody heard {step}\n{fleet.History}");
        }
    }

    [Fact]
    public void The_access_list_lets_a_device_ask_answer_and_judge_under_its_own_name_only()
    {
        var access = AccessRules.For(
            new AccessRequest { Agents = [.. s_agents.Select(agent => new AgentId(agent)), new AgentId("server")] }
        );
        var target = access.Users.Single(user => user.User == "gw-0");
        var other = access.Users.Single(user => user.User == "gw-1");

        Assert.True(target.MayWrite($"flameedge/data/{Name}/packet/default/gw-0/gw-1/site_1"));
        Assert.True(target.MayWrite($"flameedge/data/{Name}/request/default/gw-0/server/directory_0"));
        Assert.True(target.MayWrite($"flameedge/job/{Name}/gw-0/event"));
        Assert.False(target.MayWrite($"flameedge/data/{Name}/packet/default/gw-1/gw-2/site_2"));
        Assert.False(target.MayWrite($"flameedge/data/{Name}/request/default/server/gw-1/site_1"));
        Assert.True(target.MayRead($"flameedge/data/{Name}/packet/default/+/gw-0/site_0"));
        Assert.True(target.MayRead($"flameedge/data/{Name}/request/default/+/gw-0/site_0"));
        Assert.False(other.MayRead($"flameedge/data/{Name}/packet/default/+/+/site_0"));
        Assert.False(other.MayRead($"flameedge/data/{Name}/packet/default/gw-2/gw-0/site_0"));
    }
}
