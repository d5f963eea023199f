using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Cli.Tests;

/// <summary>A network's job that names no scale, on two files whose pressure is near 100 000.</summary>
public sealed class DefaultScaleTests : Tool
{
    private string Results => Path.Combine(Folder, "out");

    [Theory]
    [InlineData("softmax", "holdOut: 20%")]
    [InlineData("mlp, hidden: [8]", "holdOut: 20%")]
    [InlineData("softmax", "features: [pressure], classes: [ok, worn]")]
    public async Task A_network_takes_the_pooled_scale(string model, string keys)
    {
        var run = await RunAsync("run", Job(model, keys), "--simulate", "--out", Results);

        Assert.True(run.Exit == ExitCode.Ok, run.Error);
        using var predictor = Predictor.Open(Path.Combine(Results, "predictor.onnx"));
        Assert.Equal("pooled", predictor.Description.Standardize);
        Assert.Equal(["ok", "worn"], predictor.Predict(new(2, [100_000, 100_110], [])).Select(static one => one.Class));
    }

    [Theory]
    [InlineData("standardize: none")]
    [InlineData("scale: 0.00001")]
    public async Task A_scale_that_the_author_chose_stays(string keys)
    {
        var run = await RunAsync("run", Job("softmax", keys), "--set", "training.learningRate=1e-12", "--simulate", "--out", Results);

        Assert.True(run.Exit == ExitCode.Ok, run.Error);
        using var predictor = Predictor.Open(Path.Combine(Results, "predictor.onnx"));
        Assert.Equal("none", predictor.Description.Standardize);
    }

    // With the smaller rate, all updates are in range, and only the score shows it.
    [Theory]
    [InlineData("0.1")]
    [InlineData("0.00001")]
    public async Task A_run_that_has_diverged_fails_and_leaves_no_predictor(string rate)
    {
        var job = Job("softmax", "standardize: none, holdOut: 20%");

        var run = await RunAsync("run", job, "--set", $"training.learningRate={rate}", "--simulate", "--out", Results);

        Assert.Equal(ExitCode.JobFailed, run.Exit);
        Assert.Contains("learning diverged", run.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(Results, "predictor.onnx")));
    }

    private string Job(string model, string keys)
    {
        var rows = Enumerable
            .Range(0, 200)
            .Select(static row => $"{100_000 + (row % 2 * 100) + (row % 11)},{(row % 2 == 0 ? "ok" : "worn")}\n");
        Array.ForEach(["a.csv", "b.csv"], name => Write(name, $"pressure,state\n{string.Concat(rows)}"));
        return Write(
            "job.yaml",
            $$"""
            job: wear
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets:
              - { name: all, devices: [a, b], path: "{device}.csv", label: state, {{keys}} }
            model: { kind: {{model}} }
            rounds: { count: 10 }
            """
        );
    }
}
