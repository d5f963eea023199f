using System.Globalization;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Plots;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Topology;
using SkiaSharp;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>The last lines of a run and its pictures show what the model is worth.</summary>
public sealed class WorthTests : IDisposable
{
    private static readonly SourceSpec s_file = new() { Format = "csv", Label = "state" };
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_run_that_learns_nothing_completes_and_ends_with_its_doubts()
    {
        // Each level has nine sound rows for each worn one.
        var rows = Enumerable.Range(0, 500).Select(static row => $"{row / 10 % 5},{(row % 10 == 0 ? "worn" : "ok")}");
        Directory.CreateDirectory(_folder["out"]);
        await File.WriteAllTextAsync(_folder["out", "importance.png"], "of an earlier run", TestContext.Current.CancellationToken);

        const string Model = "{ kind: softmax }\nrounds: { count: 3 }\ntraining: { learningRate: 0.5, epochs: 5 }";
        var run = await RunAsync("level,state", rows, Model);

        string[] doubts =
        [
            "the model never finds 'worn' (10 rows)",
            "the model is no better than the most frequent class: its mean recall is 0.50, and guessing gives 0.50. "
                + "If the rows are samples of a signal, add window: { samples: 256 }.",
        ];
        Assert.Equal(
            [
                "press: completed after 3 rounds, accuracy 0.9000 on 100 rows",
                "Accuracy alone misleads: always answering 'ok' gives 0.9000. The model finds 0 of the 10 rows of the rare class 'worn'.",
                "The model favors rare classes: it counts the probability of 'worn' 2.1 times. "
                    + "To name the most probable class, add --set favorRare=false.",
                .. doubts.Select(static doubt => $"warning: {doubt}"),
            ],
            run.Output.TrimEnd().Split('\n')[^6..^1]
        );
        var result = JobResult.Read(_folder["out", "result.json"]);
        Assert.Equal(("completed", string.Join("; ", doubts)), (result.State, result.Reason));
        Assert.Equal(doubts, result.Doubts);
        Assert.Null(result.Importance);
        Assert.False(File.Exists(_folder["out", "importance.png"]));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_run_of_trees_names_the_column_that_gives_the_label_away()
    {
        var rows = Enumerable.Range(0, 200).Select(static row => $"{row % 7},{row % 2},{(row % 2 == 0 ? "worn" : "ok")}");

        var run = await RunAsync("level,repair [h],state", rows, "{ kind: trees, trees: 5, depth: 2 }");

        Assert.Equal(
            ["The trees learned most from: repair [h] 100 %", "Are these known when you predict? If not, list them under ignore."],
            run.Output.TrimEnd().Split('\n')[^3..^1]
        );
        var result = JobResult.Read(_folder["out", "result.json"]);
        Assert.Equal([new("repair [h]", 1), new FeatureShare("level", 0)], result.Importance);
        Assert.Equal((null, null), (result.Reason, result.Doubts));
        Assert.True(File.Exists(_folder["out", "importance.png"]));
        Assert.Equal(ExitCode.Ok, (await Outcome.OfAsync("compare", _folder["out"])).Code);
    }

    [Theory]
    [InlineData("file", false, "Are these known when you predict? If not, list them under ignore.")]
    [InlineData("file", true, "Are these columns known when you predict? If not, list them under ignore.")]
    [InlineData("lags", false, "list them under ignore. To leave out an older value of the label, change lags.")]
    [InlineData("ahead", false, "means its present value. Are these known when you predict? If not, list them under ignore.")]
    [InlineData("features", false, "If not, remove them from features.")]
    [InlineData("on board", true, "If not, remove them from the fields of the telemetry.")]
    [InlineData("on board", false, "If not, remove them from the datasets.")]
    public void The_advice_names_a_key_that_the_job_can_use(string kind, bool hasWindows, string advice)
    {
        var source = kind switch
        {
            "file" => s_file,
            "lags" => s_file with { Lags = [TimeSpan.FromHours(1)] },
            "ahead" => s_file with { Ahead = TimeSpan.FromHours(1) },
            "features" => s_file with { Features = [new() { Column = "speed" }] },
            _ => null,
        };
        var id = TestJobs.Data(0);
        var job = TestJobs.Flat(1, new(), new()).Job with
        {
            Datasets = new Dictionary<DatasetId, DatasetSpec>
            {
                [id] = new() { Id = id, Source = source },
            },
        };

        Assert.EndsWith(advice, WorthText.Advice(job, hasWindows), StringComparison.Ordinal);
    }

    [Fact]
    public void Five_features_are_printed_as_plain_text()
    {
        using var output = new StringWriter(CultureInfo.InvariantCulture);
        FeatureShare[] shares =
        [
            new("[red]a", 0.6),
            new("b\u001b[2J\n", 0.3),
            new("c", 0.08),
            new("d", 0.016),
            new("e", 0.003),
            new("f", 0.001),
        ];

        WorthText.Write(output, null, shares);

        Assert.Equal("The trees learned most from: [red]a 60 %, b·[2J· 30 %, c 8 %, d 2 %, e 0.3 %", output.ToString().Split('\n')[0]);
    }

    [Fact]
    public void Classes_of_equal_size_and_features_without_gain_get_no_line()
    {
        using var output = new StringWriter(CultureInfo.InvariantCulture);

        WorthText.Write(output, ConfusionMatrix.Of([50, 10, 20, 20]), [new("a", 0)]);

        Assert.Empty(output.ToString());
    }

    [Theory]
    [InlineData(3)]
    [InlineData(3000)]
    public void The_largest_feature_has_the_longest_bar_at_the_top(int features)
    {
        var others = Enumerable.Repeat(new FeatureShare(new('x', 300), 0.1 / (features - 2)), features - 2);
        FeatureShare[] shares = [new("leak", 0.8), new("speed", 0.1), .. others];

        ImportancePlot.Write(_folder["bars.png"], "press", shares);

        using var picture = SKBitmap.Decode(_folder["bars.png"]);
        var lengths = Enumerable.Range(0, picture.Height).Select(y => CountInLine(picture, y, 0)).Where(static one => one > 0).ToList();
        Assert.InRange(lengths[0], picture.Width / 3, picture.Width);
        Assert.InRange(lengths[^1], 1, lengths[0] / 3);
    }

    [Fact]
    public void The_picture_of_accuracy_has_a_level_line_for_the_most_frequent_class()
    {
        var first = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Accuracy = 0.6,
        };
        var last = first with { Round = 2, Accuracy = 1, Matrix = ConfusionMatrix.Of([80, 0, 0, 20]) };
        var result = new JobResult
        {
            Job = "j",
            Title = "j",
            State = "completed",
            Runtime = "",
            Workers = 2,
            Model = "",
            Rounds = [first, last],
        };

        LearningCurves.Of(result).Single(static plot => plot.Name == "accuracy.png").Write(_folder["accuracy.png"]);

        // 0.8 lies halfway between the ends of the model's line.
        using var picture = SKBitmap.Decode(_folder["accuracy.png"]);
        var model = Enumerable.Range(0, picture.Height).Where(y => CountInLine(picture, y, 0) > 0).ToList();
        var level = Enumerable.Range(0, picture.Height).MaxBy(y => CountInLine(picture, y, 1));
        Assert.InRange(level - ((model[0] + model[^1]) / 2), -6, 6);
    }

    private static int CountInLine(SKBitmap picture, int y, int colour)
    {
        var wanted = new SKColor(ScottPlot.Palette.Default.GetColor(colour).ARGB);
        return Enumerable.Range(0, picture.Width).Count(x => picture.GetPixel(x, y) == wanted);
    }

    private async Task<Outcome> RunAsync(string head, IEnumerable<string> rows, string model)
    {
        await File.WriteAllLinesAsync(_folder["press.csv"], rows.Prepend(head), TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(
            _folder["job.yaml"],
            $$"""
            job: press
            backend: memory
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: press, path: press.csv, label: state, holdOut: 20%, standardize: pooled }]
            model: {{model}}
            """,
            TestContext.Current.CancellationToken
        );
        var run = await Outcome.OfAsync("run", _folder["job.yaml"], "--out", _folder["out"]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return run;
    }
}
