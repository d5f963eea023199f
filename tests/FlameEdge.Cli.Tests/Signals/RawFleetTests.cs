using System.Text.Json.Nodes;
using FlameEdge.Cli.Tests.Learning;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Gateways whose telemetry keeps raw samples.</summary>
[Trait("group", "all")]
public sealed class RawFleetTests
{
    private const string Raw = """ "window": { "samples": 4, "step": 1 }, "features": "samples" """;

    private const string Job = """
        job: cnc
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: cnc, onBoard: cnc, standardize: pooled, holdOut: 20% }]
        training: { optimizer: adam, learningRate: 0.01, epochs: 4 }
        rounds: { count: 8 }

        """;

    [Fact]
    public async Task A_network_learns_from_answers_and_raises_the_alarm()
    {
        await using var plant = new Plant { Rows = Raw };
        await plant.StartAsync("gw-1");
        await plant.LabelAsync("gw-1/a", "ok");
        plant.Faults["gw-1/a"] = "bearing";
        await plant.LabelAsync("gw-1/a", "bearing");
        plant.Faults.Clear();

        await SubmitAsync(plant, "model: { kind: cnn }");
        plant.Faults["gw-1/b"] = "bearing";

        await plant.UntilAsync("live/gw-1/cnc/b/alarm", static alarm => Has(alarm, "b: bearing"));
    }

    [Fact]
    public async Task The_same_labels_serve_live_canoe_and_then_a_shared_network()
    {
        await using var plant = new Plant { Rows = Raw };
        await plant.StartAsync("gw-1", "gw-2");
        await plant.LabelAsync("gw-1/a", "ok");
        plant.Faults["gw-1/a"] = "bearing";
        await plant.LabelAsync("gw-1/a", "bearing");
        plant.Faults.Clear();
        await plant.StopAsync("gw-1");
        await plant.JoinAsync("gw-1");

        var learning = plant.LearnAsync("cnc");
        await plant.UntilAsync("fleet/gw-1/state", _ => learning.IsCompleted);
        Assert.Equal(ExitCode.Ok, (await learning).Code);
        await plant.UntilKnownAsync("gw-2", "bearing", static known => known["from"] is not null);
        plant.Faults["gw-2/b"] = "bearing";
        await plant.UntilAsync("live/gw-2/cnc/b/alarm", static alarm => Has(alarm, "looks like bearing"));

        Assert.Equal(ExitCode.Ok, (await plant.Fleet.AskAsync("job", "stop", "cnc")).Code);
        await plant.UntilAsync("job/cnc/controller/state", static status => $"{status["state"]}" == "stopped");
        var shared = await plant.LearnAsync("cnc", "--shared");
        Assert.True(shared.Code == ExitCode.Ok, shared.Error);
        Assert.Contains(
            "kind: cnn",
            await File.ReadAllTextAsync(plant.JobFile, TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        await plant.UntilAsync("live/gw-2/cnc/model", static model => $"{model["model"]}".StartsWith("cnc@", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_autoencoder_learns_without_labels_and_raises_the_alarm()
    {
        await using var plant = new Plant { Rows = $$"""{{Raw}}, "label": { "otherwise": "ok" }, "reservoir": { "least": 100 } """ };
        await plant.StartAsync("gw-1", "gw-2");

        await SubmitAsync(plant, "predict: input\nmodel: { kind: mlp, hidden: [4] }");
        plant.Faults["gw-1/b"] = "leak";

        await plant.UntilAsync("live/gw-1/cnc/b/alarm", static alarm => Has(alarm, "b: anomaly"));
    }

    private static bool Has(JsonNode alarm, string text) => $"{alarm["text"]}".Contains(text, StringComparison.Ordinal);

    private static async Task SubmitAsync(Plant plant, string keys)
    {
        var file = plant.Fleet.PathOf("cnc.yaml");
        await File.WriteAllTextAsync(file, Job + keys);
        var submitted = await plant.Fleet.AskAsync("job", "submit", file);
        Assert.True(submitted.Code == ExitCode.Ok, submitted.Error);
        await plant.UntilAsync("live/gw-1/cnc/model", static model => model["classes"]?.AsArray().Count == 2);
    }
}
