using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Files and columns that give the label away.</summary>
[Trait("group", "all")]
public sealed class HonestScoreTests : IDisposable
{
    private readonly OwnFiles _files = new();

    private JobResult Result => JobResult.Read(Path.Combine(_files.Out, "result.json"));

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task Files_of_one_class_are_held_back_whole_and_read_like_the_others()
    {
        var run = await _files.LearnAsync([.. Runs(6), "--set", "datasets.files.ignore=[noise]"]);

        Assert.Contains("2 whole files are held out for the score: run-4.csv, run-5.csv", run.Output, StringComparison.Ordinal);
        Assert.Equal((240, 120), (Result.Rounds[^1].Samples, Result.Rounds[^1].EvaluationRows));
        Assert.Contains("rests on only 2 files", Result.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, "seed=1", 36)]
    [InlineData(4, "datasets.files.holdOut=50%", 120)]
    public async Task Files_that_cannot_be_held_back_raise_a_doubt(int files, string setting, int scored)
    {
        await _files.LearnAsync([.. Runs(files), "--set", setting]);

        Assert.Equal(scored, Result.Rounds[^1].EvaluationRows);
        Assert.Contains("may only recognise the files", Result.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_resumes_with_its_own_rows_and_rounds()
    {
        await _files.LearnAsync([.. Runs(4), "--set", "datasets.files.holdOut=20%", "--set", "rounds={ count: 3 }"]);

        await _files.LearnAsync([.. Runs(4), "--resume", "--set", "rounds.count=8"]);

        Assert.True(Result.Rounds[^1] is { Round: 8, EvaluationRows: 48, BestRound: null });
    }

    [Fact]
    public async Task A_copy_of_the_present_value_gives_no_forecast_away()
    {
        var file = _files.Table("a.csv", "time,celsius,kelvin", row =>
            $"{DateTime.UnixEpoch.AddHours(row):s},{row % 7}.5,{(row % 7) + 273}.65"
        );

        var run = await _files.LearnAsync(file, "--label", "celsius", "--ahead", "1h");

        Assert.DoesNotContain("label away", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fault", "failed")]
    [InlineData("celsius", "kelvin")]
    public async Task A_column_that_tells_the_label_is_named_until_it_is_ignored(string label, string column)
    {
        string[] states = ["no,none", "no,none", "no,none", "yes,worn", "yes,hot"];
        var file = _files.Table("a.csv", "celsius,kelvin,shift,failed,fault", row =>
            $"{row % 7}.5,{(row % 7) + 273}.65,{row % 2},{states[row % 5]}"
        );

        await _files.LearnAsync(file, "--label", label);
        var doubt = Assert.Single(Result.Doubts ?? [], static one => one.Contains("label away", StringComparison.Ordinal));
        var without = await _files.LearnAsync(file, "--label", label, "--ignore", column);

        Assert.EndsWith($"--ignore {column}", doubt, StringComparison.Ordinal);
        Assert.DoesNotContain("label away", without.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ok", "0", "2#.5", "9#.5", true)]
    [InlineData("ok", "", "2#.5", "9#.5", true)]
    [InlineData("ok", "0", "0", "9#", true)]
    [InlineData("ok", "1.5", "2.5", "3.5", true)]
    [InlineData("ok", "0.#", "2#.5", "9#.5", false)] // A sensor that separates the classes.
    [InlineData("ok", "2#.5", "2#.5", "0", false)] // Nothing flows in a broken pump.
    [InlineData("off", "0", "2#.5", "9#.5", false)]
    public async Task A_measured_column_is_named_if_it_is_a_code_or_is_filled_only_for_faults(
        string usual,
        string ofUsual,
        string ofWorn,
        string ofBroken,
        bool isDoubted
    )
    {
        string[] rows = [$"{ofUsual},{usual}", $"{ofUsual},{usual}", $"{ofUsual},{usual}", $"{ofWorn},worn", $"{ofBroken},broken"];
        var file = _files.Table(
            "a.csv",
            "heat,x,state",
            row => $"{row % 7}.5,{rows[row % 5].Replace("#", $"{row * 37 % 211}", StringComparison.Ordinal)}",
            600
        );

        await _files.LearnAsync(file, "--label", "state");

        Assert.Equal(isDoubted, Result.Reason?.Contains("'x' gives the label away", StringComparison.Ordinal) == true);
    }

    [Fact]
    public async Task A_column_that_tells_the_label_is_also_named_with_windows()
    {
        var file = _files.Table("a.csv", "x,failed,state", static row => $"{row % 7}.5,{(row < 160 ? "0,ok" : "1,bad")}", 320);

        await _files.LearnAsync(file, "--label", "state", "--window", "16");

        Assert.Contains("--ignore failed", Result.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lives_are_learned_to_their_end_and_the_longest_is_not_held_back()
    {
        var run = await _files.LearnAsync(Lives());

        Assert.Contains("1 whole file is held out for the score: pump-1.csv", run.Output, StringComparison.Ordinal);
        Assert.Equal((60 + 80, 70), (Result.Rounds[^1].Samples, Result.Rounds[^1].EvaluationRows));
        Assert.Contains("rests on only 1 file and", Assert.Single(Result.Doubts ?? []), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_has_held_out_the_ends_of_lives_resumes_so_and_gets_a_doubt()
    {
        await _files.LearnAsync([.. Lives(), "--set", "datasets.files.holdOut=20%", "--set", "rounds.count=3"]);

        await _files.LearnAsync([.. Lives(), "--resume", "--set", "rounds.count=8"]);

        Assert.Equal(42, Result.Rounds[^1].EvaluationRows);
        Assert.Contains(
            "earlyStop",
            await File.ReadAllTextAsync(_files.Job, TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        Assert.Contains("'evaluation'", Assert.Single(Result.Doubts ?? []), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tag", "press-", 1, 1, "", true)]
    [InlineData("tag", "", 1, 1, ".5", true)]
    [InlineData("unit", "", 1, 5, "", true)]
    [InlineData("celsius", "", 1, 5, "", false)] // The label follows the order of the values.
    [InlineData("tag", "press-", 20, 1, "", false)] // The last rows are of other machines.
    public async Task A_label_that_belongs_to_machines_in_one_table_raises_a_doubt(
        string column,
        string prefix,
        int rowsInTurn,
        int alike,
        string fraction,
        bool isDoubted
    )
    {
        var file = _files.Table("a.csv", $"{column},x,y", row => Row(row / rowsInTurn % 10, row), 200);

        await _files.LearnAsync(file, "--label", "y");

        Assert.Equal(isDoubted, Result.Reason?.Contains($"10 values of '{column}'", StringComparison.Ordinal) == true);

        string Row(int machine, int row) => $"{prefix}{machine},{machine}.{row % 7},{machine / alike % 2}{fraction}";
    }

    private string[] Lives() => [Life(0, 60), Life(1, 70), Life(2, 80), "--label", "left"];

    private string Life(int number, int cycles) =>
        _files.Table($"pump-{number}.csv", "oil,left", row => $"{cycles - row + (row % 3 * 2)}.5,{cycles - row}", cycles);

    private string[] Runs(int count) => [.. Enumerable.Range(0, count).Select(Run), "--label", "tool"];

    private string Run(int number) =>
        _files.Table($"run-{number}.csv", "force,noise,tool", row =>
            $"{number}.{row % 7},{row % 5}.5,{(number % 2 == 0 ? "sharp" : "worn")}"
        );
}
