using System.Text.Json.Nodes;
using FlameEdge.Cli.Searching;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using static FlameEdge.Cli.Tests.CExport.MadeModels;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>The program of <c>firmware-profiles/classifier</c> at mosquitto.</summary>
[Trait("group", "all")]
public sealed class ClassifierSampleTests : Tool
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_sample_publishes_its_class_and_the_search_finds_a_state(bool hasWindow)
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        Assert.SkipUnless(File.Exists("/usr/include/mosquitto.h"), "libmosquitto-dev is not installed (run ./test setup)");
        var data = Press with { Classes = ["worn \"A\"", "Öl \\ leak"], Features = [Column("a max"), Column("b max")] };
        using var bench = new HeaderBench(Untrained(Folder, data with { Window = hasWindow ? new(2) : null }));
        var source = Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", "classifier", "main.c");
        var program = Path.Combine(Folder, "classifier");
        await bench.ExportAsync();
        await CTools.RunAsync(
            "gcc",
            ["-std=c99", .. CTools.Warnings, .. CTools.Sanitizers, $"-I{bench.Folder.Path}", source, "-lmosquitto", "-lm", $"-o{program}"]
        );
        await using var broker = await Mosquitto.StartAsync();
        var rows = Write("rows.csv", "a,b\n-1,\n0.5,2\n");

        var output = await CTools.RunAsync("sh", "-c", $"\"$0\" 127.0.0.1 {broker.Port} hall-1/press-1 <\"$1\"", program, rows);

        var messages = output.TrimEnd().Split('\n');
        var last = JsonNode.Parse(messages[^1]);
        var expected = bench.Model.Predict(new(1, [0.5f, 2], []))[0];
        Assert.Equal((hasWindow ? 1 : 2, expected.Class), (messages.Length, (string?)last?["state"]));
        Assert.Equal(expected.Confidence, (float?)last?["confidence"] ?? 0, 0.001f);
        var clock = new TestClock();
        await using var search = await SensorSearch.StartAsync(
            new() { Broker = new($"mqtt://127.0.0.1:{broker.Port}") },
            sensors: null,
            ["hall-1/#"],
            "gw-1",
            clock,
            TestContext.Current.CancellationToken
        );
        await Eventually.HoldsAsync(() => search.Propose(settings: null).Topics == 1);
        clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal("[\"state\"]", Assert.Single(search.Propose(settings: null).Datasets).Telemetry["states"]?.ToJsonString());
    }
}
