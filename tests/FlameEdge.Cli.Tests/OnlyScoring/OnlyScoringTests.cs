using FlameEdge.Federated;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>Jobs with <c>rounds.count: 0</c>.</summary>
[Trait("group", "all")]
public sealed class OnlyScoringTests : WearFiles
{
    [Theory]
    [InlineData("softmax", "model.onnx")]
    [InlineData("softmax", "predictor.onnx")]
    [InlineData("trees", "model.onnx")]
    [InlineData("trees", "predictor.onnx")]
    public async Task A_file_of_a_run_is_scored_and_answers_as_before(string kind, string file)
    {
        await LearnAsync(kind);
        var (result, _) = await RunAsync("next", Scoring(Month(), $"first/{file}"));

        var round = Assert.Single(result.Rounds);
        Assert.Equal((0, 0.5, 80), (round.Round, round.Accuracy, round.EvaluationRows));
        Assert.Equal(await PredictAsync("first"), await PredictAsync("next"));
        Assert.Equal(file == "predictor.onnx", Predictor("first").SequenceEqual(Predictor("next")));

        byte[] Predictor(string folder) => File.ReadAllBytes(Files[$"{folder}/predictor.onnx"]);
        async Task<string> PredictAsync(string folder) =>
            (await Outcome.OfAsync("model", "predict", Files[$"{folder}/predictor.onnx"], Files["month.csv"])).Output;
    }

    [Theory]
    [InlineData(Flat, "pooled")]
    [InlineData(Flat, "{ mean: [0, 0], deviation: [1, 1] }")]
    [InlineData(Tiers, "none")]
    public async Task Gateways_score_with_the_scale_of_the_file_and_the_snapshot_has_round_0(string topology, string standardize)
    {
        await LearnAsync();
        var run = new ApartRun(Job(topology, "predictor.onnx", 0, standardize));
        var end = await run.RunAsync();
        var snapshot = await run.SnapshotAsync();

        Assert.Equal(("completed", 0.5, 160), (end.State, end.Rounds[0].Accuracy, end.Rounds[0].EvaluationRows));
        Assert.Equal(0.5, Assert.Single(RunSnapshot.RoundsOf(snapshot)).Accuracy);
        Assert.Equal(["broken", "ok", "worn"], RunSnapshot.OriginOf(snapshot).Description!.Classes);
    }

    [Fact]
    public async Task A_month_with_one_class_is_scored()
    {
        await LearnAsync();
        var (result, _) = await RunAsync("next", Scoring(Table("calm.csv", "ok"), "first/predictor.onnx"));

        Assert.Equal(1, result.Rounds[0].Accuracy);
    }

    [Fact]
    public async Task A_network_of_the_user_gets_no_scale_and_its_outputs_are_named()
    {
        WriteNetwork(inputs: 2, outputs: 3);
        var (_, output) = await RunAsync("next", Scoring(Month(), "net.onnx"));

        using var predictor = Predictor.Open(Files["next/predictor.onnx"]);
        predictor.Predict(new(1, [5, 40], []), out var probabilities);
        var powers = Array.ConvertAll(AnswerOfNetwork([5, 40]), static logit => Math.Exp(logit));
        Assert.All(powers.Zip(probabilities), pair => Assert.Equal(pair.First / powers.Sum(), pair.Second, 1e-6));
        Assert.Contains("outputs: 0 is 'broken', 1 is 'ok', 2 is 'worn'", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_network_of_the_user_gives_numbers_in_their_own_unit()
    {
        WriteNetwork(inputs: 1, outputs: 1);
        var answers = Enumerable.Range(0, 23).Select(amps => AnswerOfNetwork([amps + 0.5f])[0]).ToList();
        var table = Files.Table("power.csv", "amps,state", row => FormattableString.Invariant($"{row % 23}.5,{answers[row % 23] + 3}"));
        var (result, _) = await RunAsync("next", [.. Scoring(table, "net.onnx"), "--predict", "number"]);

        using var predictor = Predictor.Open(Files["next/predictor.onnx"]);
        Assert.Equal(3, result.Rounds[0].Numbers![0].Mae, 1e-4);
        Assert.Equal(answers[7], predictor.PredictNumbers(new(1, [7.5f], []))[0], 1e-6);
    }

    [Fact]
    public async Task A_model_that_goes_on_from_a_predictor_is_compared_with_the_true_mean()
    {
        var table = Files.Table("power.csv", "amps,state", static row => $"{row % 23}.5,{500 + (row % 23)}.25");
        string[] learn = [table, "--label", "state", "--predict", "number", "--set", "rounds.count=1"];
        var (first, _) = await RunAsync("first", [.. learn, "--set", "model.kind=mlp"]);
        var (next, _) = await RunAsync("next", [.. learn, "--model", Files["first/predictor.onnx"]]);
        var (scored, _) = await RunAsync("scored", Scoring(table, "next/predictor.onnx"));

        Assert.All([next, scored], one => Assert.Equal(first.Rounds[^1].Numbers![0].Mean, one.Rounds[^1].Numbers![0].Mean));
    }

    [Theory]
    [InlineData(2, 2, "has 2 outputs")]
    [InlineData(2, 4, "has 4 outputs")]
    [InlineData(5, 3, "takes [5]")]
    public async Task A_network_of_other_sizes_is_refused(int inputs, int outputs, string reason)
    {
        WriteNetwork(inputs, outputs);

        await AssertRefusedAsync(Scoring(Month(), "net.onnx"), reason);
    }

    [Fact]
    public async Task A_file_of_a_run_is_refused_for_a_new_class_or_a_missing_column()
    {
        await LearnAsync();

        await AssertRefusedAsync(Scoring(Table("leak.csv", "ok", "worn", "leak"), "first/predictor.onnx"), "'leak'");
        await AssertRefusedAsync(
            [.. Scoring(Files.Table("less.csv", "amps,volts,state", static row => $"{row % 7}.5,{row % 5}.5,ok"), "first/model.onnx")],
            "'heat'"
        );
    }

    [Theory]
    [InlineData(Flat, "model={ kind: trees }", "no ONNX file")]
    [InlineData(Flat, "model.newLastLayer=true", "newLastLayer")]
    [InlineData(Flat, "privacy={ kind: server, clip: 1, noise: 1 }", "no scores with privacy")]
    [InlineData(Flat, "personal={ kind: ditto, lambda: 1 }", "remove personal")]
    [InlineData(Ring, "seed=1", "'ring-trainer'")]
    public async Task A_job_that_cannot_score_is_invalid(string topology, string setting, string reason)
    {
        var check = await Outcome.OfAsync("job", "validate", Job(topology, "model.onnx", 0), "--set", setting);

        Assert.Equal(ExitCode.BadJob, check.Code);
        Assert.Contains(reason, check.Error, StringComparison.Ordinal);
    }

    private string[] Scoring(string table, string file) => [table, "--label", "state", "--model", Files[file], "--set", "rounds.count=0"];

    private async Task AssertRefusedAsync(string[] args, string reason)
    {
        var run = await Outcome.OfAsync(["run", .. args, "--out", Files["next"]]);

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains(reason, run.LastLine, StringComparison.Ordinal);
        Assert.False(File.Exists(Files["next/predictor.onnx"]));
    }

    private void WriteNetwork(int inputs, int outputs)
    {
        using var network = (OnnxTrainer)
            new OnnxEngine().Open(
                new()
                {
                    Kind = "mlp",
                    Hidden = [8],
                    Activation = "tanh",
                },
                [inputs],
                outputs,
                new()
            );
        network.Initialize(3);
        network.Export(Files["net.onnx"]);
    }

    private float[] AnswerOfNetwork(float[] row)
    {
        using var session = new InferenceSession(Files["net.onnx"]);
        using var options = new RunOptions();
        using var input = OrtValue.CreateTensorValueFromMemory(row, [1, row.Length]);
        using var outputs = session.Run(options, session.InputNames, [input], session.OutputNames);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }
}
