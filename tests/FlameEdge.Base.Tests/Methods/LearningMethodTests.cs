using FlameEdge.Methods;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Methods;

public class LearningMethodTests
{
    private static readonly Dictionary<string, ModelSpec> s_models = new(StringComparer.Ordinal)
    {
        ["mlp"] = new() { Kind = "mlp" },
        ["scaled"] = new() { Kind = "onnx", LastLayer = "scaled" },
        ["solved"] = new() { Kind = "onnx", LastLayer = "solved" },
        ["scored"] = new() { Kind = "onnx", IsOnlyScored = true },
        ["trees"] = new() { Kind = "trees" },
        ["own"] = new()
        {
            Kind = "own",
            Trainer = "mine",
            Settings = """{"rate":1}""",
        },
    };

    [Fact]
    public void Each_question_singles_out_the_methods_that_differ_from_gradient_descent()
    {
        Assert.Equal(["scored"], ModelsWhere(method => !method.Learns));
        Assert.Equal(["solved"], ModelsWhere(method => method.Scoring == ScoringMode.AtTheEnd));
        Assert.Equal(["own"], ModelsWhere(method => method.Scoring == ScoringMode.ByUserCode));
        Assert.Equal(["own"], ModelsWhere(method => method.RunsUserCode));
        Assert.Equal(["solved"], ModelsWhere(method => method.NeedsEveryRound));
        Assert.Equal(["trees"], ModelsWhere(method => !method.ContinuesLastRun));
        Assert.Equal(["solved"], ModelsWhere(method => method.ReadsRowsOnce));
        Assert.Equal(["trees"], ModelsWhere(method => method.NeedsDescription));
        Assert.Equal(["own", "solved"], ModelsWhere(method => !method.LearnsClassPriors));
        Assert.Equal(["trees"], ModelsWhere(method => method.WarmUpRounds > 0));
    }

    [Theory]
    [InlineData("mlp", null)]
    [InlineData("solved", null)]
    [InlineData("scored", "onlyScored")]
    [InlineData("trees", "trees=195|depth=5")]
    [InlineData("own", """trainer=mine|settings={"rate":1}""")]
    public void The_fingerprint_has_the_text_of_stored_runs(string model, string? line) =>
        Assert.Equal(line, s_models[model].Method.Fingerprint);

    [Theory]
    [InlineData("mlp", 1, 0)]
    [InlineData("trees", 1, 0)]
    [InlineData("solved", 60, 2)]
    [InlineData("own", 10, 8)]
    public void Slow_methods_get_more_minutes_for_a_round_and_a_score(string model, int deadline, int score)
    {
        var method = s_models[model].Method;

        Assert.Equal(TimeSpan.FromMinutes(deadline), method.DefaultDeadline);
        Assert.Equal(TimeSpan.FromMinutes(score), method.TimeToScore(TimeSpan.FromMinutes(8)));
    }

    [Fact]
    public void A_changed_copy_of_a_model_has_its_own_method()
    {
        var trees = s_models["trees"];

        Assert.Equal(5, trees.Method.WarmUpRounds);
        Assert.Equal(3, (trees with { Depth = 3 }).Method.WarmUpRounds);
        Assert.IsType<GradientDescent>((trees with { Kind = "mlp" }).Method);
    }

    private static string[] ModelsWhere(Func<LearningMethod, bool> answer) =>
        [.. s_models.Where(model => answer(model.Value.Method)).Select(model => model.Key).Order(StringComparer.Ordinal)];
}
