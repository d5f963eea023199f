using System.Text.Json;
using FlameEdge.Cli.Tests.CExport;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Run;

/// <summary><c>run --ahead</c> learns the change, chooses its inputs, and reports a forecast that loses.</summary>
[Trait("group", "all")]
public sealed class ChangeForecastTests : IDisposable
{
    private const int Week = 7 * 24;

    private static readonly DateTime s_monday = new(2025, 1, 6);
    private static readonly string[] s_day = ["--label", "kw", "--ahead", "24h"];
    private static readonly string[] s_manyTrees = ["--set", "model.trees=25", "--set", "model.depth=3"];

    private readonly OwnFiles _files = new();

    private string Learned => Path.Combine(_files.Out, "predictor.onnx");

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_forecast_follows_a_level_that_it_has_never_seen()
    {
        await _files.LearnAsync([Meter("old.csv", Rising), .. s_day, .. s_manyTrees]);
        var score = (await PredictAsync(Meter("new.csv", hour => 1000 + Rising(hour)))).Json.GetProperty("numbers")[0];

        Assert.Equal(12, score.GetProperty("last").GetProperty("mae").GetDouble(), 1e-6);
        Assert.InRange(score.GetProperty("mae").GetDouble(), 0, 1);
    }

    // The held-back rows are the last 20 % of those that have a label.
    [Fact]
    public async Task The_predictor_answers_as_the_run_has_scored_and_a_single_row_needs_no_history()
    {
        var meter = Meter("old.csv", hour => Rising(hour) + (20 * Noise(hour)), hours: 1024);
        await _files.LearnAsync([meter, .. s_day, .. s_manyTrees, "--set", "datasets.files.history=week"]);
        var scored = OwnFiles.Result(_files.Out).GetProperty("rounds").EnumerateArray().Last().GetProperty("numbers")[0];
        var (json, error) = await PredictAsync(meter);
        var rows = json.GetProperty("rows");
        using var model = FlameEdgeModel.Open(Learned);
        var content = await File.ReadAllBytesAsync(Learned, TestContext.Current.CancellationToken);

        Assert.Equal(
            scored.GetProperty("mae").GetDouble(),
            Enumerable.Range(800, 200).Average(at => Math.Abs(Of(at, "kw in 24h") - Of(at + 24, "kw"))),
            0.01
        );
        Assert.Equal(Of(5, "kw in 24h"), Single(5), 0.01);
        Assert.Equal(Of(900, "kw in 24h"), Single(900, ("kw 24h before", 24), ("kw 6d before", 144), ("kw 7d before", 168)), 0.01);
        Assert.Contains("168 of 1024 rows lack values", error, StringComparison.Ordinal);
        Assert.Contains(
            "'history'",
            Assert.Throws<ModelMismatchException>(() => LiveClassifier.OpenerWith([])(content, "m", ["kw"], [])).Message,
            StringComparison.Ordinal
        );
        await _files.AssertJobRepeatsAsync();

        double Of(int row, string column) => rows[row].GetProperty(column).GetDouble();

        double Single(int hour, params (string Name, int Age)[] older)
        {
            var row = older.ToDictionary(one => one.Name, object? (one) => Of(hour - one.Age, "kw"), StringComparer.Ordinal);
            row["time"] = s_monday.AddHours(hour);
            row["kw"] = Of(hour, "kw");
            return model.Predict(row).Values["kw"];
        }
    }

    [Fact]
    public async Task A_column_that_tells_tomorrows_load_is_kept_and_the_run_says_that_the_scored_rows_chose_it()
    {
        var file = _files.Table(
            "old.csv",
            "time,kw,plan",
            hour => FormattableString.Invariant($"{s_monday.AddHours(hour):s},{Noise(hour)},{Noise(hour + 24)}"),
            3 * Week
        );
        var run = await _files.LearnAsync([file, .. s_day, .. s_manyTrees]);
        Assert.Contains("plan", _files.Features);
        Assert.Contains("choose its inputs, so new rows may score a little worse", run.Output, StringComparison.Ordinal);

        var given = await _files.LearnAsync([file, .. s_day, "--set", "datasets.files.features=[plan]"]);
        Assert.DoesNotContain("choose its inputs", given.Output, StringComparison.Ordinal);
    }

    // The column gives the change away in the learned rows, and is the opposite in the held-back ones.
    [Fact]
    public async Task A_column_that_misleads_is_left_out_and_the_printed_option_adds_it()
    {
        var file = _files.Table(
            "old.csv",
            "time,kw,odd",
            hour =>
                FormattableString.Invariant(
                    $"{s_monday.AddHours(hour):s},{Noise(hour)},{(hour < 380 ? Noise(hour + 24) : 1 - Noise(hour + 24))}"
                ),
            3 * Week
        );
        var run = await _files.LearnAsync([file, .. s_day, .. s_manyTrees]);
        Assert.DoesNotContain("odd", _files.Features);
        Assert.Contains("datasets.files.features=[]", run.Output, StringComparison.Ordinal);

        await _files.LearnAsync([file, .. s_day, "--set", "datasets.files.features=[]"]);
        Assert.Contains("odd", _files.Features);
    }

    // The plant has another weekly plan every three weeks.
    [Fact]
    public async Task A_history_is_chosen_where_last_week_tells_more_than_the_calendar()
    {
        var meter = Meter("old.csv", hour => Noise((hour % Week) + (hour / (3 * Week) * Week)), 12 * Week);
        await _files.LearnAsync([meter, .. s_day, "--set", "model.trees=60", "--set", "model.depth=5"]);

        Assert.Contains(
            "history: week",
            await File.ReadAllTextAsync(_files.Job, TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    // Each hour of the week has its own load, which a few trees cannot learn from the calendar.
    [Fact]
    public async Task A_history_with_a_clear_gain_is_chosen_and_the_printed_option_leaves_it_out()
    {
        var meter = Meter("old.csv", hour => (8 * Noise(hour % Week)) + Noise(hour + Week), 10 * Week);
        var run = await _files.LearnAsync([meter, .. s_day, .. s_manyTrees]);
        Assert.Matches("It gets the values of yesterday.*datasets.files.history=none", run.Output);

        await _files.LearnAsync([meter, .. s_day, "--set", "datasets.files.history=none"]);
        Assert.Equal(["kw", "calendar hour", "calendar weekday"], _files.Features);
    }

    [Fact]
    public async Task A_history_that_gains_little_and_harms_the_rows_without_one_is_left_out()
    {
        static double Scatter(long hour) => 0.62 * (((hour * hour * 7919) + (hour * 31)) % 1009) / 1009;
        var meter = Meter("old.csv", hour => Math.Sin(hour / 45.0) + Math.Sin(hour / 71.0) + Scatter(hour), 12 * Week);
        var run = await _files.LearnAsync([meter, .. s_day, .. s_manyTrees]);

        Assert.Equal(["kw", "calendar hour", "calendar weekday"], _files.Features);
        Assert.Matches("for rows that lack them.*datasets.files.history=week", run.Output);
    }

    [Fact]
    public async Task A_forecast_that_loses_to_last_week_says_so_in_the_run_and_in_a_prediction()
    {
        var meter = Meter("old.csv", hour => Noise(hour % Week));
        var run = await _files.LearnAsync([meter, .. s_day]);
        var (json, error) = await PredictAsync(meter);
        var week = json.GetProperty("numbers")[0].GetProperty("lastWeek");

        Assert.All([run.Output, error, json.GetProperty("doubts")[0].GetString()], text =>
            Assert.Matches("no better than .*last week's value \\(0", text)
        );
        Assert.Equal((2 * Week, 0), (week.GetProperty("rows").GetInt32(), week.GetProperty("mae").GetDouble()));
    }

    [Fact]
    public async Task A_monitor_adds_the_present_value()
    {
        string[] change = ["--set", "datasets.files.calendar=none", "--set", "datasets.files.learn=change"];
        var meter = Meter("old.csv", Rising);
        await _files.LearnAsync([meter, .. s_day, .. s_manyTrees, .. change]);
        using var monitor = new LiveNumbers(Predictor.Open(Learned), "m", ["kw"]);

        Assert.Equal(
            5012,
            monitor.Predict([
                [5000],
            ])[0],
            1.0
        );
    }

    [Theory]
    [InlineData("predictor.onnx", "history=none")]
    [InlineData("predictor.onnx", "history=week")]
    [InlineData("model.onnx", "history=week")]
    public async Task A_run_and_a_job_without_the_new_keys_score_a_forecast_as_its_own_run_did(string file, string history)
    {
        var meter = Meter("old.csv", hour => Rising(hour) + (20 * Noise(hour)));
        await _files.LearnAsync([meter, .. s_day, .. s_manyTrees, "--set", $"datasets.files.{history}"]);

        await RunAsync("scored", meter, "--label", "kw", "--model", Path.Combine(_files.Out, file), "--set", "rounds.count=0");
        await RunAsync("again", WithoutNewKeys("scored"));

        Assert.All(["scored", "again"], folder => Assert.Equal(ErrorIn(_files.Out), ErrorIn(_files[folder]), 1e-3));
        using var model = FlameEdgeModel.Open(Path.Combine(_files["again"], "predictor.onnx"));
        Assert.InRange(model.Predict(Row(5000)).Values["kw"], 4950, 5050);
    }

    [Fact]
    public async Task The_saved_job_without_its_calendar_gives_a_header_that_adds_the_present_value()
    {
        await _files.LearnAsync([Meter("old.csv", Rising), .. s_day, .. s_manyTrees]);
        await RunAsync("plain", _files.Job, "--set", "datasets.files.calendar=none");
        using var bench = new HeaderBench(Path.Combine(_files["plain"], "predictor.onnx"));
        float[] loads = [20, 5000, float.NaN];
        await bench.ExportAsync();
        await bench.CompileAsync();

        float[] found = [.. (await bench.RunAsync(loads)).SelectMany(static row => row.Scores)];

        Assert.Equal(5012, found[1], 1.0);
        Assert.Equal(bench.Model.PredictNumbers(new(3, loads, [])), found, static (one, other) => Math.Abs(one - other) < 0.001);
    }

    [Fact]
    public async Task A_header_refuses_a_history()
    {
        string[] keys = ["--set", "datasets.files.calendar=none", "--set", "datasets.files.history=week"];
        await _files.LearnAsync([Meter("old.csv", Rising), .. s_day, .. keys]);

        var export = await Outcome.OfAsync("model", "export", Learned, "--output", _files["model.h"]);

        Assert.Contains("Remove 'history'", export.LastLine, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_that_learns_the_change_scores_a_model_of_the_value_as_that()
    {
        var meter = Meter("old.csv", Rising);
        await _files.LearnAsync([meter, .. s_day, "--set", "datasets.files.learn=value"]);
        string[] change = ["--set", "rounds.count=0", "--set", "datasets.files.learn=change"];

        await RunAsync("scored", [meter, .. s_day, "--model", Path.Combine(_files.Out, "model.onnx"), .. change]);

        Assert.Equal(ErrorIn(_files.Out), ErrorIn(_files["scored"]), 1e-3);
    }

    // With so small a step, the network still answers as it did.
    [Theory]
    [InlineData("predictor.onnx")]
    [InlineData("model.onnx")]
    public async Task A_network_of_the_change_learns_further_also_in_a_job_without_the_new_keys(string file)
    {
        var meter = Meter("old.csv", Rising);
        string[] still = ["--set", "training.learningRate=1e-9", "--set", "rounds.count=1"];
        await RunAsync("first", [meter, .. s_day, "--set", "model.kind=linear", "--set", "rounds.count=2"]);

        await RunAsync("tuned", [meter, .. s_day, "--model", Path.Combine(_files["first"], file), .. still]);
        await RunAsync("again", WithoutNewKeys("tuned"));

        Assert.All([_files["tuned"], _files["again"]], folder => Assert.Equal(AnswerIn(_files["first"]), AnswerIn(folder), 0.1));

        static double AnswerIn(string folder)
        {
            using var model = FlameEdgeModel.Open(Path.Combine(folder, "predictor.onnx"));
            return model.Predict(Row(200)).Values["kw"];
        }
    }

    [Theory]
    [InlineData("history=week learn=value", "history needs 'learn: change'")]
    [InlineData("history=week lags=1h", "or 'lags'")]
    [InlineData("learn=change lags=none", "the present value")]
    [InlineData("learn=trend", "change")]
    public async Task Keys_that_contradict_each_other_are_refused(string keys, string named)
    {
        var run = await _files.RunAsync([
            Meter("old.csv", Rising),
            .. s_day,
            .. keys.Split(' ').SelectMany(key => new[] { "--set", $"datasets.files.{key}" }),
        ]);

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains(named, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_has_learned_the_value_resumes_so()
    {
        string[] args = [Meter("old.csv", Rising), .. s_day];
        await _files.LearnAsync([.. args, "--set", "datasets.files.learn=value"]);
        var model = OwnFiles.ModelIn(_files.Out);
        await _files.LearnAsync([.. args, "--resume"]);

        Assert.Equal(model, OwnFiles.ModelIn(_files.Out));
    }

    // The first file's column gives tomorrow's load away, or is its opposite in the held-back rows. The second file is the other case.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_run_resumes_with_its_inputs_although_new_rows_favour_others(bool helps)
    {
        await _files.LearnAsync([Planned(helps), .. s_day, .. s_manyTrees]);
        var model = OwnFiles.ModelIn(_files.Out);

        await _files.LearnAsync([Planned(!helps), .. s_day, .. s_manyTrees, "--resume"]);

        Assert.Equal(helps, _files.Features.Contains("plan"));
        Assert.Equal(model, OwnFiles.ModelIn(_files.Out));

        string Planned(bool isRight) =>
            _files.Table(
                "old.csv",
                "time,kw,plan",
                hour =>
                    FormattableString.Invariant(
                        $"{s_monday.AddHours(hour):s},{Noise(hour)},{(isRight || hour < 380 ? Noise(hour + 24) : 1 - Noise(hour + 24))}"
                    ),
                3 * Week
            );
    }

    [Fact]
    public void A_job_that_learns_the_change_is_another_job_for_a_resume()
    {
        var made = new JobOutline([Meter("old.csv", Rising)], "kw", new() { Kind = "trees" })
        {
            PredictsNumbers = true,
            Ahead = TimeSpan.FromDays(1),
        };
        JobSpec[] jobs =
        [
            OwnFiles.Read(made),
            OwnFiles.Read(made with { LearnsChange = true }),
            OwnFiles.Read(made with { LearnsChange = true, HasHistory = true }),
        ];

        Assert.Distinct(jobs.Select(job => JobFingerprint.Of(Expansion.Expand(job))));
    }

    private static double Rising(int hour) => (hour / 2.0) + (hour % 24 < 12 ? 0.25 : 40.25);

    private static double Noise(int hour) => Math.Round(new PortableRandom(1, (ulong)hour).NextDouble(), 3);

    // A model ignores a column that it has not learned from.
    private static Dictionary<string, object?> Row(double load) =>
        new(StringComparer.Ordinal)
        {
            ["time"] = s_monday,
            ["kw"] = load,
            ["outside"] = 3,
        };

    private static double ErrorIn(string folder) =>
        OwnFiles.Result(folder).GetProperty("rounds").EnumerateArray().Last().GetProperty("numbers")[0].GetProperty("mae").GetDouble();

    private async Task RunAsync(string folder, params string[] args)
    {
        var run = await Outcome.OfAsync(["run", .. args, "--out", _files[folder]]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
    }

    // The saved job as it would be written for 0.4.0.
    private string WithoutNewKeys(string folder)
    {
        var job = Path.Combine(_files[folder], "former.yaml");
        var lines = File.ReadLines(Path.Combine(_files[folder], "job.yaml"));
        File.WriteAllLines(job, lines.Where(static line => line.Trim() is not ("learn: change" or "history: week")));
        return job;
    }

    private string Meter(string name, Func<int, double> load, int hours = 3 * Week) =>
        _files.Table(name, "time,kw", hour => FormattableString.Invariant($"{s_monday.AddHours(hour):s},{load(hour):0.000}"), hours);

    private async Task<(JsonElement Json, string Error)> PredictAsync(string file)
    {
        var predicted = await Outcome.OfAsync("model", "predict", Learned, file, "--format", "json");
        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
        return (JsonElement.Parse(predicted.Output), predicted.Error);
    }
}
