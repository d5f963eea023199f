using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Autoencoders, several classes at once, and many numbers.</summary>
[Trait("group", "all")]
public sealed class TaskTests : IDisposable
{
    private const string Training = "training: { optimizer: adam, learningRate: 0.02, epochs: 4 }\nrounds: { count: 8 }";
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Fact]
    public async Task An_autoencoder_finds_what_it_has_not_seen()
    {
        Signal("usual.csv", isWorn: false, 8000);

        var run = await _sites.RunJobAsync(
            $$"""
            predict: input
            datasets: [{ name: press, path: usual.csv, window: { samples: 8, features: samples }, standardize: pooled, holdOut: 20% }]
            model: { kind: mlp, hidden: [4], activation: tanh }
            {{Training}}
            """
        );

        var score = _sites.LastRound["numbers"]![0]!;
        var held = _sites.Write("held.csv", File.ReadLines(_sites["usual.csv"]).Where(static (_, line) => line is 0 or > 6400));
        var rows = JsonNode.Parse((await _sites.PredictAsync(held, "--format", "json")).Output)!["rows"]!.AsArray();
        var worn = await _sites.PredictAsync(Signal("worn.csv", isWorn: true, 80));
        Assert.True((double)score["mae"]! < 0.1 * (double)score["mean"]!["mae"]!, run.Output);
        Assert.Equal((double)score["mae"]!, rows.Average(static row => (double)row!["error"]!), 1e-5);
        Assert.InRange(rows.Count(static row => (bool)row!["unusual"]!), 0, 2);
        Assert.StartsWith("a,b,error,unusual\n", worn.Output, StringComparison.Ordinal);
        Assert.Contains("10 of 10 rows are unusual", worn.Error, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(_sites.Out, "limit.png")));
        AssertMonitorFinds();
    }

    [Fact]
    public async Task A_network_that_copies_samples_by_columns_has_no_error()
    {
        _sites.Write("net.onnx", OnnxBytes.Linear([8, 2], [8, 2]));
        Signal("usual.csv", isWorn: false, 80);

        await _sites.RunJobAsync(
            """
            predict: input
            datasets: [{ name: press, path: usual.csv, window: { samples: 8, features: samples }, holdOut: 20% }]
            model: { kind: onnx, path: net.onnx }
            rounds: { count: 1 }
            """
        );

        Assert.Equal(0, (double)_sites.LastRound["loss"]!);
    }

    [Fact]
    public async Task An_autoencoder_without_scored_rows_says_that_it_has_no_limit()
    {
        var file = Signal("usual.csv", isWorn: false, 40);

        var run = await _sites.RunJobAsync(
            "predict: input\ndatasets: [{ name: press, path: usual.csv }]\nmodel: { kind: linear }\nrounds: { count: 1 }"
        );

        Assert.Contains("errors without a limit", run.Output + run.Error, StringComparison.Ordinal);
        Assert.StartsWith("a,b,error\n", (await _sites.PredictAsync(file)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_classes_get_probabilities_and_scores_beside_the_most_frequent_answer()
    {
        _sites.Write("net.onnx", OnnxBytes.Linear([2], [2], hasSigmoid: true));
        var rows = Enumerable
            .Range(0, 400)
            .Select(static row => $"{(row % 4 == 0 ? 1 : -1)},{(row / 4 % 2 * 2) - 1},{(row % 4 == 0 ? 1 : 0)},{row / 4 % 2}");
        var file = _sites.Write("press.csv", rows.Prepend("a,b,leak,wear"));

        var run = await _sites.RunJobAsync(
            $$"""
            predict: classes
            datasets: [{ name: press, path: press.csv, label: [leak, wear], holdOut: 20% }]
            model: { kind: onnx, path: net.onnx }
            {{Training}}
            """
        );

        using var model = FlameEdgeModel.Open(_sites.Model);
        var found = model.Predict(new Dictionary<string, object?> { ["a"] = 1, ["b"] = -1 }).Values;
        Assert.Matches(@"leak +20 +1.0000 +1.0000 +0.0000 +0.2500", run.Output);
        Assert.Matches(@"wear +200 +1.0000 +1.0000 +0.0000 +0.5000", (await _sites.PredictAsync(file)).Error);
        Assert.InRange(found["leak"], 0.9, 1);
        Assert.InRange(found["wear"], 0, 0.1);
        Assert.True(File.Exists(Path.Combine(_sites.Out, "labels.png")));
    }

    [Fact]
    public async Task Many_numbers_share_one_line_and_two_plots()
    {
        var random = new PortableRandom(3);
        var hours = Enumerable.Range(0, 256).ToList();
        var rows = Enumerable
            .Range(0, 200)
            .Select(_ => random.Below(50))
            .Select(x => $"{x},{string.Join(',', hours.Select(hour => x + hour))}");
        _sites.Write("meter.csv", rows.Prepend($"x,{string.Join(',', hours.Select(static hour => $"y{hour}"))}"));

        var run = await _sites.RunJobAsync(
            $$"""
            predict: number
            datasets: [{ name: meter, path: meter.csv, label: y0..y255, standardize: pooled, holdOut: 20% }]
            model: { kind: linear }
            {{Training}}
            """
        );

        var scores = _sites.LastRound["numbers"]!.AsArray();
        Assert.Equal(256, scores.Count);
        Assert.All(scores, static score => Assert.InRange((double)score!["mae"]!, 0, 0.1 * (double)score["mean"]!["mae"]!));
        Assert.Matches(@"y0 to y255 +- +40 ", run.Output);
        Assert.Equal(["error.png", "labels.png", "loss.png"], Directory.GetFiles(_sites.Out, "*.png").Select(Path.GetFileName).Order());
    }

    private void AssertMonitorFinds()
    {
        string[] values = [.. "ab".SelectMany(static field => Enumerable.Range(1, 8).Select(sample => $"{field} sample {sample}/8"))];
        var content = File.ReadAllBytes(_sites.Model);
        using var live = LiveClassifier.OpenerWith([])(content, "the model", values, ["ok"]);
        var worn = _sites.Tone(isWorn: true, 9).Select(static value => (float)value).ToArray();

        Assert.Equal(("anomaly", 1), live.Classify([.. worn[1..], .. worn[..^1].Select(static value => 10 * value)]));
        Assert.Throws<ModelMismatchException>(() => LiveClassifier.OpenerWith([])(content, "the model", values, ["ok", "worn"]));
    }

    // The second column follows the first, so only half of a window's values are free.
    private string Signal(string name, bool isWorn, int samples)
    {
        var tone = _sites.Tone(isWorn, samples + 1);
        var rows = tone.Skip(1).Zip(tone, static (a, b) => string.Create(CultureInfo.InvariantCulture, $"{a},{10 * b:0.###}"));
        return _sites.Write(name, rows.Prepend("a,b"));
    }
}
