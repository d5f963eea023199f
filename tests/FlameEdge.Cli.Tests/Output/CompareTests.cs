using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Output;

/// <summary><c>compare</c> puts the scores of finished runs side by side.</summary>
[Trait("group", "broker")]
public sealed class CompareTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Runs_stand_side_by_side_with_their_scores_and_a_picture()
    {
        var sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");
        await Outcome.OfAsync("run", sample, "--out", _folder["long"], "--set", "rounds.count=3");
        await Outcome.OfAsync("run", sample, "--out", _folder["short"], "--set", "rounds.count=1");

        var compared = await Outcome.OfAsync("compare", _folder["long"] + "/", _folder["short"], "--plot", _folder["new", "curves.png"]);

        Assert.True(compared.Code == ExitCode.Ok, compared.Error);
        var rows = compared
            .Output.Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words is [_, _, _, "177", ..])
            .ToList();
        Assert.Equal([(_folder["long"], "3"), (_folder["short"], "1")], rows.Select(words => (words[0], words[4])));
        Assert.True(new FileInfo(_folder["new", "curves.png"]).Length > 5_000, "the picture is empty");
    }

    [Fact]
    public async Task A_model_that_the_broker_copies_counts_once_for_each_trainer()
    {
        var sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

        await Outcome.OfAsync("run", sample, "--out", _folder["out"], "--set", "rounds.count=3");

        var rounds = JobResult.Read(_folder["out", "result.json"]).Rounds;
        var bytes = rounds.Select(static round => Assert.Single(round.Traffic!).Value).ToList();
        var trainers = rounds[^1].WorkerTraffic!.Where(static one => !one.IsAggregator).ToList();
        Assert.Equal(3, trainers.Count);
        Assert.All(trainers, one => Assert.InRange(one.Received, rounds.Sum(static round => round.ModelBytes.After), long.MaxValue));
        Assert.InRange(bytes.Sum(static one => one.Up), rounds.Sum(static round => round.UpdateBytes.After), long.MaxValue);
        Assert.Equal(trainers.Sum(static one => one.Received), bytes.Sum(static one => one.Down));
    }

    [Fact]
    public async Task A_folder_without_a_result_is_refused() =>
        (await Outcome.OfAsync("compare", _folder.Path)).IsRefusal(ExitCode.BadData, "result.json");
}
