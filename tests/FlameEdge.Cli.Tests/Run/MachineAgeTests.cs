using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>A file for each life of a machine. Only a counter that is its age becomes a feature.</summary>
[Trait("group", "all")]
public sealed class MachineAgeTests : IDisposable
{
    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("cycle", "age", true)]
    [InlineData("Cycle_Index", "age", true)]
    [InlineData("run time [h]", "halves", true)]
    [InlineData("Unnamed: 0", "age", false)]
    [InlineData("index", "age", false)]
    [InlineData("sample_id", "age", false)]
    [InlineData("cycle", "runs on", false)]
    [InlineData("cycle", "falls", false)]
    [InlineData("cycle", "before the end", false)]
    [InlineData("cycle", "share", false)]
    public async Task A_counter_is_kept_if_it_starts_anew_and_is_known_in_advance(string name, string kind, bool isKept)
    {
        var run = await _files.LearnAsync(Lives(name, kind));

        Assert.Equal(isKept ? [name, "oil", "noise"] : ["oil", "noise"], _files.Features);
        Assert.Equal(isKept, run.Output.Contains($"learns from its age: '{name}'", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("cycle,oil", "--ignore", "noise")]
    [InlineData("cycle,oil", "--set", "datasets.files.ignore=[NOISE]")]
    [InlineData("oil,noise", "--ignore", "cycle")]
    [InlineData("oil", "--set", "datasets.files.features=[oil]")]
    public async Task The_users_choice_of_columns_holds(string features, params string[] options)
    {
        await _files.LearnAsync([.. Lives(), .. options]);

        Assert.Equal(features.Split(','), _files.Features);
    }

    [Theory]
    [InlineData("cycle,oil,noise", "age")]
    [InlineData("oil,noise", "runs on")] // This gives the job of 0.4.0, which lists no features.
    public async Task A_run_resumes_with_the_columns_that_it_began_with(string features, string first)
    {
        await _files.LearnAsync(Lives(kind: first));

        await _files.LearnAsync([.. Lives(), "--resume"]);

        Assert.Equal(features.Split(','), _files.Features);
    }

    [Fact]
    public async Task The_age_and_a_category_are_both_learned()
    {
        await _files.LearnAsync(WithShifts("cycle", "age"));

        Assert.Equal(["cycle", "oil", "noise", "shift"], _files.Features);
    }

    [Fact]
    public async Task The_saved_job_learns_the_same_model()
    {
        await _files.LearnAsync(Lives());
        var again = Path.Combine(_files.Out, "again");

        var run = await Outcome.OfAsync("run", _files.Job, "--out", again);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        Assert.Equal(ModelIn(_files.Out), ModelIn(again));

        static string ModelIn(string folder) => JobResult.Read(Path.Combine(folder, "result.json")).Model;
    }

    [Theory]
    [InlineData("cycle,oil,noise")]
    [InlineData("oil,noise", "--ignore", "cycle")]
    public async Task A_given_model_gets_the_age_only_if_it_has_learned_from_it(string features, params string[] options)
    {
        var first = Path.Combine(Path.GetDirectoryName(_files.Out)!, "first");
        await Outcome.OfAsync(["run", .. Lives(), .. options, "--set", "model.kind=linear", "--out", first]);

        var run = await Outcome.OfAsync(["run", .. Lives(), "--model", Path.Combine(first, "predictor.onnx"), "--out", _files.Out]);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        Assert.Equal(features.Split(','), _files.Features);
        Assert.DoesNotContain("no feature of the datasets", run.Output, StringComparison.Ordinal);
        Assert.Equal(options is [], run.Output.Contains("its age", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_score_does_not_call_the_age_left_out()
    {
        await _files.LearnAsync(Lives());
        string[] model = ["--model", Path.Combine(_files.Out, "predictor.onnx"), "--set", "rounds.count=0"];

        var run = await Outcome.OfAsync(["run", .. Lives(), .. model, "--out", _files["scored"]]);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        Assert.Contains("features cycle, oil, noise; left out shift", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("row number", run.Output, StringComparison.Ordinal);
    }

    private string[] Lives(string name = "cycle", string kind = "age") =>
        [.. WithShifts(name, kind), "--set", "datasets.files.categories=none"];

    private string[] WithShifts(string name, string kind) =>
        [.. Enumerable.Range(0, 3).Select(number => Life(number, name, kind)), "--label", "left"];

    private string Life(int number, string name, string kind)
    {
        var cycles = 60 + (10 * number);
        return _files.Table(
            $"pump-{number}.csv",
            $"{name},oil,noise,shift,left",
            row => FormattableString.Invariant($"{Counter(row)},{row / 9}.{row % 3},{row % 5}.5,{"ab"[row % 2]},{cycles - row}"),
            cycles
        );

        double Counter(int row) =>
            kind switch
            {
                "age" => row + 1,
                "halves" => row / 2.0,
                "runs on" => (100 * number) + row,
                "falls" => 2 * (cycles - row),
                "before the end" => row - cycles,
                _ => (double)row / cycles,
            };
    }
}
