using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Testing;
using FlameEdge.Torch.Native;
using Microsoft.Extensions.Logging;
using static FlameEdge.Torch.Tests.Predicting.Presses;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Predicting;

/// <summary>Jobs whose module starts from <c>model.path</c>.</summary>
public sealed class StartFileTests : IDisposable
{
    private const string Going = "rounds: { count: 3 }\nmodel: { kind: torch, module: net, path: start.safetensors";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_job_on_other_rows_begins_with_the_files_score_and_keeps_its_scale_and_frozen_tensors()
    {
        var first = await LearnStartAsync();

        using var next = await RunAsync(Job(_folder, Going + ", freeze: [first.*] }", firstSeed: 11));

        Assert.Equal(first, next.Record.FormerAccuracy);
        Assert.Equal(next.Accuracy, AccuracyOf(row => next.Model.Predict(row)));
        var (before, after) = (_folder["start.safetensors"], Path.Combine(next.Folder, "model.safetensors"));
        Assert.Equal(ValuesOf(before, "first.weight"), ValuesOf(after, "first.weight"));
        Assert.NotEqual(ValuesOf(before, "head.weight"), ValuesOf(after, "head.weight"));
    }

    [Fact]
    public async Task A_further_class_needs_a_new_last_layer()
    {
        await LearnStartAsync();

        var refusal = await Assert.ThrowsAsync<ModelMismatchException>(() => RunAsync(Job(_folder, Going + " }", classes: 4)));
        using var next = await RunAsync(Job(_folder, Going + ", newLastLayer: true }", classes: 4));

        Assert.Contains("newLastLayer: true", refusal.Message, StringComparison.Ordinal);
        Assert.Equal("cold", next.Model.Predict(new Press(450, 0.025, "")).Class);
    }

    [Fact]
    public async Task Tensors_that_the_file_lacks_are_named()
    {
        TorchRuntime.Start();
        using var part = nn.Sequential(("first", nn.Linear(2, 16)));
        new TorchWeights(part).Save(_folder["start.safetensors"]);
        using var log = new TestLog();
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(log));

        using var result = await FlameEdgeJob.RunAsync(
            Job(_folder, Going + " }"),
            new() { Engines = { Engine() }, Loggers = loggers },
            cancellationToken: Token
        );

        Assert.Contains("start.safetensors lacks the tensor norm.weight and 5 more", log.ToString(), StringComparison.Ordinal);
        Assert.InRange(result.Accuracy ?? 0, 0.7, 1);
    }

    [Fact]
    public async Task A_missing_file_is_named()
    {
        var refusal = await Assert.ThrowsAsync<ModelMismatchException>(() => RunAsync(Job(_folder, Going + " }")));

        Assert.Contains("start.safetensors' does not exist", refusal.Message, StringComparison.Ordinal);
    }

    private static float[] ValuesOf(string file, string tensor)
    {
        using var net = Net(2, 3);
        new TorchWeights(net).Load(file);
        return [.. net.state_dict()[tensor].data<float>()];
    }

    private async Task<double?> LearnStartAsync()
    {
        using var result = await RunAsync(Job(_folder, "model: { kind: torch, module: net }\nrounds: { count: 5 }"));
        result.Model.Save(_folder["start.safetensors"]);
        return result.Accuracy;
    }
}
