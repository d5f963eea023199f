using System.Text;
using FlameEdge.Agent;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

/// <summary>Every verb that reads a job's ONNX file warns if the exporter has changed the network.</summary>
public sealed class ExportWarningTests : IDisposable
{
    private const string Warning = "warning: net.onnx: the exporter has merged or renamed 'onnx::Gemm_1'";

    private readonly Bench _bench = new();

    public ExportWarningTests()
    {
        // A name of the same length leaves the file valid.
        var whole = File.ReadAllText(
            Path.Combine(SharedData.RepositoryRoot, "samples", "fine-tune-onnx", "bearing-net.onnx"),
            Encoding.Latin1
        );
        _bench.Write("net.onnx", Encoding.Latin1.GetBytes(whole.Replace("embed.weight", "onnx::Gemm_1", StringComparison.Ordinal)));
        _bench.Write("job.yaml", Bench.SoundJob.Replace("kind: softmax", "kind: onnx, path: net.onnx", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Inspect_validate_and_run_warn_once_and_go_on()
    {
        Outcome[] outcomes =
        [
            await Outcome.OfAsync("model", "inspect", _bench["net.onnx"]),
            await Outcome.OfAsync("job", "validate", _bench["job.yaml"]),
            await Outcome.OfAsync("run", _bench["job.yaml"], "--out", _bench.Out, "--format", "json"),
        ];

        Assert.All(outcomes, outcome =>
            Assert.Equal((ExitCode.Ok, 2), (outcome.Code, (outcome.Output + outcome.Error).Split(Warning).Length))
        );
    }

    [Theory]
    [InlineData("training.learningRateDecay=1.5", "cosine, or a factor above 0 and at most 1")]
    [InlineData("model.trainingMode=often", "trainingMode")]
    public async Task A_wrong_value_of_a_key_for_networks_is_refused(string setting, string named) =>
        (await Outcome.OfAsync("job", "validate", _bench["job.yaml"], "--set", setting)).IsRefusal(ExitCode.BadJob, named);

    public void Dispose() => _bench.Dispose();
}
