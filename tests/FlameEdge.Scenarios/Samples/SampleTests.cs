using FlameEdge.Cli;
using FlameEdge.Rounds;
using FlameEdge.Scenarios.Curves;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Samples;

/// <summary>Every sample runs as its README says and shows what its README says.</summary>
[Trait("group", "all")]
public class SampleTests
{
    public static TheoryData<string> Jobs =>
        [
            .. Directory
                .EnumerateFiles(Command.Repository("samples"), "job.yaml", SearchOption.AllDirectories)
                .Select(job => Path.GetFileName(Path.GetDirectoryName(job))!) // A file of an enumerated folder has one.
                .Order(StringComparer.Ordinal),
        ];

    [Theory]
    [MemberData(nameof(Jobs))]
    public async Task The_job_of_every_sample_can_be_expanded(string sample)
    {
        // Expanded, not validated: a sample may bring a role of its own, which the bare command does not know.
        var (code, _, error) = await Command.CallAsync("topology", "expand", Sample(sample));

        Assert.True(code == ExitCode.Ok, error);
    }

    [Theory]
    [InlineData("three-machines")]
    [InlineData("federated-vibration")]
    [InlineData("distributed-vibration")]
    [InlineData("hybrid-vibration")]
    [InlineData("coordinated-vibration")]
    [InlineData("federated-mnist")]
    [InlineData("hierarchical-air")]
    [InlineData("fine-tune-onnx")]
    [InlineData("pytorch-cnn")]
    [InlineData("canoe-drift")]
    public async Task Jobs_of_standard_roles_are_valid(string sample)
    {
        var (code, _, error) = await Command.CallAsync("job", "validate", Sample(sample));

        Assert.True(code == ExitCode.Ok, error);
    }

    [Fact]
    public async Task A_network_from_PyTorch_learns_from_raw_vibration() =>
        Assert.InRange(Last(await Command.RunAsync(Sample("pytorch-cnn"))), 0.9, 1);

    [Fact]
    public async Task Eight_machines_know_together_what_one_cannot_know_alone()
    {
        var together = Last(await Command.RunAsync(Sample("federated-vibration")));
        var alone = Last(await Command.RunAsync(Sample("federated-vibration"), Command.Set("topology.roles.trainer.datasets=[press-1]")));

        // Measured over four seeds: 0.900 to 0.916. One site alone (0.41 to 0.50, by site) has never seen two of four equally frequent
        // classes.
        Assert.InRange(together, 0.85, 0.95);
        Assert.InRange(alone, 0.40, 0.65);
    }

    [Fact]
    public async Task A_foreign_network_learns_on_and_sends_only_what_learns()
    {
        var asItCame = Last(await Command.RunAsync(Sample("fine-tune-onnx"), Command.Set("training.learningRate=1e-9", "rounds.count=1")));
        var result = await Command.RunAsync(Sample("fine-tune-onnx"));

        // Measured: 0.867 as it came, 0.920 adapted. The last block and the head are 1 180 of 2 612 values.
        Assert.InRange(asItCame, 0.85, 0.89);
        Assert.InRange(Last(result), 0.90, 0.95);
        Assert.InRange(result.Rounds[^1].BytesUp, 6 * 1180 * 4, 6 * 2612 * 4);
    }

    [Fact]
    [Trait("Category", "Golden")]
    public async Task Mnist_follows_the_published_accuracies()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        double[] published = [0.9046, 0.9197, 0.9301, 0.9357, 0.9402, 0.9451, 0.9485, 0.9516];
        var count = Command.IsLong ? 8 : 2;

        var result = await Command.RunAsync(Sample("federated-mnist"), Command.Set(GoldenJob.Data("mnist"), $"rounds.count={count}"));

        // Another generator, so a band: seven seeds of ours lay between 0.0096 below and 0.0040 above the published one, most in the first
        // round.
        Assert.Equal(count, result.Rounds.Count);
        Assert.All(published.Zip(result.Rounds), pair =>
            Assert.InRange(pair.Second.Accuracy!.Value, pair.First - 0.015, pair.First + 0.01)
        );
        Assert.True(count < 8 || Last(result) >= 0.949, $"{Last(result)} after eight rounds, 0.9493 where it was written");
    }

    [Fact]
    [Trait("Category", "Golden")]
    public async Task Mnist_by_shards_is_harder()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);

        var result = await Command.RunAsync(
            Sample("federated-mnist"),
            Command.Set(GoldenJob.Data("mnist"), "partition=shards", "rounds.count=2")
        );

        // Published, one seed: 0.4685, 0.6065. Devices pull towards their own digits, so seeds differ by far more than with blocks.
        Assert.InRange(result.Rounds[0].Accuracy!.Value, 0.30, 0.65);
        Assert.InRange(result.Rounds[1].Accuracy!.Value, 0.45, 0.75);
    }

    [Fact]
    [Trait("Category", "Golden")]
    public async Task Air_stations_learn_through_their_regions()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);

        var result = await Command.RunAsync(Sample("hierarchical-air"), Command.Set(GoldenJob.Data("beijing-air"), "rounds.count=2"));

        // Published for one seed of another generator: 0.6783, 0.7024; measured here 0.6584, 0.6898.
        Assert.Equal(9 + 3 + 1, result.Workers);
        Assert.InRange(result.Rounds[0].Accuracy!.Value, 0.62, 0.71);
        Assert.InRange(result.Rounds[1].Accuracy!.Value, 0.67, 0.72);
    }

    [Fact]
    public async Task A_machine_that_borrows_is_good_again_at_once_and_tells_the_story()
    {
        using var folder = new TemporaryFolder();
        var helped = await Command.CallAsync("run", Sample("canoe-drift"), "--out", folder["helped"]);
        var alone = await Command.CallAsync([
            "run",
            Sample("canoe-drift"),
            "--out",
            folder["alone"],
            .. Command.Set("canoe.collaborates=false", "canoe.learningRate=0.05"),
        ]);
        var (code, story, error) = await Command.CallAsync(
            "canoe",
            "story",
            folder["helped"],
            folder["alone"],
            "--plot",
            folder["accuracy.png"]
        );

        Assert.True((helped.Code, alone.Code, code) == (ExitCode.Ok, ExitCode.Ok, ExitCode.Ok), $"{helped.Error}{alone.Error}{error}");
        string[] told =
        [
            "makes more errors",
            "gets rows of outer race and gear wear",
            "directory_0 ranks site_1",
            "sends site_0 the parameters for them in a packet of",
            "tests them on its own rows",
        ];
        Assert.Equal(told.Order(), told.Where(line => story.Contains(line, StringComparison.Ordinal)).Order());

        // Measured at batch 5: 0.969 with help, 0.752 alone.
        var fifth = story
            .Split('\n')
            .Single(line => line.TrimStart().StartsWith("5 ", StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.InRange(double.Parse(fifth[1], System.Globalization.CultureInfo.InvariantCulture), 0.92, 1);
        Assert.InRange(double.Parse(fifth[2], System.Globalization.CultureInfo.InvariantCulture), 0.60, 0.85);
        Assert.True(new FileInfo(folder["accuracy.png"]).Length > 5_000, "the plot is empty");
    }

    private static string Sample(string name) => Command.Repository("samples", name);

    private static double Last(JobResult result) => result.Rounds[^1].Accuracy!.Value;
}
