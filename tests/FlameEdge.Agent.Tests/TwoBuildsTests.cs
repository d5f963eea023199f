using System.Runtime.Intrinsics.X86;
using System.Text.Json.Nodes;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Agent.Tests;

/// <summary>The published agent starts its build for AVX2 where it can, and that build computes the bits of the plain one.</summary>
[Collection("native")]
[Trait("group", "all")]
public sealed class TwoBuildsTests : IDisposable
{
    private const string Codec = "topology.channels.param.codec";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("optimizer=fedadam", $"{Codec}=int8")]
    [InlineData("robust=geometric-median", $"{Codec}=float16")]
    [InlineData("robust={ kind: norm-clipping, norm: 0.1 }", $"{Codec}=bfloat16")]
    public async Task Both_builds_learn_the_same_model(string first, string second)
    {
        var job = await Jobs.PlainAsync(_folder, "rounds.count=3", "rounds.quorum=all", first, second);

        await RunBothAsync(job, ["aggregator_0", .. Enumerable.Range(0, 8).Select(static index => $"trainer_{index}")]);

        Assert.Equal((string?)Result("plain")["model"], (string?)Result("published")["model"]);
        Assert.NotNull(Result("plain")["model"]);
        if (NativeProgram.HasTwoBuilds)
        {
            Assert.EndsWith("baseline", (string?)Result("plain")["runtime"], StringComparison.Ordinal);
            Assert.EndsWith(Avx2.IsSupported ? "avx2" : "baseline", (string?)Result("published")["runtime"], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_build_for_AVX2_that_does_not_start_is_reported_and_the_plain_one_runs()
    {
        var plain = (await NativeProgram.AgentAsync()).PlainCopyIn(_folder["program"]);
        await File.WriteAllTextAsync($"{plain.Path}-avx2", "half a file", TestContext.Current.CancellationToken);

        var (code, output, error) = await plain.CallAsync("--version");

        Assert.Equal((ExitCode.Ok, true), (code, output.StartsWith("flame-edge-agent ", StringComparison.Ordinal)));
        Assert.Equal(Avx2.IsSupported, error.Contains("flame-edge-agent-avx2 does not start", StringComparison.Ordinal));
    }

    private async Task RunBothAsync(string job, string[] workers)
    {
        var published = await NativeProgram.AgentAsync();
        foreach (var (name, program) in new[] { ("published", published), ("plain", published.PlainCopyIn(_folder["program"])) })
        {
            await using var broker = await Mosquitto.StartAsync();
            string[] run = ["run", job, "--broker", $"mqtt://127.0.0.1:{broker.Port}", "--out", _folder[name]];
            var (code, _, error) = await program.CallAsync([.. run, .. workers.SelectMany(static worker => new[] { "--worker", worker })]);
            Assert.True(code == ExitCode.Ok, error);
        }
    }

    private JsonNode Result(string name) => JsonNode.Parse(File.ReadAllText(_folder[name, "result.json"]))!;
}
