using System.Text.Json.Nodes;
using FlameEdge.Agent;

namespace FlameEdge.Cli.Tests.Learning;

/// <summary>The jobs of <c>learn</c> on gateways that begin with the class <c>ok</c> alone.</summary>
[Trait("group", "all")]
public sealed class LearnedFaultTests
{
    [Fact]
    public async Task Classes_that_two_gateways_add_in_different_orders_raise_alarms_everywhere_also_after_restarts()
    {
        await using var plant = new Plant();
        await plant.StartAsync("gw-1", "gw-2");
        await plant.LabelAsync("gw-1/a", "ok");
        await plant.LabelAsync("gw-2/a", "ok");
        Assert.Equal(ExitCode.Ok, (await plant.LearnAsync("cnc")).Code);
        await plant.UntilKnownAsync("gw-1", "ok", static _ => true);
        await plant.UntilKnownAsync("gw-2", "ok", static _ => true);

        // Each adds its class while the other is away.
        await plant.StopAsync("gw-2");
        await TeachAsync(plant, "gw-1", "bearing");
        await plant.StopAsync("gw-1");
        await plant.JoinAsync("gw-2");
        await TeachAsync(plant, "gw-2", "leak");
        await plant.JoinAsync("gw-1");
        await plant.UntilKnownAsync("gw-1", "leak", static known => $"{known["from"]}" == "gw-2");
        await plant.UntilKnownAsync("gw-2", "bearing", static known => $"{known["from"]}" == "gw-1");

        await plant.StopAsync("gw-2");
        await plant.JoinAsync("gw-2");
        await plant.JoinAsync("gw-3");
        await plant.UntilKnownAsync("gw-3", "leak", static known => known["from"] is not null);
        await plant.UntilKnownAsync("gw-3", "bearing", static known => known["from"] is not null);
        var shown = (await plant.Fleet.AskAsync("job", "show", "cnc")).Output;
        Assert.Matches(@"gateway +ok +bearing +leak", shown);
        Assert.Matches(@"gw-1 +\d+ rows +\d+ rows, can help +from gw-2, \d+ bytes", shown);
        Assert.Matches(@"gw-3 +- +from gw-1, \d+ bytes +from gw-2, \d+ bytes", shown);
        Assert.DoesNotContain("round", shown, StringComparison.Ordinal);

        (string, string, string)[] faults = [("gw-1/a", "leak", "gw-2"), ("gw-2/a", "bearing", "gw-1"), ("gw-3/b", "leak", "gw-2")];
        foreach (var (machine, fault, helper) in faults)
        {
            var topic = $"live/{machine.Replace("/", "/cnc/", StringComparison.Ordinal)}";
            await plant.UntilAsync($"{topic}/state", static state => $"{state["class"]}" == "ok");
            plant.Faults[machine] = fault;
            await plant.UntilAsync($"{topic}/alarm", alarm => Has(alarm, $"looks like {fault}, known from {helper}"));
        }
    }

    [Fact]
    public async Task A_shared_model_from_answers_alone_raises_the_alarm_at_a_gateway_without_a_label()
    {
        await using var plant = new Plant();
        await plant.StartAsync("gw-1", "gw-2");
        Assert.Contains("needs labels", (await plant.LearnAsync("cnc", "--shared")).Error, StringComparison.Ordinal);

        // The first run sees healthy rows only. The next model does not wait a day beside that one.
        await plant.LabelAsync("gw-1/a", "ok");
        await plant.UntilAsync("live/gw-2/cnc/model", static model => model["classes"]?.AsArray().Count == 1);
        await plant.UntilAsync("job/cnc/controller/state", static state => state["nextRun"] is not null);
        plant.Faults["gw-1/a"] = "bearing";
        await plant.LabelAsync("gw-1/a", "bearing");
        plant.Faults.Clear();
        Assert.Equal(ExitCode.Ok, (await plant.LearnAsync("cnc", "--shared")).Code);

        plant.Faults["gw-2/b"] = "bearing";
        await plant.UntilAsync("live/gw-2/cnc/b/alarm", static alarm => Has(alarm, "b: bearing"));
        Assert.Null(plant.Last("live/gw-2/cnc/a/alarm"));
        Assert.Matches(@"bearing +[1-9]\d* +[01]\.\d{4}", (await plant.LearnAsync("cnc")).Output);
    }

    private static bool Has(JsonNode alarm, string text) => $"{alarm["text"]}".Contains(text, StringComparison.Ordinal);

    private static async Task TeachAsync(Plant plant, string gateway, string fault)
    {
        await plant.UntilKnownAsync(gateway, "ok", static known => (int)known["rows"]! >= 30);
        plant.Faults[$"{gateway}/a"] = fault;
        await plant.LabelAsync($"{gateway}/a", fault);
        plant.Faults.Clear();
        await plant.UntilKnownAsync(gateway, fault, static known => known["canHelp"] is not null);
    }
}
