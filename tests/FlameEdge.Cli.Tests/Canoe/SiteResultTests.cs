using System.Text.Json;
using System.Text.RegularExpressions;
using FlameEdge.Agent;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Models;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>What a run of a Canoe job leaves. The press meets a worn bearing in its last batches, which the lathe knows.</summary>
[Trait("group", "all")]
public sealed class SiteResultTests : Tool
{
    private const string Machines = "name: machines, devices: [press, lathe], path: '{device}.csv', label: state, standardize: pooled";
    private const string WithTest =
        $"[{{ {Machines} }}, {{ name: test, path: test.csv, label: state, standardize: {{ like: machines }} }}]";
    private static readonly string[] s_classes = ["ok", "leak", "bearing"];
    private readonly PortableRandom _random = new(82);

    public SiteResultTests()
    {
        Write("press.csv", Csv((Classes: 2, Rows: 960), (3, 96)));
        Write("lathe.csv", Csv((3, 1056)));
        Write("test.csv", Csv((3, 90)));
    }

    private string Out => Path.Combine(Folder, "out");

    [Fact]
    public async Task Each_site_leaves_a_predictor_and_reports_its_score_and_its_loans_also_after_a_restart()
    {
        var job = Job(WithTest, "evaluation: test");

        var output = await RunJobAsync(job);
        var file = await File.ReadAllBytesAsync(PredictorOf(0), TestContext.Current.CancellationToken);
        File.Delete(PredictorOf(0));
        var resumed = await RunJobAsync(job, "--resume");

        var bytes = Events().Single(static one => one.Event == "received").Bytes;
        var loan = $"site_0: has borrowed bearing from site_1 in {bytes} bytes; it no longer uses the help for bearing\n";
        Assert.Contains(loan, output, StringComparison.Ordinal);
        Assert.Contains(loan, resumed, StringComparison.Ordinal);
        Assert.Contains("site_1: has borrowed nothing", output, StringComparison.Ordinal);
        Assert.Contains($"site_0: its model is {PredictorOf(0)}", output, StringComparison.Ordinal);
        Assert.Matches(@"site_0: accuracy (0\.9\d+|1\.0000) on 90 evaluation rows\n", output);
        Assert.Equal(file, await File.ReadAllBytesAsync(PredictorOf(0), TestContext.Current.CancellationToken));
        foreach (var site in new[] { 0, 1 })
        {
            Assert.Equal(
                Summary(site).GetProperty("score").GetProperty("accuracy").GetDouble(),
                await AccuracyAsync(site, "test.csv"),
                1e-9
            );
        }
    }

    [Fact]
    public async Task A_model_that_is_revoked_after_the_last_batch_leaves_the_file()
    {
        Write("press.csv", Csv((2, 1056)));
        await RunJobAsync(Job(WithTest, "evaluation: test"));
        var helped = await AccuracyAsync(0, "test.csv");
        var source = Events().First(static one => one.Accepted == true).Source;

        var output = await RunJobAsync(Job(WithTest, "evaluation: test", $"revoked: ['{source}'],"), "--resume");

        Assert.Contains("site_0: its model lacks bearing", output, StringComparison.Ordinal);
        Assert.True(await AccuracyAsync(0, "test.csv") < helped);
    }

    [Fact]
    public async Task A_fault_that_only_the_neighbour_has_had_is_known_and_marked_until_the_key_switches_it_off()
    {
        Write("press.csv", Csv((2, 1056)));

        var output = await RunJobAsync(Job(WithTest, "evaluation: test"));

        Assert.Matches(@"site_0: has borrowed bearing from site_1 in \d+ bytes; not tested at this site\n", output);
        Assert.DoesNotContain("site_0: has borrowed nothing", output, StringComparison.Ordinal);
        Assert.True(Summary(0).GetProperty("borrowed")[0].GetProperty("notTested").GetBoolean());
        Assert.Equal(["bearing"], NotTestedAt(0));
        Assert.InRange(await AccuracyAsync(0, "test.csv"), 0.9, 1);

        output = await RunJobAsync(Job(WithTest, "evaluation: test", "borrowsAhead: false,"), "--resume");

        Assert.Matches("site_0: its model lacks bearing: .* off", output);
        Assert.Equal("bearing", Summary(0).GetProperty("lacks")[0].GetString());
        Assert.Null(NotTestedAt(0));
        Assert.InRange(await AccuracyAsync(0, "test.csv"), 0.6, 0.67);
    }

    [Theory]
    [InlineData(", holdOut: 20%", "learned")]
    [InlineData("", "computed")]
    public async Task A_site_keeps_its_learned_last_layer_if_held_out_rows_show_that_it_is_clearly_better(string holdOut, string kept)
    {
        Write("press.csv", Unequal());
        Write("lathe.csv", Unequal());

        var output = await RunJobAsync(Job($"[{{ {Machines}{holdOut} }}]", classes: "classes: [ok, leak]"));

        Assert.Equal(kept, Summary(0).GetProperty("lastLayer").GetString());
        Assert.Equal(kept == "learned", output.Contains("site_0: keeps its learned last layer", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", "", "on 1056 of its own training rows; for a score on new rows, write holdOut")]
    [InlineData(", holdOut: 10%", "", @"on 10\d rows that it holds out\n")]
    [InlineData(
        " }, { name: again, path: lathe.csv, label: state, standardize: { like: machines }",
        "evaluation: again",
        "of which 1056 are"
    )]
    public async Task A_score_says_which_rows_it_is_of(string dataset, string evaluation, string expected)
    {
        var output = await RunJobAsync(Job($"[{{ {Machines}{dataset} }}]", evaluation));

        Assert.Matches($"site_1: accuracy .*{expected}", output);
    }

    [Fact]
    public async Task A_site_with_a_scale_of_its_own_keeps_it_and_a_class_that_no_file_has_keeps_its_name()
    {
        const string Datasets = """
            [{ name: press, path: press.csv, label: state, standardize: pooled },
             { name: lathe, path: lathe.csv, label: state, standardize: { mean: [30, 1100], deviation: [10, 40] } }]
            """;

        await RunJobAsync(Job(Datasets.ReplaceLineEndings(" "), classes: "classes: [ok, leak, bearing, fire]"));

        using var predictor = Predictor.Open(PredictorOf(1));
        Assert.Equal([.. s_classes, "fire"], predictor.Classes);
        Assert.Equal([30.0, 1100], predictor.Description.Features.Select(static feature => feature.Mean![0]));
        Assert.InRange(await AccuracyAsync(1, "test.csv"), 0.9, 1);
    }

    [Fact]
    public async Task A_program_and_a_monitor_take_the_file_of_a_site()
    {
        var options = new FlameEdgeJobOptions { Folder = Out, Simulate = true };
        using var result = await FlameEdgeJob.RunAsync(Job($"[{{ {Machines} }}]"), options, null, TestContext.Current.CancellationToken);

        using var model = FlameEdgeModel.Open(Path.Combine(result.Folder, "site_1", "predictor.onnx"));
        var file = await File.ReadAllBytesAsync(PredictorOf(1), TestContext.Current.CancellationToken);
        using var monitor = LiveClassifier.OpenerWith([])(file, "site", ["pressure", "heat"], ["ok"]);

        Assert.Equal(s_classes, model.Classes);
        Assert.Equal("bearing", monitor.Classify([1040, 50])?.Class);
        Assert.Contains(
            "SITE/predictor.onnx",
            Assert.Throws<InvalidOperationException>(() => result.Model).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_site_that_predicts_a_number_leaves_a_predictor_of_that_column()
    {
        var datasets =
            "[{ name: machines, devices: [press, lathe], path: '{device}.csv', label: { column: heat, bands: [60] }, "
            + "features: [pressure], standardize: pooled }]";

        var output = await RunJobAsync(Job(datasets, classes: "value: { name: heat, center: 60, deviation: 10 }"));

        // At this pressure the bearing is worn, and its heat is 50.
        using var predictor = Predictor.Open(PredictorOf(1));
        Assert.Equal("heat", Assert.Single(predictor.Labels).Column);
        Assert.InRange(predictor.PredictNumbers(new(1, [1040], []))[0], 46, 54);
        Assert.Matches(@"site_1: mean error \d+\.\d+ on 1056 of its own", output);
        Assert.Equal(ExitCode.Ok, (await RunAsync("model", "predict", PredictorOf(1), Path.Combine(Folder, "test.csv"))).Exit);
    }

    [Fact]
    public async Task Export_of_the_job_says_that_it_writes_untrained_values_and_where_the_learned_ones_are()
    {
        var (exit, _, error) = await RunAsync("model", "export", Job($"[{{ {Machines} }}]"), "--output", Path.Combine(Folder, "x.onnx"));

        Assert.Equal(ExitCode.Ok, exit);
        Assert.Matches("untrained values.*SITE/predictor.onnx", error);
    }

    private string PredictorOf(int site) => Path.Combine(Out, $"site_{site}", "predictor.onnx");

    private IReadOnlyList<string>? NotTestedAt(int site)
    {
        using var predictor = Predictor.Open(PredictorOf(site));
        return predictor.Origin.NotTested;
    }

    private JsonElement Summary(int site) => JsonElement.Parse(File.ReadAllBytes(Path.Combine(Out, $"site_{site}", "site.json")));

    private IEnumerable<CanoeEvent> Events() =>
        File.ReadLines(Path.Combine(Out, "events.jsonl"))
            .Select(static line => CanoeEvent.Read(System.Text.Encoding.UTF8.GetBytes(line)))
            .OfType<CanoeEvent>();

    // The file has equally many rows of each class.
    private async Task<double> AccuracyAsync(int site, string rows)
    {
        var (_, output, _) = await RunAsync("model", "predict", PredictorOf(site), Path.Combine(Folder, rows));
        return Regex.Count(output, @",([a-z]+),\1,", RegexOptions.None, TimeSpan.FromMinutes(1)) / 90.0;
    }

    private async Task<string> RunJobAsync(string job, params string[] more)
    {
        var (exit, output, error) = await RunAsync(["run", job, "--simulate", "--out", Out, .. more]);
        Assert.True(exit == ExitCode.Ok, output + error);
        return output.ReplaceLineEndings("\n");
    }

    // One class is narrow, and the other begins just beside it and reaches far. The middle between their means is a poor border.
    private string Unequal() =>
        "heat,pressure,state\n"
        + string.Concat(
            from row in Enumerable.Range(0, 6000)
            let heat = row % 2 == 0 ? _random.NextDouble() : 1.5 + (20 * Math.Pow(_random.NextDouble(), 2))
            select FormattableString.Invariant($"{heat},{_random.NextDouble()},{s_classes[row % 2]}\n")
        );

    private string Csv(params (int Classes, int Rows)[] parts) =>
        "heat,pressure,state\n"
        + string.Concat(
            from part in parts
            from row in Enumerable.Range(0, part.Rows)
            let values = Corners.Row(row % part.Classes, _random)
            select FormattableString.Invariant($"{60 + (10 * values[0])},{1000 + (40 * values[1])},{s_classes[row % part.Classes]}\n")
        );

    // Sites without a pace wait for their answers, so the help arrives in the same batch in every run.
    private string Job(string datasets, string evaluation = "", string more = "", string classes = "classes: [ok, leak, bearing]") =>
        Write(
            "job.yaml",
            $$"""
            job: bearings
            seed: 1
            topology:
              roles: [{ name: site, isDataConsumer: true }, { name: directory }]
              channels:
                - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
                - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets: {{datasets}}
            {{evaluation}}
            model: { kind: mlp, hidden: [24, 12] }
            training: { batchSize: 16 }
            canoe: { {{more}} {{classes}}, warmUp: 58 }
            """
        );
}
