using System.Text.Json.Nodes;

namespace FlameEdge.Cli.Tests.Learning;

/// <summary>Corrections in a job that one gateway has begun, and that others have joined.</summary>
[Trait("group", "all")]
public sealed class CorrectedLabelTests
{
    private const string Alarm = "live/gw-2/cnc/b/alarm";

    [Fact]
    public async Task A_rename_keeps_the_alarm_and_reaches_a_neighbour_that_was_away_and_a_removal_ends_it()
    {
        await using var plant = new Plant();
        await StartAsync(plant);
        var id = $"{plant.Last(Alarm)?["id"]}";

        var renamed = await plant.LearnAsync("cnc", "--rename", "baering", "--to", "bearing");
        Assert.Equal("gw-1: baering is now bearing\ngw-2: baering is now bearing\n", renamed.Output);
        await plant.UntilAsync(Alarm, static alarm => Has(alarm, "looks like bearing, known from gw-1"));
        await plant.StopAsync("gw-2");
        await plant.PostAsync("live/gw-1/cnc/all/command", """{"rename":"bearing","to":"spindle"}""");
        await plant.UntilKnownAsync("gw-1", "spindle", static known => known["canHelp"] is not null);
        await plant.JoinAsync("gw-2");
        await plant.UntilAsync(Alarm, static alarm => Has(alarm, "looks like spindle, known from gw-1"));

        Assert.Equal(id, $"{plant.Last(Alarm)?["id"]}");
        (await plant.LearnAsync("cnc", "--remove", "spindel")).IsRefusal(ExitCode.BadJob, "did you mean 'spindle'?");
        Assert.Equal(ExitCode.Ok, (await plant.LearnAsync("cnc", "--remove", "spindle")).Code);
        await plant.UntilAsync("fleet/gw-2/state", state => plant.Last(Alarm) is null && state["work"]?[0]?["known"]?.AsArray().Count == 1);
    }

    [Fact]
    public async Task A_neighbour_that_was_away_drops_a_label_that_was_taken_back_and_borrows_the_next_one()
    {
        await using var plant = new Plant();
        await StartAsync(plant);
        await plant.StopAsync("gw-2");

        (await plant.LearnAsync("cnc", "--undo", "a")).IsRefusal(ExitCode.BadJob, "several gateways have 'a'; write gw-");
        Assert.Equal("gw-1: the answer baering about a is taken back\n", (await plant.LearnAsync("cnc", "--undo", "gw-1/a")).Output);
        await plant.UntilKnownAsync("gw-1", "baering", static known => (int?)known["rows"] == 0);
        await plant.JoinAsync("gw-2");

        await plant.UntilKnownAsync("gw-2", "baering", known => known["from"] is null && plant.Last(Alarm) is null);
        await plant.MarkAsync("gw-1", "leak", "baering");
        await plant.UntilKnownAsync("gw-2", "baering", static known => known["from"] is not null);
    }

    private static bool Has(JsonNode alarm, string text) => $"{alarm["text"]}".Contains(text, StringComparison.Ordinal);

    // At the end, gw-2 has an alarm for a fault that gw-1 has labelled with a typing error.
    private static async Task StartAsync(Plant plant)
    {
        await plant.StartAsync("gw-1");
        await plant.LabelAsync("gw-1/a", "ok");
        await plant.LabelAsync("gw-1/b", "ok");
        Assert.Equal(ExitCode.Ok, (await plant.LearnAsync("cnc")).Code);
        await plant.UntilKnownAsync("gw-1", "ok", static _ => true);
        await plant.MarkAsync("gw-1", "bearing", "baering");
        plant.Faults["gw-1/b"] = "bearing";
        await plant.UntilAsync("live/gw-1/cnc/b/alarm", static alarm => Has(alarm, "baering"));
        plant.Faults.Clear();

        await plant.JoinAsync("gw-2");
        await plant.LabelAsync("gw-2/b", "ok");
        await plant.UntilKnownAsync("gw-2", "baering", static known => known["from"] is not null);
        plant.Faults["gw-2/b"] = "bearing";
        await plant.UntilAsync(Alarm, static alarm => Has(alarm, "looks like baering, known from gw-1"));
    }
}
