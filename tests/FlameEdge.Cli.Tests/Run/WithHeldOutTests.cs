using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Trees that end by also learning from their held-out rows.</summary>
[Trait("group", "all")]
public sealed class WithHeldOutTests : IDisposable
{
    private const int Rows = 200;
    private const int Learned = 160;

    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task The_model_knows_the_held_out_rows_and_the_score_does_not()
    {
        var apart = await RunAsync("--set", "rounds.withHeldOut=0");
        var before = await LateWearAsync();
        var whole = await RunAsync();
        var after = await LateWearAsync();

        Assert.InRange(before, 0, 10);
        Assert.InRange(after, 95, 105);
        Assert.Equal(Scores(apart), Scores(whole));
        Assert.Equal(whole.Model, whole.Rounds[^1].Model);
        Assert.Equal(50, whole.Rounds.Count(static round => round.Samples == 2 * Rows));
        Assert.All(whole.Rounds.TakeLast(50).SkipLast(1), static round => Assert.Null(round.Loss));
        Assert.Contains("also learned from the held-out rows", whole.Reason, StringComparison.Ordinal);
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task A_resume_keeps_the_model_and_the_scores_also_with_other_rounds()
    {
        var whole = await RunAsync();

        var resumed = await RunAsync("--resume", "--set", "rounds.earlyStop=0");

        Assert.Equal((whole.Model, whole.Rounds.Count, Scores(whole)), (resumed.Model, resumed.Rounds.Count, Scores(resumed)));
    }

    [Fact]
    public async Task A_run_that_began_without_the_key_resumes_without_it()
    {
        await RunAsync("--set", "rounds.count=8");

        var resumed = await RunAsync("--resume", "--set", "rounds.count=200");

        Assert.All(resumed.Rounds, static round => Assert.Equal(2 * Learned, round.Samples));
        Assert.DoesNotContain("withHeldOut", File.ReadAllText(_files.Job), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("datasets.files.holdOut=20%")]
    [InlineData("rounds.count=12")]
    [InlineData("model.trees=12")]
    public async Task A_command_that_chooses_its_rows_or_rounds_keeps_the_held_out_rows_out(string setting)
    {
        var result = await RunAsync("--set", setting);

        Assert.All(result.Rounds, static round => Assert.Equal(2 * Learned, round.Samples));
    }

    [Theory]
    [InlineData("predictor.onnx", 50)]
    [InlineData("model.onnx", 50)]
    [InlineData("predictor.onnx", 0)]
    public async Task Scoring_a_file_that_knows_its_held_out_rows_raises_a_doubt(string file, int rounds)
    {
        await RunAsync(rounds == 0 ? ["--set", "rounds.withHeldOut=0"] : []);
        File.Copy(Path.Combine(_files.Out, file), _files[file]);

        var scored = await RunAsync("--model", _files[file], "--set", "rounds.count=0");

        Assert.Equal(rounds > 0, (scored.Doubts ?? []).Any(static doubt => doubt.Contains("score is too good", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_class_without_scored_rows_is_reported_for_both_keys()
    {
        var file = _files.Table("a.csv", "heat,state", static row => $"{row % 2 * 40}.{row},{(row < 3 ? "leak" : $"s{row % 2}")}", Rows);

        var run = await Outcome.OfAsync("run", file, "--label", "state", "--out", _files.Out, "--simulate");

        Assert.Contains("earlyStop and rounds.withHeldOut have no effect while no row", run.Output + run.Error, StringComparison.Ordinal);
    }

    private static (double?, int?, string) Scores(JobResult result) =>
        (result.Rounds[^1].Loss, result.Rounds[^1].BestRound, string.Join(' ', result.Rounds[^1].Sites!.Values.Select(site => site.Loss)));

    private async Task<double> LateWearAsync()
    {
        var run = await Outcome.OfAsync(
            "model",
            "predict",
            Path.Combine(_files.Out, "predictor.onnx"),
            _files.Write("new.csv", "heat\n30.5\n")
        );
        return double.Parse(run.Output.Trim().Split('\n')[^1].Split(',')[^1], System.Globalization.CultureInfo.InvariantCulture);
    }

    // Only the last rows of each file show what a heat of 30 does. Early rows have the same wear at another heat.
    private async Task<JobResult> RunAsync(params string[] more)
    {
        var run = await Outcome.OfAsync(["run", Site(1), Site(2), "--label", "wear", "--out", _files.Out, "--simulate", .. more]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return JobResult.Read(Path.Combine(_files.Out, "result.json"));

        string Site(int site) =>
            _files.Table(
                $"site-{site}.csv",
                "heat,wear",
                row => Row(row >= Learned && row % 2 == 0 ? 30 : row % 3 * 10, row + (site * Rows)),
                Rows
            );

        static string Row(int heat, int row) => $"{heat}.{row},{(heat is 0 or 30 ? 100 : 1)}.{row % 11}";
    }
}
