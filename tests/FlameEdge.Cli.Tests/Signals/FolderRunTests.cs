using System.Text.Json;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Pictures, recordings and arrays without a job file, from <c>run</c> to a prediction.</summary>
[Trait("group", "all")]
public sealed class FolderRunTests : IDisposable
{
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("features: texture")]
    [InlineData("kind: cnn", "--set", "training.epochs=2")]
    public async Task Pictures_teach_trees_or_the_built_in_network_and_the_saved_job_is_valid(string saved, params string[] options)
    {
        await _sites.RunAsync([_sites.Pictures("site-1", 40) + "/", _sites.Pictures("site-2", 40), .. options]);

        var predicted = await _sites.PredictAsync(_sites.Pictures("new", 10));
        var validated = await Outcome.OfAsync("job", "validate", Path.Combine(_sites.Out, "job.yaml"));
        using var model = FlameEdgeModel.Open(_sites.Model);

        Assert.StartsWith($"file,class,confidence\n{_sites["new/ok/0.png"]},ok,", predicted.Output, StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000 on 10 rows", predicted.Error, StringComparison.Ordinal);
        Assert.True(validated.Code == ExitCode.Ok, validated.Error);
        Assert.Contains(saved, _sites.SavedJob, StringComparison.Ordinal);
        Assert.Equal([1, 8, 8], model.SampleShape);
        Assert.Equal(
            "worn",
            model.PredictSample([.. _sites.Stripes(isWorn: true).SelectMany(static line => line.Select(level => (float)level))]).Class
        );
        Assert.Equal(10, await model.PredictAsync(_sites["new"]).CountAsync());
    }

    [Fact]
    public async Task An_own_network_sets_size_and_channels_and_may_have_its_channels_last()
    {
        var network = _sites.Write("net.onnx", OnnxBytes.Linear([16, 16, 3], [2]));

        await _sites.RunAsync(_sites.Pictures("site-1", 40), "--model", network);

        using var model = FlameEdgeModel.Open(_sites.Model);
        Assert.Equal([3, 16, 16], model.SampleShape);
        Assert.Contains("accuracy 1.0000", (await _sites.PredictAsync(_sites.Pictures("new", 10))).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2048)]
    [InlineData(64, "--window", "32", "--set", "model.kind=cnn")]
    public async Task Recordings_teach_trees_or_a_network_of_raw_samples(int samples, params string[] options)
    {
        await _sites.RunAsync([_sites.Recordings("site-1", 40, samples), _sites.Recordings("site-2", 40, samples), .. options]);

        var predicted = await _sites.PredictAsync(_sites.Write("new.wav", new WavBytes().Of(_sites.Tone(isWorn: true, samples))));

        Assert.Matches(
            @"^file,second,class,confidence,fileClass\n.*new.wav,0,worn,.*,worn\n.*new.wav,0\.\d+,worn,.*,worn\n$",
            predicted.Output
        );
    }

    [Fact]
    public async Task A_threshold_decides_the_class_of_a_whole_recording()
    {
        await _sites.RunAsync(_sites.Recordings("site-1", 40, 2048), "--set", "rounds.count=3");
        var file = _sites.Write("new.wav", new WavBytes().Of(_sites.Tone(isWorn: false, 2048)));

        var usual = await _sites.PredictAsync(file);
        var marked = await Outcome.OfAsync("model", "predict", _sites.Model, file, "--threshold", "worn=0.01");

        Assert.EndsWith(",ok\n", usual.Output, StringComparison.Ordinal);
        Assert.EndsWith(",worn\n", marked.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("rounds.count=1")]
    [InlineData("training.learningRate=0.001")]
    [InlineData("privacy={ kind: client, clip: 1, noise: 1 }")]
    public async Task A_setting_that_trees_refuse_or_ignore_keeps_the_network(string set)
    {
        var run = await _sites.RunAsync(_sites.Pictures("site-1", 10), _sites.Pictures("site-2", 10), "--set", set);

        Assert.Contains("The model is a cnn and not trees, because", run.Output, StringComparison.Ordinal);
        Assert.Contains("kind: cnn", _sites.SavedJob, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_of_the_network_is_resumed_as_that()
    {
        var site = _sites.Pictures("site-1", 10);
        await _sites.RunAsync(site, "--set", "model.kind=cnn");
        var learned = (string?)_sites.LastRound["model"];

        await _sites.RunAsync(site, "--resume");

        Assert.Equal(learned, (string?)_sites.LastRound["model"]);
    }

    [Theory]
    [InlineData(new[] { 1, 8, 8 }, new[] { 64 })]
    [InlineData(new[] { 8, 8 }, new[] { 8, 8 })]
    public async Task A_pretrained_network_gets_a_last_layer_for_the_classes_and_the_given_scale(int[] input, int[] output)
    {
        var network = _sites.Write("net.onnx", OnnxBytes.Linear(input, output));

        var run = await _sites.RunAsync(_sites.Pictures("site-1", 40), "--model", network, "--mean", "0.5", "--deviation", "0.25");

        Assert.Contains("net.onnx has no last layer for 2 classes", run.Output, StringComparison.Ordinal);
        Assert.Matches(@"(?s)mean: \[0.5\].*deviation: \[0.25\].*lastLayer: scaled.*trainLast: 1", _sites.SavedJob);
        Assert.Contains("deadline: 1h", _sites.SavedJob, StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000", (await _sites.PredictAsync(_sites.Pictures("new", 10))).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_recording_gets_the_class_of_most_of_its_windows_and_files_are_scored()
    {
        await _sites.RunAsync(_sites.Recordings("site-1", 20, 2048));
        _sites.Write("new/worn/a.wav", new WavBytes().Of([.. _sites.Tone(isWorn: false, 1024), .. _sites.Tone(isWorn: true, 2048)]));
        _sites.Write("new/worn/b.wav", new WavBytes().Of(_sites.Tone(isWorn: false, 1024)));

        var predicted = await _sites.PredictAsync(_sites["new"]);
        var json = JsonElement.Parse((await _sites.PredictAsync(_sites["new"], "--format", "json")).Output);

        var answers = predicted
            .Output.Split('\n')[1..^1]
            .Select(static line => line.Split(','))
            .Select(static cells => $"{cells[2]} {cells[4]}");
        Assert.Equal(["ok worn", "worn worn", "worn worn", "ok ok"], answers);
        Assert.Contains("accuracy 0.5000 on 2 files", predicted.Error, StringComparison.Ordinal);
        Assert.Equal("worn", json.GetProperty("rows")[0].GetProperty("fileClass").GetString());
    }

    [Fact]
    public async Task Arrays_teach_a_network()
    {
        var classes = Enumerable.Range(0, 200).Select(static row => row % 2).ToList();
        var x = classes
            .SelectMany(label => _sites.Stripes(label == 1))
            .SelectMany(static line => line)
            .Select(static level => (double)level);
        var y = NpzBytes.Array("<i8", [200], classes.Select(static label => (double)label));
        var file = _sites.Write("site.npz", NpzBytes.Of(("x", NpzBytes.Array("|u1", [200, 8, 8], x)), ("y", y)));

        await _sites.RunAsync(file);

        Assert.Contains("accuracy 1.0000 on 200 rows", (await _sites.PredictAsync(file)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_own_network_of_windows_gets_the_raw_samples_of_a_table()
    {
        var rows = Enumerable.Range(0, 800).Select(static row => row < 400 ? $"{row % 4},5,ok" : $"{3 - (row % 4)},{5 + (row % 2)},worn");
        var file = _sites.Write("press.csv", rows.Prepend("a,b,state"));

        await _sites.RunAsync(
            file,
            "--label",
            "state",
            "--window",
            "4",
            "--model",
            _sites.Write("net.onnx", OnnxBytes.Linear([4, 2], [2]))
        );

        using var model = FlameEdgeModel.Open(_sites.Model);
        var export = await Outcome.OfAsync("model", "export", _sites.Model, "--format", "c", "--output", _sites["model.h"]);
        Assert.Equal([2, 4], model.SampleShape);
        Assert.Equal("worn", model.PredictSample([3, 2, 1, 0, 5, 6, 5, 6]).Class);
        Assert.Contains("accuracy 1.0000 on 200 rows", (await _sites.PredictAsync(file)).Error, StringComparison.Ordinal);
        Assert.Contains("it takes raw samples", export.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--window", "8")]
    [InlineData("--label", "state")]
    public async Task An_option_of_tables_is_refused_for_pictures(string option, string value) =>
        (await Outcome.OfAsync("run", _sites.Pictures("site-1", 2), option, value)).IsRefusal(ExitCode.BadJob, $"{option} does not apply");
}
