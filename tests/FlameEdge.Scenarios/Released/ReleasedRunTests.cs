using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Released;

/// <summary>A killed run of each release goes on in another folder.</summary>
[Trait("Category", "Golden")]
[Trait("group", "all")]
public sealed class ReleasedRunTests
{
    [Theory]
    [InlineData("6f28c15/federated", ".", 24, 0.85)]
    [InlineData("59fe7813/federated", "federated", 24, 0.98)]
    [InlineData("7779a861/trees", "out", 200, 0.96)]
    [InlineData("47035ed8/samples", "pictures-run", 150, 0.95, "pictures.yaml")]
    [InlineData("47035ed8/samples", "sound-run", 200, 0.95, "sound.yaml")]
    public async Task It_keeps_its_stored_rounds_and_adds_each_later_one_once(
        string name,
        string state,
        int rounds,
        double accuracy,
        string job = "job.yaml"
    )
    {
        using var folder = ReleasedFolder.Unpack(name);
        var settings = Command.Set(LongRounds.Setting, $"rounds.count={rounds}");

        var (code, output, error) = await Command.CallAsync(["run", folder[job], "--out", folder[state], "--resume", .. settings]);

        Assert.True(code == ExitCode.Ok, error);
        Assert.DoesNotContain($" 2/{rounds} ", output, StringComparison.Ordinal);
        Assert.Contains($" {rounds}/{rounds} ", output, StringComparison.Ordinal);
        var result = JobResult.Read(folder[state, "result.json"]).Rounds;
        Assert.Equal(Enumerable.Range(1, rounds), result.Select(static round => round.Round));
        Assert.Equal(result.SkipLast(1).Select(static round => round.Model), result.Skip(1).Select(static round => round.Base));
        Assert.InRange(result[^1].Accuracy ?? 0, accuracy, 1);
    }

    [Theory]
    [InlineData("pictures", "cam-1")]
    [InlineData("sound", "mic-1")]
    public async Task A_model_of_47035ed8_gives_the_answers_that_it_gave(string name, string files)
    {
        using var folder = ReleasedFolder.Unpack("47035ed8/samples");

        await ReleasedAnswers.CheckAsync(folder, $"{name}.onnx", files, $"{name}.csv");
    }

    [Fact]
    public async Task A_run_of_3d9c7400_stops_early_by_the_rounds_that_it_stored()
    {
        using var folder = ReleasedFolder.Unpack("3d9c7400/early-stop");

        var (code, output, error) = await Command.CallAsync([
            "run",
            folder["job.yaml"],
            "--out",
            folder["out"],
            "--resume",
            .. Command.Set(LongRounds.Setting),
        ]);

        Assert.True(code == ExitCode.Ok, error);
        Assert.DoesNotContain(" 2/", output, StringComparison.Ordinal);
        var result = JobResult.Read(folder["out", "result.json"]);
        Assert.Equal(Enumerable.Range(1, 50), result.Rounds.Select(static round => round.Round));
        Assert.Equal(result.Rounds[29].Model, result.Model);
    }
}
