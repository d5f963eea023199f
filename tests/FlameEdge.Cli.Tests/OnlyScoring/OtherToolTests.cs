using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>Files of scikit-learn, XGBoost and LightGBM answer as their own tools do, or are refused with a remedy.</summary>
[Trait("group", "all")]
public sealed class OtherToolTests : WearFiles
{
    private static readonly string[] s_refused =
    [
        "logistic-double",
        "logistic-frame",
        "svc-pairs",
        "svc-rest",
        "svc-bagging",
        "svc-stacking",
        "neighbours",
    ];

    public static TheoryData<string> Classifiers =>
        [.. OtherTool.All.Where(static one => one.Value.Labels is not null).Select(static one => one.Key).Except(s_refused)];

    public static TheoryData<string> Regressors =>
        [.. OtherTool.All.Where(static one => one.Value.Numbers is not null).Select(static one => one.Key)];

    [Theory]
    [MemberData(nameof(Classifiers))]
    public async Task A_classifier_gives_its_own_labels_in_the_run_and_in_its_predictor(string name)
    {
        var labels = OtherTool.All[name].Labels!;
        var (result, _) = await RunAsync("next", Scoring(name, labels));
        using var predictor = Predictor.Open(Files["next/predictor.onnx"]);
        using var live = Live(Files["next/predictor.onnx"]);

        Assert.Equal(1, result.Rounds[0].Accuracy);
        Assert.Equal(labels, await PredictAsync("next"));
        RequireAnswers(name, predictor.Predict(AllRows()).Select(static one => (one.Class, (double)one.Confidence)));
        RequireAnswers(name, OtherTool.Rows.Select(row => live.Classify(row)!.Value));
    }

    [Theory]
    [MemberData(nameof(Classifiers))]
    public void An_agent_gives_the_labels_of_a_classifier_whatever_the_order_of_its_classes(string name)
    {
        using var live = Live(OtherTool.PathOf(name), [.. OtherTool.All[name].Classes!.Reverse()]);

        RequireAnswers(name, OtherTool.Rows.Select(row => live.Classify(row)!.Value));
    }

    [Theory]
    [MemberData(nameof(Regressors))]
    public async Task A_regressor_gives_its_own_numbers_in_the_run_and_in_its_predictor(string name)
    {
        var numbers = OtherTool.All[name].Numbers!;
        var texts = Array.ConvertAll(numbers, static number => number.ToString(CultureInfo.InvariantCulture));
        var (result, _) = await RunAsync("next", [.. Scoring(name, texts), "--predict", "number"]);
        using var predictor = Predictor.Open(Files["next/predictor.onnx"]);

        // The oracle has three decimals.
        Assert.Equal(0, result.Rounds[0].Numbers![0].Mae, 1e-3);
        Assert.All(numbers.Zip(predictor.PredictNumbers(AllRows())), static pair => Assert.Equal(pair.First, pair.Second, 1e-3));
    }

    [Theory]
    [InlineData("logistic-double", "numpy.float32")]
    [InlineData("logistic-frame", "numpy.float32")]
    [InlineData("svc-pairs", "decision_function_shape=\"ovr\"")]
    [InlineData("svc-rest", "CalibratedClassifierCV")]
    [InlineData("svc-bagging", "CalibratedClassifierCV")]
    [InlineData("svc-stacking", "CalibratedClassifierCV")]
    [InlineData("neighbours", "options={\"optim\": \"cdist\"}")]
    public async Task A_file_that_cannot_answer_is_refused_with_the_export_of_one_that_can(string name, string remedy)
    {
        var run = await Outcome.OfAsync(["run", .. Scoring(name, OtherTool.All[name].Labels!), "--out", Files.Out]);
        var refusal = Assert.Throws<ModelMismatchException>(() => Live(OtherTool.PathOf(name), OtherTool.All[name].Classes!));

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains(remedy, run.Error, StringComparison.Ordinal);
        Assert.Contains(remedy, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("xgboost-two")]
    [InlineData("svc-two")]
    [InlineData("logistic")]
    public async Task Training_or_predicting_with_the_bare_file_advises_to_score_it(string name)
    {
        var arguments = Scoring(name, OtherTool.All[name].Labels!);
        var run = await Outcome.OfAsync(["run", .. arguments[..^2], "--out", Files.Out]);
        var predicted = await Outcome.OfAsync("model", "predict", OtherTool.PathOf(name), arguments[0]);

        Assert.Contains("set rounds.count to 0", run.Error, StringComparison.Ordinal);
        Assert.Contains("--set rounds.count=0", predicted.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("logistic", "[worn, ok, broken]")]
    [InlineData("xgboost-three", "[2, 0, 1]")]
    public async Task Classes_are_matched_by_name(string name, string classes)
    {
        var labels = OtherTool.All[name].Labels!;
        var (result, _) = await RunAsync("next", [.. Scoring(name, labels), "--set", $"datasets.files.classes={classes}"]);

        Assert.Equal(1, result.Rounds[0].Accuracy);
        Assert.Equal(labels, await PredictAsync("next"));
    }

    [Theory]
    [InlineData("logistic", "broken", "ok")]
    [InlineData("xgboost-three", "1", "2")]
    public async Task Rows_may_lack_a_class(string name, string absent, string instead)
    {
        var labels = OtherTool.All[name].Labels!;
        await RunAsync("next", Scoring(name, [.. labels.Select(label => label == absent ? instead : label)]));

        Assert.Equal(labels, await PredictAsync("next"));
    }

    [Theory]
    [InlineData("xgboost-three", "broken", "ok", "worn")]
    [InlineData("xgboost-three", "1", "2", "3")]
    [InlineData("logistic", "defekt", "ok", "verschlissen")]
    public async Task Classes_with_other_names_keep_their_order(string name, string first, string second, string third)
    {
        var (tool, names) = (OtherTool.All[name], new[] { first, second, third });
        string[] labels = [.. tool.Labels!.Select(label => names[Array.IndexOf(tool.Classes!, label)])];
        await RunAsync("next", Scoring(name, labels));
        using var live = Live(OtherTool.PathOf(name), names);

        Assert.Equal(labels, await PredictAsync("next"));
        Assert.Equal(labels, OtherTool.Rows.Select(row => live.Classify(row)?.Class));
    }

    [Fact]
    public async Task An_unknown_class_that_would_shift_the_others_is_refused()
    {
        string[] labels = [.. OtherTool.All["logistic"].Labels!.Select(static label => label == "broken" ? "rusty" : label)];
        var run = await Outcome.OfAsync(["run", .. Scoring("logistic", labels), "--out", Files.Out]);
        var refusal = Assert.Throws<ModelMismatchException>(() => Live(OtherTool.PathOf("logistic"), "ok", "rusty", "worn"));

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains("does not know the class 'rusty': it has 'broken', 'ok', 'worn'", run.Error, StringComparison.Ordinal);
        Assert.Contains("'rusty'", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("svc-two", Flat)]
    [InlineData("xgboost-three", Flat)]
    [InlineData("logistic-from-1", Tiers)]
    [InlineData("logistic-capitals", Tiers)]
    public async Task Gateways_score_a_file_by_its_own_labels(string name, string topology)
    {
        Rows("a.csv", OtherTool.All[name].Labels!);
        Rows("b.csv", OtherTool.All[name].Labels!);
        File.Copy(OtherTool.PathOf(name), Files["own.onnx"]);
        var job = Files.Write(
            "job.yaml",
            $$"""
            job: wear
            topology: {{topology}}
            datasets: [{ name: all, devices: [a, b], path: '{device}.csv', label: state, holdOut: 50% }]
            model: { kind: onnx, path: own.onnx }
            rounds: { count: 0, deadline: 10m, patience: 10m }
            """
        );
        var end = await new ApartRun(job).RunAsync();

        Assert.Equal(("completed", 1), (end.State, end.Rounds[0].Accuracy));
        Assert.Equal(OtherTool.All[name].Classes, end.Description!.Classes);
    }

    [Theory]
    [InlineData("svc-probability", "predictor.onnx")]
    [InlineData("svc-two", "model.onnx")]
    [InlineData("xgboost-three", "predictor.onnx")]
    public async Task The_files_of_such_a_run_can_be_scored_again(string name, string file)
    {
        var labels = OtherTool.All[name].Labels!;
        await RunAsync("first", Scoring(name, labels));
        var (result, _) = await RunAsync(
            "next",
            Files["rows.csv"],
            "--label",
            "state",
            "--model",
            Files[$"first/{file}"],
            "--set",
            "rounds.count=0"
        );

        Assert.Equal(1, result.Rounds[0].Accuracy);
        Assert.Equal(labels, await PredictAsync("next"));
    }

    private static MeasuredRows AllRows() => new(OtherTool.Rows.Length, [.. OtherTool.Rows.SelectMany(static row => row)], []);

    private static IWindowClassifier Live(string path, params string[] classes) =>
        LiveClassifier.OpenerWith([])(File.ReadAllBytes(path), Path.GetFileName(path), OtherTool.Columns, classes);

    private static void RequireAnswers(string name, IEnumerable<(string Class, double Confidence)> answers)
    {
        var (tool, found) = (OtherTool.All[name], answers.ToList());
        Assert.Equal(tool.Labels, found.Select(static one => one.Class));

        // This SVC has rows whose label is not its most probable class. They get less confidence, and never more.
        var (least, most) = (name == "svc-probability" ? -0.2 : -1e-3, 1e-3);
        Assert.All((tool.Probabilities ?? []).Zip(found), pair => Assert.InRange(pair.Second.Confidence - pair.First, least, most));
    }

    private string Rows(string file, string[] labels) =>
        Files.Table(file, "amps,heat,flow,state", row => $"{OtherTool.Lines[row]},{labels[row]}", labels.Length);

    [Theory]
    [InlineData("xgboost-three", true)]
    [InlineData("lightgbm-two", true)]
    [InlineData("network", false)]
    public async Task Empty_cells_reach_trees_as_they_reach_their_predictor_and_stop_a_network(string name, bool knowsGaps)
    {
        var labels = OtherTool.All[name].Labels!;
        await RunAsync("whole", Scoring(name, labels));
        var lines = await File.ReadAllLinesAsync(Files["rows.csv"], TestContext.Current.CancellationToken);
        string[] gaps =
        [
            lines[0],
            .. lines.Skip(1).Select(static (line, at) => at % 2 == 0 ? line[line.IndexOf(',', StringComparison.Ordinal)..] : line),
        ];
        Files.Write("rows.csv", string.Join('\n', gaps));
        string[] options = ["--label", "state", "--model", OtherTool.PathOf(name), "--set", "rounds.count=0"];
        if (!knowsGaps)
        {
            var refused = await Outcome.OfAsync(["run", Files["rows.csv"], .. options, "--out", Files["gaps"]]);
            Assert.Contains("is empty; name it under 'require'", refused.Error, StringComparison.Ordinal);
            return;
        }

        var answers = await PredictAsync("whole");
        var labelled = gaps.Skip(1).Zip(answers, static (line, answer) => line[..(line.LastIndexOf(',') + 1)] + answer);
        var (result, _) = await RunAsync("gaps", [Files.Write("answered.csv", string.Join('\n', labelled.Prepend(lines[0]))), .. options]);

        Assert.Equal(1, result.Rounds[0].Accuracy);
    }

    private string[] Scoring(string name, string[] labels) =>
        [Rows("rows.csv", labels), "--label", "state", "--model", OtherTool.PathOf(name), "--set", "rounds.count=0"];

    private async Task<IEnumerable<string>> PredictAsync(string folder)
    {
        var predicted = await Outcome.OfAsync("model", "predict", Files[$"{folder}/predictor.onnx"], Files["rows.csv"]);
        var lines = predicted.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var column = Array.IndexOf(lines[0].Split(','), "confidence") - 1;
        return lines.Skip(1).Select(line => line.Split(',')[column]);
    }
}
