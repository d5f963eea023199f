using System.Text.Json.Nodes;
using FlameEdge.Control.Jobs;
using FlameEdge.Models;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Live;

/// <summary>Boosted trees from the sensors of two gateways to their monitors, with agents and a controller as processes.</summary>
[Trait("group", "all")]
public sealed class TreeFleetTests
{
    private const int MessagesPerState = 40;
    private const string Job = """
        {
          "job": "pumps",
          "topology": {
            "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],
            "channels": [{ "name": "param", "pair": ["trainer", "aggregator"] }]
          },
          "datasets": [{ "name": "pumps", "onBoard": "pump-*", "holdOut": "20%" }],
          "model": { "kind": "trees", "trees": 20 }
        }
        """;

    private static readonly string[] s_gateways = ["gw-1", "gw-2"];

    private readonly PortableRandom _random = new(36);

    [Fact]
    public async Task A_monitor_names_a_fault_with_trees_that_only_the_other_gateway_had_labels_for()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        await using var plant = await LivePlant.StartAsync();
        Array.ForEach(s_gateways, gateway => plant.Fleet.StartAgentWith(gateway, ConfigurationOf(gateway)));
        await plant.Fleet.ReadyAsync(s_gateways);
        await plant.UntilAsync("gw-1/pump-gw-1/p/state", static _ => true, () => PlayAsync(plant, "gw-1", "ok"));
        await plant.UntilAsync("gw-2/pump-gw-2/p/state", static _ => true, () => PlayAsync(plant, "gw-2", "ok"));

        // The job waits until both datasets have enough rows.
        await plant.Client.SubscribeAsync("flameedge/job/pumps/+/state");
        await plant.Fleet.SubmitAsync(Job);
        await plant.UntilAsync(
            "pumps/controller/state",
            static state => $"{state["state"]}" == "completed",
            async () =>
            {
                await PlayAsync(plant, "gw-1", "ok");
                await PlayAsync(plant, "gw-1", "dry");
                await PlayAsync(plant, "gw-2", "ok");
            }
        );
        await plant.Fleet.UntilAsync("pumps", JobPhase.Completed);
        var (code, shown, error) = await plant.Fleet.CallAsync("job", "show", "pumps", "--out", plant.Fleet.PathOf("results"));

        Assert.True(code == ExitCode.Ok, error);
        Assert.Contains("pressure", shown, StringComparison.Ordinal);
        using var model = FlameEdgeModel.Open(plant.Fleet.PathOf("results", "predictor.onnx"));
        Assert.Equal(["ok", "dry"], model.Classes);
        await plant.UntilAsync("gw-2/pump-gw-2/p/state", NamesDry, () => PlayAsync(plant, "gw-2", "dry"));
    }

    private static bool NamesDry(JsonNode state) => $"{state["class"]}" == "dry";

    private static string ConfigurationOf(string gateway) =>
        $$"""
            {
              "telemetry": [{
                "name": "pump-{{gateway}}", "filter": "plant/{{gateway}}/+", "deviceLevel": 2, "fields": ["flow", "pressure"],
                "window": { "samples": 4 }, "classes": ["ok", "dry"], "label": { "field": "state" }
              }],
              "monitors": [{ "dataset": "pump-{{gateway}}", "model": "pumps" }]
            }
            """;

    // A pump that runs dry loses its pressure.
    private async Task PlayAsync(LivePlant plant, string gateway, string state)
    {
        for (var sent = 0; sent < MessagesPerState; sent++)
        {
            var message = new JsonObject
            {
                ["flow"] = 12 + _random.Normal(),
                ["pressure"] = (state == "dry" ? 1 : 4) + (0.2 * _random.Normal()),
                ["state"] = state,
            };
            await plant.Client.PublishAsync($"plant/{gateway}/p", message.ToJsonString());
        }
    }
}
