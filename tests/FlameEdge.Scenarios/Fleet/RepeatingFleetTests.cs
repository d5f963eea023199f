using System.Text.Json.Nodes;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>
/// A job that repeats, on agents that are processes of their own. Only the controller's calendar is the test's: an hour between two runs is
/// the least.
/// </summary>
[Trait("group", "all")]
public class RepeatingFleetTests
{
    private const string Text = """
        {
          "job": "tides", "seed": 3,
          "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
            "channels": [ { "name": "param", "pair": ["trainer", "aggregator"] } ] },
          "datasets": [
            { "name": "machine-0", "format": "vibration", "generator": { "sites": 2, "site": 0, "windows": 60 }, "standardize": "local", "agents": "gw-0" },
            { "name": "machine-1", "format": "vibration", "generator": { "sites": 2, "site": 1, "windows": 60 }, "standardize": "local", "agents": "gw-1" },
            { "name": "test", "format": "vibration", "generator": { "sites": 2, "windows": 20, "site": -1, "test": 1 }, "standardize": "local" }
          ],
          "evaluation": "test",
          "model": { "kind": "mlp", "hidden": [12] },
          "training": { "learningRate": 0.05, "epochs": 1, "batchSize": 16 },
          "rounds": { "count": 2 },
          "fleet": { "repeat": "1h" }
        }
        """;

    [Fact]
    public async Task The_second_run_starts_from_the_model_of_the_first()
    {
        var (first, second) = await TwoRunsAsync(Text);

        Assert.Equal(first.Rounds[^1].Model, second.Rounds[0].Base);
        Assert.NotEqual(first.Rounds[0].Base, second.Rounds[0].Base);
    }

    [Fact]
    public async Task Each_run_grows_its_trees_anew()
    {
        var job = JsonNode.Parse(Text)!.AsObject();
        job["model"] = new JsonObject
        {
            ["kind"] = "trees",
            ["trees"] = 2,
            ["depth"] = 2,
        };
        job.Remove("training");
        job.Remove("rounds");

        var (first, second) = await TwoRunsAsync(job.ToJsonString());

        Assert.NotEqual(first.Rounds.Select(round => round.Seconds), second.Rounds.Select(round => round.Seconds));
        Assert.Equal(first.Rounds.Select(round => (round.Base, round.Model)), second.Rounds.Select(round => (round.Base, round.Model)));
    }

    private static async Task<(Rounds.JobResult First, Rounds.JobResult Second)> TwoRunsAsync(string job)
    {
        await using var broker = await Mosquitto.StartAsync(new MosquittoSetup());
        await using var fleet = await FleetBench.StartAsync(broker);
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri(fleet.Url) },
            new AgentId("controller"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        await using var channels = new MqttChannelBackend(session);
        await using var state = new MemoryStateStore();
        var calendar = new ShiftedClock();
        using var stopping = new CancellationTokenSource();
        var controlling = new Controller(
            session.Bulletin,
            channels,
            state,
            new() { Session = session.SessionId },
            calendar,
            NullLogger<Controller>.Instance
        )
        {
            Live = session.Live,
        }.RunAsync(stopping.Token);
        fleet.StartAgent("gw-0");
        fleet.StartAgent("gw-1");
        await fleet.ReadyAsync("gw-0", "gw-1");

        await fleet.SubmitAsync(job);
        var first = await RunAsync(fleet, 1);
        calendar.Ahead = TimeSpan.FromHours(1);
        var second = await RunAsync(fleet, 2);
        await stopping.CancelAsync();
        await controlling.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        return (first, second);
    }

    private static async Task<Rounds.JobResult> RunAsync(FleetBench fleet, int run)
    {
        await fleet.UntilAsync(
            (jobs, _) =>
                jobs.TryGetValue("tides", out var status) && status.Run == run && status.State is JobPhase.Completed or JobPhase.Failed,
            $"the end of run {run}"
        );
        return fleet.ResultOf("tides");
    }
}
