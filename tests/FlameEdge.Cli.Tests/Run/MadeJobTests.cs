using System.Text.Json;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>The job that <c>run --label</c> makes, saves and runs.</summary>
[Trait("group", "all")]
public sealed class MadeJobTests : IDisposable
{
    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task One_command_learns_trees_and_saves_a_job_that_gives_the_same_model()
    {
        var run = await _files.LearnAsync(_files.Press("b.csv"), _files.Press("A.csv"), "--label", "State", "--set", "seed=7");

        var saved = await File.ReadAllLinesAsync(_files.Job, TestContext.Current.CancellationToken);
        Assert.Equal(
            """
            topology:
              roles:
                - { name: trainer, isDataConsumer: true }
                - { name: aggregator }
              channels:
                - { name: param, pair: [trainer, aggregator] }
            datasets:
              - name: files
                devices: [A, b]
                path: "${data}/{device}.csv"
                label: state
                holdOut: 20%
            model: { kind: trees, trees: 6, depth: 2 }
            rounds: { earlyStop: 20 }
            seed: 7
            """.ReplaceLineEndings("\n"),
            string.Join('\n', saved.SkipWhile(line => line != "topology:").SkipLast(1))
        );
        Assert.Empty(run.Error);
        Assert.All(saved.SkipLast(1), line => Assert.Contains(line, run.Output, StringComparison.Ordinal));
        Assert.Contains("learn-state: completed after 8 rounds, accuracy 1.0000 on 24 rows", run.Output, StringComparison.Ordinal);
        Assert.Contains("If not, add --ignore COLUMN", run.Output, StringComparison.Ordinal);
        var predictor = Path.Combine(_files.Out, "predictor.onnx");
        Assert.EndsWith($"model predict {predictor} NEW.csv", run.Output.TrimEnd(), StringComparison.Ordinal);
        await _files.AssertJobRepeatsAsync();
    }

    [Theory]
    [InlineData("Presse Ä #1: {device}", "Zustand: ${x} # [a]", "null")]
    [InlineData("${data} 'a', b", "*état* {b} \\ 'c", "- a: ${b")]
    public async Task Names_stay_text_in_the_saved_job(string name, string label, string ignored)
    {
        var header = $"heat,{ignored},{label}";
        string[] paths = [_files.Press($"{name}/{name}ä.csv", header), _files.Press($"{name}/{name}ö.csv", header)];

        await _files.LearnAsync([.. paths, "--label", label, $"--ignore={ignored}"]);

        Assert.Equal(label, _files.Description.GetProperty("label").GetString());
        Assert.Equal(["heat"], _files.Features);
        Assert.Equal(2, _files.Devices.Count());
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task A_signal_is_learned_from_windows_and_the_warning_without_them_names_the_option()
    {
        // Both states have the values 1 and -1 equally often. Only their order differs.
        var file = _files.Table(
            "motor.csv",
            "x,state",
            row => row < 1600 ? $"{1 - (row % 2 * 2)},fast" : $"{1 - (row / 8 % 2 * 2)},slow",
            3200
        );

        var rows = await _files.LearnAsync(file, "--label", "state");
        var windows = await _files.LearnAsync(file, "--label", "state", "--window", "32");

        Assert.Contains("If the rows are samples of a signal, add --window 256.", rows.Output, StringComparison.Ordinal);
        Assert.Contains("window: { samples: 32 }", windows.Output, StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000 on 20 rows", windows.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Many_files_are_one_dataset_with_rows_of_each_held_out()
    {
        string[] paths = [.. Enumerable.Range(0, 300).Select(number => _files.Press($"Presse {number}.csv"))];

        var run = await _files.LearnAsync([.. paths, "--label", "state"]);

        Assert.Contains("The 300 files are one dataset", run.Output, StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000 on 3600 rows", run.Output, StringComparison.Ordinal);
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task Another_kind_of_model_gets_the_settings_that_it_needs()
    {
        var run = await Outcome.OfAsync(
            "run",
            _files.Press("a.csv"),
            "--label",
            "state",
            "--set",
            "model.kind=softmax",
            "--out",
            _files.Out,
            "--format",
            "json"
        );

        Assert.Equal(20, JsonElement.Parse(run.Output).GetProperty("rounds").GetArrayLength());
        Assert.Contains("rounds: { count: 20, earlyStop: 5 }", run.Error, StringComparison.Ordinal);
        Assert.Contains("standardize: pooled", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_run_replaces_its_own_job_and_keeps_an_edited_one()
    {
        var file = _files.Press("a.csv");
        var token = TestContext.Current.CancellationToken;
        await _files.LearnAsync(file, "--label", "state");
        await _files.LearnAsync(file, "--label", "state", "--ignore", "noise");
        var edited = (await File.ReadAllTextAsync(_files.Job, token)).Replace("20%", "30%", StringComparison.Ordinal);
        await File.WriteAllTextAsync(_files.Job, edited, token);

        var third = await _files.LearnAsync(file, "--label", "state");

        Assert.Contains("ignore: [noise]", edited, StringComparison.Ordinal);
        Assert.Equal(edited, await File.ReadAllTextAsync(_files.Job, token));
        Assert.Contains($"saved as {Path.Combine(_files.Out, "job-2.yaml")}", third.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_cannot_resume_leaves_the_saved_job_alone()
    {
        var first = _files.Press("a.csv");
        var token = TestContext.Current.CancellationToken;
        await _files.LearnAsync(first, "--label", "state");
        var saved = await File.ReadAllTextAsync(_files.Job, token);

        var other = await _files.RunAsync(first, _files.Press("b.csv"), "--label", "state", "--resume");

        other.IsRefusal(ExitCode.BadJob, "belongs to another job");
        Assert.Equal(saved, await File.ReadAllTextAsync(_files.Job, token));
    }

    [Fact]
    public async Task A_broker_starts_only_if_an_option_asks_for_it()
    {
        var file = _files.Press("a.csv");

        var alone = await _files.LearnAsync(file, "--label", "state");
        var watched = await _files.LearnAsync(file, "--label", "state", "--port", "0");

        Assert.DoesNotContain("mqtt://", alone.Output, StringComparison.Ordinal);
        Assert.Contains("broker mqtt://", watched.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_identifier_is_reported_until_it_is_ignored()
    {
        var file = _files.Press("a.csv", "heat,Order ID,state");

        var first = await _files.LearnAsync(file, "--label", "state");
        var second = await _files.LearnAsync(file, "--label", "state", "--ignore", "order id");

        Assert.Contains("If it measures nothing, add --ignore \"Order ID\"", first.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("identifier", second.Output, StringComparison.Ordinal);
        Assert.Equal(["heat"], _files.Features);
    }
}
