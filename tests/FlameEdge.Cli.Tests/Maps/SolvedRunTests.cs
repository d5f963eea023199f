using FlameEdge.Cli.Tests.Signals;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.Maps;

/// <summary>What a run prints and saves for a model that is solved from sums, and what can be done with its files.</summary>
public sealed class SolvedRunTests : IDisposable
{
    private readonly MadeSites _sites = new();
    private readonly MadeParts _parts;

    public SolvedRunTests() => _parts = new(_sites);

    private JobResult Result => JobResult.Read(_sites["out/result.json"]);

    private IEnumerable<string?> Plots => Directory.GetFiles(_sites.Out, "*.png").Select(Path.GetFileName);

    public void Dispose() => _sites.Dispose();

    [Fact]
    public async Task Good_parts_get_no_accuracy_no_baseline_and_no_curve()
    {
        var run = await _parts.LearnAsync(125, ", holdOut: 80%");

        Assert.Matches(@"completed after 2 rounds, patch error [\d.]+ on 100 rows", run.Output);
        Assert.DoesNotMatch("accuracy|reconstruction|the mean's|on 0 rows", run.Output);
        Assert.True(Result.Rounds[0] is { Accuracy: null, Loss: null, EvaluationRows: null, TrainingLoss: null });
        Assert.True(Result.Rounds[1].Numbers is [{ Mean: null, R2: null, Limit: > 0 }]);
        Assert.Equal(["limit.png"], Plots);
        Assert.Empty(_sites.Doubts);
    }

    [Fact]
    public async Task Fewer_than_a_hundred_pictures_give_no_doubt()
    {
        await _parts.LearnAsync(124, ", holdOut: 80%");

        Assert.Empty(_sites.Doubts);
    }

    [Fact]
    public async Task A_run_saves_the_most_unusual_held_out_pictures_and_replaces_earlier_maps()
    {
        _parts.Write("good/100.png", flaw: 40);
        await _parts.LearnAsync(30);
        Assert.True(File.Exists(_sites["out/maps/held-out-a-100.map.png"]));
        File.Move(_sites["good/100.png"], _sites["good/101.png"]);

        var run = await _parts.LearnAsync(30);

        string[] maps = [.. new DirectoryInfo(_sites["out/maps"]).GetFiles("*.png").Select(static file => file.Name)];
        Assert.Equal(3, maps.Length);
        Assert.Contains("held-out-a-101.map.png", maps);
        Assert.All(maps, name => Assert.Contains(name, run.Output, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_run_saves_maps_of_each_test_folder()
    {
        _parts.WriteGood("site/train/good", 20);
        _parts.Write("site/test/good/1.png");
        _parts.Write("site/test/stain/1.png", flaw: 40);

        var run = await _sites.RunAsync(
            _sites["site"],
            "--predict",
            "input",
            "--model",
            _sites["tiny.onnx"],
            "--set",
            "model.lastLayer=solved"
        );

        Assert.Contains("test-good-1.map.png, test-stain-1.map.png", run.Output, StringComparison.Ordinal);
        Assert.Equal(5, Directory.GetFiles(_sites["out/maps"], "*.png").Length);
    }

    [Theory]
    [InlineData("model.onnx")]
    [InlineData("predictor.onnx")]
    public async Task A_file_of_good_parts_is_scored_as_in_its_run_and_cannot_learn_further(string name)
    {
        await _parts.LearnAsync(20);
        var learned = Result.Rounds[^1].Numbers![0];
        File.Copy(Path.Join(_sites.Out, name), _sites[name]);
        string[] words = [_sites["good"], "--model", _sites[name]];

        await _sites.RunAsync([.. words, "--set", "rounds.count=0"]);
        var further = await Outcome.OfAsync(["run", .. words, "--simulate", "--out", _sites["further"]]);

        Assert.Equal((learned.Label, learned.Limit), (Result.Rounds[0].Numbers![0].Label, Result.Rounds[0].Numbers![0].Limit));
        Assert.Equal(learned.Mae, Result.Rounds[0].Numbers![0].Mae, 1e-3);
        await _sites.PredictAsync(_sites["good"], "--maps", _sites["maps"]);
        Assert.Equal(ExitCode.BadData, further.Code);
        Assert.Matches("cannot learn further. Learn anew.*count=0$", further.LastLine);
    }

    [Fact]
    public async Task A_solved_classifier_ends_after_one_round_without_curves()
    {
        _sites.Write("tiny.onnx", TinyNetwork.Content());
        _sites.Write("out/loss.png", [1]);
        _sites.Pictures("site", 20);

        var run = await _sites.RunJobAsync($"datasets: [{{ name: a, path: site, format: images, holdOut: 20% }}]\n{MadeParts.Model}");

        Assert.Contains("completed after 1 round, ", run.Output, StringComparison.Ordinal);
        Assert.Equal(["confusion.png"], Plots);
    }

    [Fact]
    public async Task A_solved_classifier_refuses_steps_on_all_layers_with_a_remedy_that_works()
    {
        const string Remedy = "model.lastLayer=solved";
        _sites.Write("tiny.onnx", TinyNetwork.Content());
        _sites.Pictures("site", 20);
        await _sites.RunJobAsync($"datasets: [{{ name: a, path: site, format: images }}]\n{MadeParts.Model}");
        File.Copy(_sites["out/model.onnx"], _sites["solved.onnx"]);
        string[] words = [_sites["site"], "--model", _sites["solved.onnx"]];

        var refused = await Outcome.OfAsync(["run", .. words, "--simulate", "--out", _sites["further"]]);

        Assert.Equal(ExitCode.BadData, refused.Code);
        Assert.Contains(Remedy, refused.LastLine, StringComparison.Ordinal);
        await _sites.RunAsync([.. words, "--set", Remedy]);
    }

    [Theory]
    [Trait("group", "broker")]
    [InlineData("{ name: top }", "{ name: param, pair: [trainer, top] }", "trainer_0")]
    [InlineData(
        "{ name: mid }, { name: top }",
        "{ name: low, pair: [trainer, mid] }, { name: up, pair: [mid, top] }",
        "trainer_0",
        "mid_0"
    )]
    public async Task Gateways_set_the_limit_that_one_machine_finds(string roles, string channels, params string[] below)
    {
        await _parts.LearnAsync(20);
        var path = _sites.Write(
            "apart.yaml",
            [
                "job: apart",
                "predict: input",
                $"topology: {{ roles: [{{ name: trainer, isDataConsumer: true }}, {roles}], channels: [{channels}] }}",
                "datasets: [{ name: a, path: good, format: images, holdOut: 20% }]",
                MadeParts.Model,
            ]
        );

        await using var top = RealProcess.Start(["run", path, "--out", _sites["top"], "--worker", "top_0", "--port", "0"]);
        var broker = (await top.SaidAsync("broker mqtt://")).Split(' ')[1];
        var others = await Outcome.OfAsync([
            "run",
            path,
            "--out",
            _sites["below"],
            "--broker",
            broker,
            .. below.SelectMany(static id => new[] { "--worker", id }),
        ]);

        Assert.True(others.Code == ExitCode.Ok, others.Error);
        Assert.Equal(ExitCode.Ok, (await top.EndAsync()).Code);
        var apart = JobResult.Read(_sites["top/result.json"]);
        Assert.Equal(Result.Rounds[^1].Numbers![0] with { Spread = null }, apart.Rounds[^1].Numbers![0] with { Spread = null });
        Assert.Equal(_sites.Doubts, apart.Doubts);
    }
}
