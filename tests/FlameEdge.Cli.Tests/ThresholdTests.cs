namespace FlameEdge.Cli.Tests;

/// <summary><c>model predict</c> and C# name a class by the threshold that a user gives.</summary>
public sealed class ThresholdTests(ThresholdRun run) : IClassFixture<ThresholdRun>
{
    private static readonly Prediction s_three = new("ok", 0.6, new Dictionary<string, double>(), [0.6, 0.3, 0.1f])
    {
        Classes = ["ok", "worn", "leak"],
    };

    [Theory]
    [InlineData(null, 0, "0.9800")]
    [InlineData("a=b c=0.04", 50, "0.9200")]
    [InlineData("ok=0.9", 50, "0.9200")]
    public async Task The_command_marks_the_rows_that_reach_the_threshold(string? threshold, int marked, string accuracy)
    {
        string[] option = threshold is null ? [] : ["--threshold", threshold];

        var predicted = await Outcome.OfAsync(["model", "predict", .. option, run.Predictor, run.Scored]);

        Assert.Equal(marked, predicted.Output.TrimEnd().Split('\n').Count(static line => line.Split(',')[2] == ThresholdRun.Fault));
        Assert.Contains($"accuracy {accuracy} on 500 rows", predicted.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("is not CLASS=P", "ok")]
    [InlineData("is not CLASS=P", "ok=0,5")]
    [InlineData("is not CLASS=P", "=0.5")]
    [InlineData("no probability", "ok=0")]
    [InlineData("no probability", "ok=5")]
    [InlineData("no probability", "ok=NaN")]
    [InlineData("no class 'OK'; name one of ", "OK=0.5")]
    [InlineData("two thresholds", "ok=0.5", "ok=0.6")]
    public async Task A_wrong_option_is_refused_before_any_row(string problem, params string[] values)
    {
        var options = values.SelectMany(static value => new[] { "--threshold", value });

        var predicted = await Outcome.OfAsync(["model", "predict", run.Predictor, run.Scored, .. options]);

        Assert.NotEqual(ExitCode.Ok, predicted.Code);
        Assert.Empty(predicted.Output);
        Assert.Contains(problem, predicted.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_program_gets_the_same_class_with_its_probability()
    {
        using var model = FlameEdgeModel.Open(run.Predictor);
        var hot = model.Predict(new Dictionary<string, object?> { ["heat"] = 9 });
        var cold = model.Predict(new Dictionary<string, object?> { ["heat"] = 2 });

        var marked = hot.WithThreshold(ThresholdRun.Fault, 0.04);

        Assert.Equal(("ok", ThresholdRun.Fault, "ok"), (hot.Class, marked.Class, cold.WithThreshold(ThresholdRun.Fault, 0.04).Class));
        Assert.Equal(0.2, marked.Confidence, tolerance: 0.03);
    }

    [Theory]
    [InlineData(0, 0, 0.1, "leak")]
    [InlineData(0, 0, 0.11, "ok")]
    [InlineData(0.7, 0, 0, "worn")]
    [InlineData(0, 0.2, 0.05, "leak")]
    [InlineData(0, 0.1, 0.05, "worn")]
    [InlineData(0.9, 0.4, 0.9, "worn")]
    [InlineData(0, 0, 0, "ok")]
    public void The_class_that_is_furthest_above_its_threshold_wins(double ok, double worn, double leak, string expected)
    {
        var thresholds = s_three.Classes.Zip([ok, worn, leak]).Where(static one => one.Second > 0).ToDictionary(StringComparer.Ordinal);

        Assert.Equal(expected, s_three.WithThresholds(thresholds).Class);
    }

    [Fact]
    public void A_rare_class_stays_favored_beside_the_threshold_of_another() =>
        Assert.Equal("worn", (s_three with { Weights = [1, 3, 1] }).WithThreshold("leak", 0.5).Class);

    [Fact]
    public void A_row_without_an_answer_gets_none_and_wrong_calls_throw()
    {
        var gap = s_three with { Class = null, Confidence = 0, Probabilities = [double.NaN, double.NaN, double.NaN] };

        Assert.Equal(gap, gap.WithThreshold("leak", 0.1));
        Assert.Throws<ArgumentException>(() => s_three.WithThreshold("crack", 0.1));
        Assert.Throws<ArgumentException>(() => s_three.WithThreshold("leak", -0.1));
        Assert.Throws<InvalidOperationException>(() => (s_three with { Classes = [], Probabilities = [] }).WithThreshold("leak", 0.1));
    }
}
