using System.Text.Json.Nodes;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.Running;

/// <summary><c>run --replay</c> gives the recorded model, fails, or says why it does not compare the models.</summary>
public sealed class RunReplayTests : IDisposable
{
    private readonly Plant _plant = new();

    private string Recorded => _plant["first/result.json"];

    public void Dispose() => _plant.Dispose();

    [Theory]
    [InlineData("optimizer: fedadam")]
    [InlineData("optimizer: scaffold")]
    [InlineData("model: { kind: trees }")]
    [InlineData("model: { kind: trees }", "rounds: { count: 60, earlyStop: 2, deadline: 5m }")]
    [InlineData("training: { learningRate: 3 }", "rounds: { count: 60, earlyStop: 2, deadline: 5m }")]
    public async Task The_same_job_gives_the_recorded_model(params string[] sections)
    {
        // Wrong labels make the loss rise, so that an early stop goes back to a former round.
        _plant.Write("c.csv", Plant.Table(1, static (row, line) => row < 40 ? line : line.Replace("ok", "worn", StringComparison.Ordinal)));
        _plant.WriteJob(sections);
        await _plant.CompleteAsync("--out", _plant["first"]);

        var replay = await _plant.CompleteAsync("--replay", Recorded);

        Assert.Equal(JobResult.Read(Recorded).Model, JobResult.Read(_plant["out/result.json"]).Model);
        Assert.Equal(sections.Length > 1, JobResult.Read(Recorded).Rounds[^1].BestRound is not null);
        Assert.DoesNotContain("--replay", replay.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("optimizer=fedadam", 1)]
    [InlineData("seed=7", 1)]
    [InlineData("datasets.pumps.holdOut=30%", 1)]
    [InlineData("optimizer={ kind: fedavgm, momentum: 0.9, rate: 1 }", 2)]
    public async Task A_forgotten_setting_fails_at_the_first_round_that_differs(string setting, int round)
    {
        await _plant.CompleteAsync("--set", setting, "--out", _plant["first"]);

        var replay = await _plant.RunAsync("--replay", Recorded);

        Assert.Equal(ExitCode.JobFailed, replay.Code);
        Assert.StartsWith($"round {round} of the replay gives another model", replay.LastLine, StringComparison.Ordinal);
        Assert.DoesNotContain("result.json", _plant.FilesIn("out"));
    }

    [Fact]
    public async Task The_remedy_is_the_job_beside_the_result_if_there_is_one()
    {
        await _plant.CompleteAsync("--set", "seed=7", "--out", _plant["first"]);
        _plant.Write("first/job.yaml", "job: plant");
        var withJob = await _plant.RunAsync("--replay", Recorded);
        File.Delete(_plant["first/job.yaml"]);
        var without = await _plant.RunAsync("--replay", Recorded);

        Assert.Contains(_plant["first/job.yaml"], withJob.LastLine, StringComparison.Ordinal);
        Assert.Contains("its --set options", without.LastLine, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_bits_of_another_runtime_are_not_compared()
    {
        await _plant.CompleteAsync("--set", "seed=7", "--out", _plant["first"]);
        var result = JsonNode.Parse(File.ReadAllText(Recorded))!;
        result["runtime"] = "an abacus";
        File.WriteAllText(Recorded, result.ToJsonString());

        var replay = await _plant.CompleteAsync("--replay", Recorded);

        Assert.Matches("it was made by an abacus, .* are not compared", replay.Output);
    }

    [Fact]
    public async Task The_bits_of_a_job_with_noise_are_not_compared()
    {
        _plant.WriteJob("privacy: { kind: server, clip: 1, noise: 0.01 }", $"datasets: [{Plant.Pumps}, standardize: local }}]");
        await _plant.CompleteAsync("--out", _plant["first"]);

        var replay = await _plant.CompleteAsync("--replay", Recorded);

        Assert.Matches("privacy draws new noise .* are not compared", replay.Output);
    }

    [Fact]
    public async Task A_replay_of_fewer_rounds_says_so()
    {
        await _plant.CompleteAsync("--set", "rounds.count=3", "--out", _plant["first"]);

        var replay = await _plant.CompleteAsync("--replay", Recorded);

        Assert.Contains("only 2 of its 3 rounds", replay.Output, StringComparison.Ordinal);
        Assert.Equal(JobResult.Read(Recorded).Rounds[1].Model, JobResult.Read(_plant["out/result.json"]).Model);
    }
}
