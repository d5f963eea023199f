using FlameEdge.Cli.Tests;
using FlameEdge.Cli.Tests.Run;
using FlameEdge.LiteDb;
using FlameEdge.Rounds;
using FlameEdge.State;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Scenarios.Planning;

/// <summary>Each run stores its job, and resumes from it.</summary>
[Trait("group", "all")]
public sealed class StoredJobTests : IDisposable
{
    private const string Job = """
        job: presses
        parameters: { logs: data, rate: 0.5 }
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: all, devices: [a, b], path: "${logs}/{device}.csv", label: state, holdOut: 20%, standardize: pooled }]
        model: { kind: softmax }
        training: { learningRate: "${rate}" }
        rounds: { count: 2 }
        """;

    private readonly OwnFiles _files = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private JobResult Result => JobResult.Read(Path.Combine(_files.Out, "result.json"));

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task The_saved_job_of_a_job_file_has_its_settings_and_runs_from_its_new_folder()
    {
        await RunAsync(JobFile(), "--set", "optimizer=fedadam", "--set", "rate=2.5e-1", "--set", "seed=7");

        await _files.AssertJobRepeatsAsync();
        Assert.Contains("learningRate: \"2.5e-1\"", await File.ReadAllTextAsync(_files.Job, Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_file_resumes_with_the_settings_that_are_not_repeated()
    {
        await RunAsync(JobFile(), "--set", "optimizer=fedadam", "--set", "rounds.count=4");
        var whole = Result.Model;
        await RunAsync(JobFile(), "--set", "optimizer=fedadam");

        var resumed = await RunAsync(JobFile(), "--resume", "--set", "rounds.count=4");

        Assert.Equal(whole, Result.Model);
        Assert.Contains("optimizer=fedadam", resumed.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edited_job_file_decides_for_itself()
    {
        await RunAsync(JobFile(), "--set", "rounds.count=1");

        await RunAsync(_files.Write("job.yaml", Job.Replace("count: 2", "count: 3", StringComparison.Ordinal)), "--resume");

        Assert.Equal(3, Result.Rounds.Count);
    }

    [Fact]
    public async Task A_program_resumes_a_job_file_with_the_settings_of_the_tool()
    {
        await RunAsync(JobFile(), "--set", "optimizer=fedadam");
        var options = new FlameEdgeJobOptions
        {
            Folder = _files.Out,
            Resume = true,
            Overrides = { ["rounds.count"] = "3" },
        };

        using var result = await FlameEdgeJob.RunAsync(JobFile(), options, cancellationToken: Token);

        Assert.Equal(3, result.Record.Rounds.Count);
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task A_run_never_replaces_the_job_that_it_reads_and_leaves_no_job_of_a_former_run()
    {
        await RunAsync(JobFile());
        var saved = await File.ReadAllTextAsync(_files.Job, Token);

        await RunAsync(_files.Job, "--set", "seed=9");
        var second = await File.ReadAllTextAsync(Path.Combine(_files.Out, "job-2.yaml"), Token);
        await RunAsync(_files.Job);

        Assert.Contains("seed: 9", second, StringComparison.Ordinal);
        Assert.Equal(saved, await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(_files.Out, "job*")), Token));
    }

    [Fact]
    public async Task A_failed_replay_leaves_the_job_that_gives_the_recorded_models()
    {
        await RunAsync(JobFile(), "--set", "optimizer=fedadam");
        var recorded = Result.Model;
        string[] replay = ["--replay", Path.Combine(_files.Out, "result.json")];

        var forgetful = await Outcome.OfAsync(["run", JobFile(), "--out", _files.Out, "--simulate", .. replay]);
        await RunAsync([_files.Job, .. replay]);

        Assert.NotEqual(ExitCode.Ok, forgetful.Code);
        Assert.Equal(recorded, Result.Model);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_planned_run_resumes_in_a_moved_folder_with_its_split_and_its_doubts(bool isOfRelease)
    {
        await _files.LearnAsync([.. Runs("data"), "--label", "state", "--set", "rounds.count=3"]);
        Directory.Move(_files["data"], _files["moved"]);
        await (isOfRelease ? ForgetJobAsync() : Task.CompletedTask);

        await _files.LearnAsync(_files["moved"], "--label", "state", "--resume", "--set", "rounds.count=5");

        Assert.Equal((5, 120), (Result.Rounds.Count, Result.Rounds[^1].EvaluationRows));
        Assert.Contains("rests on only 2 files", Result.Reason, StringComparison.Ordinal);
        Assert.Contains(_files["moved"], await File.ReadAllTextAsync(_files.Job, Token), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_edit_of_the_saved_job_does_not_change_the_run(bool isOfRelease)
    {
        await _files.LearnAsync([.. Runs("data"), "--label", "state"]);
        var model = Result.Model;
        await (isOfRelease ? ForgetJobAsync() : Task.CompletedTask);
        await File.AppendAllTextAsync(_files.Job, "seed: 5\n", Token);

        await _files.LearnAsync(_files["data"], "--label", "state", "--resume");

        Assert.Equal(model, Result.Model);
    }

    [Fact]
    public async Task The_doubts_outlast_a_resume_with_the_saved_job()
    {
        await _files.LearnAsync([.. Runs("data"), "--label", "state"]);

        await RunAsync(_files.Job, "--resume");
        var byFile = Result.Reason;
        await _files.LearnAsync(_files["data"], "--label", "state", "--resume");

        Assert.All([byFile, Result.Reason], static reason => Assert.Contains("rests on only 2 files", reason, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("another label", "--label", "heat")]
    [InlineData("other columns", "--label", "state", "--ignore", "noise")]
    [InlineData("another window", "--label", "state", "--window", "8")]
    [InlineData("predict: class", "--label", "state", "--predict", "number")]
    [InlineData("another job", "--label", "state", "--set", "seed=2")]
    public async Task Other_options_are_refused_with_the_difference(string named, params string[] options)
    {
        await _files.LearnAsync([.. Runs("data"), "--label", "state"]);

        var run = await _files.RunAsync([_files["data"], "--resume", .. options]);

        run.IsRefusal(ExitCode.BadJob, named, "--out");
    }

    [Fact]
    public async Task Files_that_the_planner_leaves_out_do_not_prevent_a_resume()
    {
        _files.Write("data/empty.csv", "heat,noise,state\n");
        await _files.LearnAsync([.. Runs("data"), _files["data/empty.csv"], "--label", "state"]);
        var model = Result.Model;
        _files.Write("data/notes.csv", "day,note\n1,new belt\n");

        await _files.LearnAsync(_files["data"], "--label", "state", "--resume");

        Assert.Equal(model, Result.Model);
    }

    [Fact]
    public async Task A_program_resumes_with_its_held_out_files_although_one_has_gained_a_class()
    {
        var options = new FlameEdgeJobOptions { Folder = _files.Out, Simulate = true };
        (await FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(Runs("data"), "state", rounds: 2), options, cancellationToken: Token)).Dispose();
        await _files.AssertJobRepeatsAsync();
        var paths = Runs("moved");
        await File.AppendAllTextAsync(paths[0], "41.5,3,hot\n", Token);
        options.Resume = true;

        using var result = await FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(paths, "state", rounds: 3), options, cancellationToken: Token);

        Assert.Equal((3, 120), (result.Record.Rounds.Count, result.Record.Rounds[^1].EvaluationRows));
        Assert.Contains(result.Doubts, static doubt => doubt.Contains("rests on only 2 files", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("job.json")]
    [InlineData("job.yml")]
    public async Task The_saved_job_does_not_hide_the_users_job_in_the_same_folder(string name)
    {
        var json = await Outcome.OfAsync("job", "json", JobFile(), "--set", $"logs={_files["data"]}");
        _files.Write($"out/{name}", json.Output);
        await RunAsync(_files.Out, "--set", "rounds.count=1");

        await RunAsync(_files.Out);

        Assert.Equal(2, Result.Rounds.Count);
    }

    [Fact]
    public async Task A_failed_replay_of_data_files_leaves_the_saved_job_too()
    {
        string[] command = [_files.Press("a.csv"), "--label", "state", "--set", "model.kind=mlp", "--set", "rounds.count=2"];
        await RunAsync(command);
        string[] replay = ["--replay", Path.Combine(_files.Out, "result.json")];

        var other = await Outcome.OfAsync(["run", .. command, "--set", "seed=5", "--out", _files.Out, .. replay]);
        await RunAsync([_files.Job, .. replay]);

        Assert.Contains(_files.Job, other.LastLine, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Trees_of_a_program_with_held_out_files_resume_with_other_rounds()
    {
        var job = FlameEdgeJob.FromCsv(Runs("data"), "state");
        var options = new FlameEdgeJobOptions { Folder = _files.Out, Simulate = true };
        (await FlameEdgeJob.RunAsync(job, options, cancellationToken: Token)).Dispose();
        var model = Result.Model;
        options.Resume = true;

        using var result = await FlameEdgeJob.RunAsync(
            job with
            {
                Rounds = job.Rounds with { Count = 200 },
            },
            options,
            cancellationToken: Token
        );

        Assert.Equal(model, result.Record.Model);
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(21, true)]
    public async Task A_new_file_is_named_and_only_merged_files_resume_without_it(int files, bool resumes)
    {
        await _files.LearnAsync([.. Enumerable.Range(0, files).Select(at => _files.Press($"data/{at}.csv")), "--label", "state"]);
        var added = _files.Press("data/new.csv");

        var run = await _files.RunAsync(_files["data"], "--label", "state", "--resume");

        Assert.Equal(resumes, run.Code == ExitCode.Ok);
        Assert.Contains(added, run.Error, StringComparison.Ordinal);
    }

    // Release 0.6.0 left the same state, without this document.
    private async Task ForgetJobAsync()
    {
        await using var state = LiteDbStateStore.Open(Path.Combine(_files.Out, "state"), NullLogger.Instance);
        Assert.NotNull(await state.ReadAsync("run", "job", Token));
        await state.CommitAsync([new StateChange("run", "job", null, IsManifest: true)], Token);
    }

    private string JobFile()
    {
        _files.Table("data/a.csv", "heat,state", static row => $"{(row % 2 * 4) + (row % 7)}.5,{(row % 2 == 0 ? "ok" : "hot")}");
        _files.Table("data/b.csv", "heat,state", static row => $"{(row % 2 * 4) + (row % 5)}.5,{(row % 2 == 0 ? "ok" : "hot")}");
        return _files.Write("job.yaml", Job);
    }

    private string[] Runs(string folder) =>
        [
            .. Enumerable
                .Range(0, 4)
                .Select(at =>
                    _files.Table($"{folder}/run-{at}.csv", "heat,noise,state", row =>
                        $"{(at % 2 * 40) + (row % 7)}.5,{(row + at) % 11}.5,{(at % 2 == 0 ? "ok" : "hot")}"
                    )
                ),
        ];

    private async Task<Outcome> RunAsync(params string[] words)
    {
        var run = await Outcome.OfAsync(["run", .. words, "--out", _files.Out, "--simulate"]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return run;
    }
}
