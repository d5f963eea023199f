using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>What <c>run --label</c> takes from the content of its files: categories, one spelling of a class, and single steps.</summary>
[Trait("group", "all")]
public sealed class TableChoiceTests : IDisposable
{
    private static readonly string[] s_materials = ["steel", "brass", "alu"];
    private static readonly string[] s_states = ["ok", "worn", "broken"];

    private readonly OwnFiles _files = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Predictor => Path.Combine(_files.Out, "predictor.onnx");

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_column_of_texts_is_learned_and_the_saved_job_holds_it()
    {
        var run = await LearnAsync(Parts("a.csv"), "--label", "state");

        Assert.Equal(["force", "material"], _files.Features);
        Assert.Contains("also learns from 'material'", run.Output, StringComparison.Ordinal);
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task The_predictor_takes_known_unknown_and_empty_texts()
    {
        await LearnAsync(Parts("a.csv"), "--label", "state");
        var file = _files.Write("new.csv", "force,material\n50.5,steel\n50.5,alu\n20.5,gold\n20.5,\n");
        var predicted = await Outcome.OfAsync("model", "predict", Predictor, file);
        using var model = FlameEdgeModel.Open(Predictor);

        string[] expected = ["ok", "scrap", "ok", "ok"];
        Assert.Equal(expected, predicted.Output.Trim().Split('\n').Skip(1).Select(static line => line.Split(',')[2]));
        Assert.Equal(expected, new[] { Of(50.5, "steel"), Of(50.5, "alu"), Of(20.5, "gold"), Of(20.5, null) });

        string? Of(double force, string? material) => model.Predict(new { force, material }).Class;
    }

    [Theory]
    [InlineData("--set", "datasets.files.categories=none")]
    [InlineData("--ignore", "material")]
    [InlineData("--set", "datasets.files.features=[force]")]
    public async Task An_option_leaves_the_texts_out(string option, string value)
    {
        var run = await _files.LearnAsync(Parts("a.csv"), "--label", "state", option, value);

        Assert.Equal(["force"], _files.Features);
        Assert.DoesNotContain("also learns", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sites_with_other_texts_or_none_share_all_categories()
    {
        await _files.LearnAsync(Parts("a.csv", "steel", "brass"), Parts("b.csv", "alu", "brass"), Parts("c.csv", ""), "--label", "state");

        var values = _files.Description.GetProperty("features")[1].GetProperty("values");
        Assert.Equal(["alu", "brass", "steel"], values.EnumerateArray().Select(static one => one.GetString()));
    }

    [Fact]
    public async Task Identifiers_names_times_remarks_and_the_label_in_other_words_are_no_categories()
    {
        (string Name, Func<int, string> Cell)[] columns =
        [
            ("part", static row => $"P-{row}"),
            ("tool_id", static row => $"T{row % 5}"),
            ("machine", static row => s_materials[row % 3]),
            ("operator", static row => row % 5 < 2 ? "Ann" : "Ben"),
            ("CustomerName", static row => row % 5 < 2 ? "Ann" : "Ben"),
            ("clock", static row => $"{row % 5:00}:30"),
            ("period", static row => $"W{row / 80}"),
            ("moon", static row => CultureInfo.InvariantCulture.DateTimeFormat.MonthNames[row / 20]),
            ("story", static row => $"{s_materials[row % 3]} {new string('x', 70)}"),
            ("found", static row => row % 7 == 0 ? s_materials[row % 3] : ""),
            ("verdict", static row => row % 2 == 0 ? "pass" : "reject"),
            ("plant", static _ => "north"),
            ("force", static row => $"{row % 7}.5"),
            ("grade", static row => $"A1{row % 3}"),
            ("sorted", static row => s_materials[row / 80]),
            ("state", static row => s_states[row % 2]),
        ];
        var header = string.Join(',', columns.Select(static one => one.Name));
        var file = _files.Table("a.csv", header, row => string.Join(',', columns.Select(one => one.Cell(row))), 240);

        await _files.LearnAsync(file, "--label", "state");

        Assert.Equal(["force", "grade", "sorted"], _files.Features);
    }

    [Theory]
    [InlineData(40, 400, "force,product")]
    [InlineData(40, 399, "force")]
    [InlineData(101, 1200, "force")]
    public async Task Many_texts_are_a_category_if_each_has_enough_rows(int texts, int rows, string features)
    {
        var file = _files.Table(
            "a.csv",
            "force,product,wear",
            row => $"{row % 7}.5,P{row % texts},{(row % 7) + (row % texts % 3)}.5",
            rows
        );

        await _files.LearnAsync(file, "--label", "wear");

        Assert.Equal(features.Split(','), _files.Features);
    }

    [Fact]
    public async Task A_text_that_names_its_file_is_no_category()
    {
        await _files.LearnAsync(Parts("a.csv", "steel"), Parts("b.csv", "alu"), "--label", "state");

        Assert.Equal(["force"], _files.Features);
    }

    [Theory]
    [InlineData("steel", "steel,alu", "force")]
    [InlineData("steel,alu", "steel", "force,material")]
    public async Task A_run_resumes_with_the_columns_that_it_began_with(string first, string later, string features)
    {
        await _files.LearnAsync(Parts("a.csv", first.Split(',')), "--label", "state");

        await _files.LearnAsync(Parts("a.csv", later.Split(',')), "--label", "state", "--resume");

        Assert.Equal(features.Split(','), _files.Features);
        Assert.Equal(
            features != "force",
            (await File.ReadAllTextAsync(_files.Job, Token)).Contains("categories:", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_learned_network_goes_on_with_its_categories()
    {
        await LearnAsync(Parts("a.csv"), "--label", "state", "--set", "model.kind=mlp");
        File.Copy(Path.Combine(_files.Out, "model.onnx"), _files["first.onnx"]);

        var run = await LearnAsync(Parts("b.csv", "alu"), "--label", "state", "--model", _files["first.onnx"]);

        Assert.Contains("also learns from 'material'", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("no feature of the datasets", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ok,worn")]
    [InlineData("ok,OK,worn,Worn", "--set", "datasets.files.classes=[ok, OK, worn, Worn]")]
    public async Task Two_spellings_in_one_file_are_one_class_unless_the_job_names_both(string classes, params string[] options)
    {
        string[] spellings = ["ok", "worn", "ok", "worn", "OK", "Worn"];
        var file = _files.Table("a.csv", "heat,state", row => $"{(row % 2 * 40) + (row % 7)}.5,{spellings[row % 6]}", 120);

        await _files.LearnAsync([file, "--label", "state", .. options]);

        Assert.Equal(classes.Split(','), _files.Classes);
        Assert.Equal(options is [], Accuracy() == 1);
    }

    [Fact]
    public async Task A_network_learns_from_sites_that_each_have_one_class()
    {
        var run = await LearnAsync([.. Sites(), "--label", "state", "--set", "model.kind=mlp"]);

        Assert.Contains("one step a round", run.Output, StringComparison.Ordinal);
        Assert.InRange(Accuracy(), 0.95, 1);
        await _files.AssertJobRepeatsAsync();
    }

    [Theory]
    [InlineData(true, "optimizer.kind=fedavg")]
    [InlineData(true, "rounds.count=2")]
    [InlineData(true, "training.epochs=1")]
    [InlineData(false, "seed=1")]
    public async Task Alike_sites_and_settings_of_the_training_keep_whole_epochs(bool lacksClasses, string setting)
    {
        string[] sites = lacksClasses ? Sites() : [_files.Press("a.csv"), _files.Press("b.csv")];

        await LearnAsync([.. sites, "--label", "state", "--set", "model.kind=mlp", "--set", setting]);

        Assert.Contains("epochs:", await File.ReadAllTextAsync(_files.Job, Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_resumes_with_whole_epochs_after_a_site_has_lost_a_class()
    {
        string[] args = [_files.Press("a.csv"), _files.Press("b.csv"), "--label", "state", "--set", "model.kind=mlp"];
        await LearnAsync(args);
        _files.Table("b.csv", "heat,noise,state", static row => $"{row % 7}.5,{row % 11},ok");

        await LearnAsync([.. args, "--resume"]);

        Assert.Contains("epochs:", await File.ReadAllTextAsync(_files.Job, Token), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("mlp")]
    public async Task The_command_and_both_calls_learn_the_same_model(string? kind)
    {
        var paths = kind is null ? [Parts("a.csv"), Parts("b.csv", "alu", "brass")] : Sites();
        await LearnAsync([.. paths, "--label", "state", "--set", $"model.kind={kind ?? "trees"}"]);
        var model = new ModelSpec { Kind = kind ?? "trees" };
        var rows = paths.ToDictionary(
            static path => Path.GetFileNameWithoutExtension(path),
            static path => RowsOf(path).ToAsyncEnumerable()
        );

        var csv = kind is null ? FlameEdgeJob.FromCsv(paths, "state") : FlameEdgeJob.FromCsv(paths, "state", model);
        using var ofFiles = await FlameEdgeJob.RunAsync(csv, cancellationToken: Token);
        using var ofCode = await FlameEdgeJob.RunAsync(
            FlameEdgeJob.FromRows(rows, "state", new() { Model = model }),
            cancellationToken: Token
        );

        using var ofCommand = FlameEdgeModel.Open(Predictor);
        Assert.All(RowsOf(paths[0]).Take(20), row =>
        {
            Assert.Equal(ofCommand.Predict(row).Probabilities, ofFiles.Model.Predict(row).Probabilities);
            Assert.Equal(ofCommand.Predict(row).Probabilities, ofCode.Model.Predict(row).Probabilities);
        });
    }

    private static List<Dictionary<string, object?>> RowsOf(string path)
    {
        var lines = Array.ConvertAll(File.ReadAllLines(path), static line => line.Split(','));
        return
        [
            .. lines
                .Skip(1)
                .Select(cells =>
                    lines[0].Zip(cells).ToDictionary(static one => one.First, object? (one) => one.Second, StringComparer.Ordinal)
                ),
        ];
    }

    private double Accuracy() =>
        OwnFiles.Result(_files.Out).GetProperty("rounds").EnumerateArray().Last().GetProperty("accuracy").GetDouble();

    private async Task<Outcome> LearnAsync(params string[] args)
    {
        var run = await Outcome.OfAsync(["run", "--out", _files.Out, "--simulate", .. args]);
        Assert.True(run.Code == ExitCode.Ok, run.Error + run.Output);
        return run;
    }

    // Steel bears a force of 60, brass 45, and all else 30.
    private string Parts(string name, params string[] materials) =>
        _files.Table(
            name,
            "material,force,state",
            row =>
            {
                var material = materials is [] ? s_materials[row % 3] : materials[row % materials.Length];
                var force = 20 + (row * 17 % 53);
                var limit = material switch
                {
                    "steel" => 60,
                    "brass" => 45,
                    _ => 30,
                };
                return $"{material},{force}.5,{(force < limit ? "ok" : "scrap")}";
            },
            300
        );

    private string[] Sites() =>
        [
            .. s_states.Select(state =>
                _files.Table($"{state}.csv", "heat,amps,state", row =>
                    $"{(state == "worn" ? 62 : 50) + (row % 5)}.5,{(state == "broken" ? 14 : 9) + (row % 3)}.5,{state}"
                )
            ),
        ];
}
