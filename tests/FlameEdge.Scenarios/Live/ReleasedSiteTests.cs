using System.Text.Json.Nodes;
using FlameEdge.Models;

namespace FlameEdge.Scenarios.Live;

/// <summary>A released agent and today's in one live job. ./test long canoe-released builds the released one.</summary>
public sealed class ReleasedSiteTests
{
    private readonly PortableRandom _random = new(31);

    [Fact(Explicit = true)]
    [Trait("long", "canoe-released")]
    public async Task They_help_each_other_and_the_released_state_goes_on_after_an_update()
    {
        var released = Environment.GetEnvironmentVariable("FLAMEEDGE_RELEASED_AGENT");
        Assert.NotNull(released);
        await using var plant = await LivePlant.StartAsync();
        plant.Fleet.StartAgentWith("old", ConfigurationOf("old"), released);
        plant.Fleet.StartAgentWith("new", ConfigurationOf("new"));
        await plant.Fleet.ReadyAsync("old", "new");

        // A released site tests packets only after its first 60 batches.
        await PlayAsync(plant, 1200, "ok", "ok");
        await plant.SubmitAsync();
        await PlayAsync(plant, 1200, "ok", "ok");
        for (var turn = 0; turn < 10; turn++)
        {
            await PlayAsync(plant, 16, "leak", "bearing");
            await PlayAsync(plant, 16, "ok", "ok");
        }

        await PlayAsync(plant, 16, "bearing", "leak");
        Task Healthy() => PlayAsync(plant, 16, "ok", "ok");
        Assert.Null((await plant.UntilUsedAsync("old", "bearing", Healthy))["relative"]);
        Assert.Null((await plant.UntilUsedAsync("new", "leak", Healthy))["relative"]);

        await plant.Fleet.KillAsync("old");
        plant.Fleet.StartAgentWith("old", ConfigurationOf("old"));
        var restored = await plant.UntilAsync("presses/old/event", static news => $"{news["event"]}" == "restored", Healthy);
        Assert.Equal("bearing", $"{restored["classes"]?[0]}");
        await plant.UntilAsync(
            "presses/old/event",
            static news => $"{news["event"]} {news["accepted"]} {news["relative"]}" == "verdict true true",
            Healthy
        );
    }

    private static string ConfigurationOf(string agent) =>
        $$"""
            {
              "telemetry": [{
                "name": "press-{{agent}}", "filter": "plant/{{agent}}", "fields": ["a", "b", "c"], "features": ["mean"],
                "window": { "samples": 1 }, "classes": ["ok", "leak", "bearing"], "label": { "field": "state" }
              }],
              "monitors": [{ "dataset": "press-{{agent}}", "model": "presses" }]
            }
            """;

    private async Task PlayAsync(LivePlant plant, int windows, string ofOld, string ofNew)
    {
        for (; windows > 0; windows--)
        {
            foreach (var (agent, state) in new[] { ("old", ofOld), ("new", ofNew) })
            {
                var reading = new JsonObject
                {
                    ["a"] = _random.Normal() + (state == "leak" ? 6 : 0),
                    ["b"] = _random.Normal() + (state == "bearing" ? 6 : 0),
                    ["c"] = _random.Normal(),
                    ["state"] = state,
                };
                await plant.Client.PublishAsync($"plant/{agent}", reading.ToJsonString());
            }

            // The sensors keep a pace, because the released agent drops what comes faster than it reads.
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System);
        }
    }
}
