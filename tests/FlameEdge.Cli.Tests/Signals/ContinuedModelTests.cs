using System.Globalization;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Runs that start from the files of an earlier run. With a learning rate near zero, the answers must stay the same.</summary>
[Trait("group", "all")]
public sealed class ContinuedModelTests : IDisposable
{
    private static readonly string[] s_still = ["--set", "training.learningRate=1e-12", "--set", "rounds.count=1"];
    private static readonly string[] s_short = ["--set", "model.kind=softmax", "--set", "rounds.count=3"];
    private static readonly string[] s_states = ["ok", "worn", "broken", "leak"];
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("model.onnx", "state")]
    [InlineData("predictor.onnx", "state")]
    [InlineData("model.onnx", "code")]
    [InlineData("model.onnx", "wear")]
    [InlineData("predictor.onnx", "wear")]
    [InlineData("model.onnx", "state", "--window", "4")]
    [InlineData("predictor.onnx", "state", "--window", "4")]
    public async Task A_month_with_other_columns_first_and_without_a_class_keeps_the_answers(
        string file,
        string label,
        params string[] first
    )
    {
        var year = Table("year", [0, 1, 2], "amps", "heat", label);
        await _sites.RunAsync([year, "--label", label, .. s_short, .. first]);

        await AssertStaysAsync(year, file, Table("month", [0, 0, 2], "heat", "amps", label), "--label", label);
    }

    [Theory]
    [InlineData("model.onnx", false, "cnn")]
    [InlineData("predictor.onnx", false, "cnn")]
    [InlineData("model.onnx", true, "softmax")]
    [InlineData("predictor.onnx", true, "cnn")]
    public async Task Pictures_and_sound_keep_their_answers(string file, bool isSound, string kind)
    {
        string Site(string name, int count) => isSound ? _sites.Recordings(name, count, 1024) : _sites.Pictures(name, count);
        var year = Site("year", 20);
        await _sites.RunAsync([
            year,
            "--set",
            $"model.kind={kind}",
            "--set",
            "rounds.count=2",
            .. isSound ? ["--window", "128"] : Array.Empty<string>(),
        ]);

        await AssertStaysAsync(year, file, Site("month", 11));
    }

    [Theory]
    [InlineData("model.onnx", "standardize: pooled", "classes: [worn, ok]")]
    [InlineData("model.onnx", "require: [amps]", "standardize: pooled")]
    [InlineData("predictor.onnx", "standardize: pooled", "standardize: local")]
    public async Task A_job_file_keeps_the_answers_whatever_scale_it_names(string file, string first, string second)
    {
        var year = Table("year", [0, 1, 2], "amps", "heat", "state");
        await _sites.RunJobAsync(Job(year, first, "kind: softmax", 0.001));
        var before = await _sites.PredictAsync(year);

        await _sites.RunJobAsync(Job(Table("month", [0, 1], "heat", "amps", "state"), second, $"kind: onnx, path: {Keep(file)}", 1e-12));

        // A model without a scale has no answer for the row with a gap.
        AssertAlike(
            before.Output,
            (await _sites.PredictAsync(year)).Output,
            skipped: first.StartsWith("require", StringComparison.Ordinal) ? 2 : 0
        );
    }

    [Theory]
    [InlineData("model.onnx")]
    [InlineData("predictor.onnx")]
    public async Task Training_sees_the_same_rows_as_the_first_run_also_where_values_are_missing(string file)
    {
        var year = Table("year", [0, 1, 2], "gaps", "heat", "state");
        await _sites.RunJobAsync(Job(year, "standardize: pooled", "kind: softmax", 0.5));
        var loss = (double)_sites.LastRound["loss"]!;

        await _sites.RunJobAsync(Job(year, "standardize: pooled", $"kind: onnx, path: {Keep(file)}", 1e-12));

        Assert.Equal(loss, (double)_sites.LastRound["loss"]!, 1e-5);
    }

    [Theory]
    [InlineData("model.onnx", 3, "amps,heat", "'leak'")]
    [InlineData("predictor.onnx", 3, "amps,heat", "'leak'")]
    [InlineData("model.onnx", 2, "amps,gaps", "'gaps'")]
    [InlineData("model.onnx", 2, "amps", "'heat'")]
    public async Task A_doubt_names_what_differs_from_the_file(string file, int state, string columns, string named)
    {
        await _sites.RunAsync([Table("year", [0, 1, 2], "amps", "heat", "state"), "--label", "state", .. s_short]);

        var month = Table("month", [0, 1, 2, state], [.. columns.Split(','), "state"]);
        await _sites.RunAsync([month, "--label", "state", "--model", Keep(file), .. s_still]);

        Assert.Contains("the model file", _sites.Doubts[0], StringComparison.Ordinal);
        Assert.Contains(named, _sites.Doubts[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("model.onnx")]
    [InlineData("predictor.onnx")]
    public async Task A_further_column_is_left_out_and_the_answers_stay(string file)
    {
        var year = Table("year", [0, 1, 2], "amps", "heat", "state");
        await _sites.RunAsync([year, "--label", "state", .. s_short]);
        var before = await _sites.PredictAsync(year);

        var month = Table("month", [0, 1, 2], "wear", "amps", "heat", "state");
        var run = await _sites.RunAsync([month, "--label", "state", "--model", Keep(file), .. s_still]);

        Assert.Contains("no input for the column 'wear'", run.Output + run.Error, StringComparison.Ordinal);
        AssertAlike(before.Output, (await _sites.PredictAsync(year)).Output);
    }

    [Theory]
    [InlineData("model.onnx")]
    [InlineData("predictor.onnx")]
    public async Task A_job_without_a_scale_takes_the_local_one_of_its_model_file(string file)
    {
        var year = Table("year", [0, 1, 2], "amps", "heat", "state");
        await _sites.RunJobAsync(Job(year, "standardize: local", "kind: softmax", 0.5));
        var loss = (double)_sites.LastRound["loss"]!;
        var before = await _sites.PredictAsync(year);

        var run = await _sites.RunJobAsync(Job(year, "require: [state]", $"kind: onnx, path: {Keep(file)}", 1e-12));

        Assert.Contains("Each dataset gets standardize: local", run.Output + run.Error, StringComparison.Ordinal);
        Assert.Equal(loss, (double)_sites.LastRound["loss"]!, 1e-5);
        AssertAlike(before.Output, (await _sites.PredictAsync(year)).Output);
    }

    [Fact]
    public async Task A_predictor_that_would_apply_its_scale_twice_is_refused()
    {
        const string Keys = "standardize: local, scale: 0.01";
        var year = Table("year", [0, 1, 2], "amps", "heat", "state");
        await _sites.RunJobAsync(Job(year, Keys, "kind: softmax", 0.5));

        var job = _sites.WriteJob(Job(year, Keys, $"kind: onnx, path: {Keep("predictor.onnx")}", 0.5));
        var refused = await Outcome.OfAsync("run", job, "--simulate", "--out", _sites["no"]);

        Assert.Equal(ExitCode.BadData, refused.Code);
        Assert.Contains("a second time; name the model.onnx", refused.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0.03")]
    [InlineData("1000000007")]
    public async Task A_constant_column_changes_no_answer(string constant)
    {
        var year = Table("year", [0, 1, 2], "amps", "heat", "state");
        var lines = File.ReadAllLines(year);
        _sites.Write("year.csv", lines.Select((line, at) => $"{(at == 0 ? "plant" : constant)},{line}"));
        await _sites.RunJobAsync(Job(year, "standardize: pooled", "kind: softmax", 0.5));

        var with = await _sites.PredictAsync(year);
        var without = await _sites.PredictAsync(_sites.Write("gaps.csv", lines.Select((line, at) => $"{(at == 0 ? "plant" : "")},{line}")));

        AssertAlike(with.Output.Replace($"\n{constant},", "\n,", StringComparison.Ordinal), without.Output);
    }

    [Fact]
    public async Task A_predictor_that_cannot_be_trained_is_refused_and_its_network_goes_on()
    {
        var year = Table("year", [0, 1, 2], "amps", "shift", "state");
        await _sites.RunJobAsync(Job(year, "standardize: pooled, features: [amps, { category: shift }]", "kind: softmax", 0.5));

        var refused = await Outcome.OfAsync("run", year, "--label", "state", "--model", _sites.Model, "--simulate", "--out", _sites["no"]);

        Assert.NotEqual(ExitCode.Ok, refused.Code);
        Assert.Contains("name the model.onnx", refused.Error, StringComparison.Ordinal);
        await AssertStaysAsync(year, "model.onnx", year, "--label", "state");
    }

    [Theory]
    [InlineData("state", "'leak'")]
    [InlineData("code", "'3'")]
    public async Task A_resumed_run_names_the_new_class_that_it_leaves_out(string label, string named)
    {
        await _sites.RunAsync([Table("year", [0, 1, 2], "amps", label), "--label", label, .. s_short]);
        Table("year", [0, 1, 2, 3], "amps", label);

        await _sites.RunAsync(Path.Combine(_sites.Out, "job.yaml"), "--resume", "--set", "rounds.count=4");

        Assert.Contains($"the rows of the class {named} were left out", _sites.Doubts[0], StringComparison.Ordinal);
    }

    private static string Job(string path, string keys, string model, double rate) =>
        FormattableString.Invariant(
            $$"""
            datasets: [{ name: all, path: {{path}}, label: state, holdOut: 20%, {{keys}} }]
            model: { {{model}} }
            training: { learningRate: {{rate}} }
            rounds: { count: 2 }
            """
        );

    private static void AssertAlike(string before, string after, int skipped = 0)
    {
        string[] Cells(string text) => [.. text.Split('\n').Skip(skipped).SelectMany(static line => line.Split(','))];
        Assert.Equal(Cells(before), Cells(after), static (one, other) =>
            one == other
            || (
                double.TryParse(one, CultureInfo.InvariantCulture, out var first)
                && double.TryParse(other, CultureInfo.InvariantCulture, out var second)
                && Math.Abs(first - second) < 2e-4
            )
        );
    }

    // The second run starts from the files of a run that has itself started from a file.
    private async Task AssertStaysAsync(string scored, string file, params string[] arguments)
    {
        var before = await _sites.PredictAsync(scored);
        foreach (var name in new[] { file, "model.onnx" })
        {
            await _sites.RunAsync([.. arguments, "--model", Keep(name), .. s_still]);
            AssertAlike(before.Output, (await _sites.PredictAsync(scored)).Output);
        }
    }

    private string Keep(string file) => _sites.Write(file, File.ReadAllBytes(Path.Combine(_sites.Out, file)));

    // 80 rows of each state. The first row has no current.
    private string Table(string name, int[] states, params string[] columns)
    {
        var rows = Enumerable.Range(0, 80 * states.Length).Select(row => columns.Select(column => Cell(column, row, states[row / 80])));
        return _sites.Write($"{name}.csv", rows.Prepend(columns).Select(static cells => string.Join(',', cells)));
    }

    private static string Cell(string column, int row, int state) =>
        column switch
        {
            "amps" when row == 0 => "",
            "gaps" when row % 3 == 0 => "",
            "amps" or "gaps" => $"{5 + (4 * state)}.{row * 7 % 10}",
            "heat" => $"{40 + (row * 5 % 11)}.5",
            "shift" => row % 2 == 0 ? "day" : "night",
            "wear" => $"{20 + (9 * state)}.{row * 13 % 97}",
            "code" => $"{state}",
            _ => s_states[state],
        };
}
