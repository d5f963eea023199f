using FlameEdge.Models.Loops;
using FlameEdge.Rounds;
using static FlameEdge.Tests.Loops.LineFit;

namespace FlameEdge.Tests.Loops;

/// <summary>Whom the scores of own loops cover, their unit, and the settings that a loop leaves unread.</summary>
public class LoopScoreTests
{
    private const string One = "topology.channels.up.selector={ kind: random, count: 1 }";
    private const string Halls = "{ name: t, isDataConsumer: true }, { name: hall, replica: 2 }, { name: top }";
    private const string Levels = "{ name: up, pair: [t, hall] }, { name: halls, pair: [hall, top] }";
    private const string Replicas = $"{{ roles: [{Halls}], channels: [{Levels}] }}";
    private const string Coordinated =
        $"{{ roles: [{Halls}, {{ name: planner, program: coordinator }}], channels: [{Levels}, "
        + "{ name: p1, pair: [t, planner] }, { name: p2, pair: [hall, planner] }, { name: p3, pair: [top, planner] }] }";

    [Theory]
    [InlineData(Flat, One)]
    [InlineData(Flat, "topology.channels.up.selector={ kind: power-of-choice, count: 1, of: 2 }")]
    [InlineData(Tree, One)]
    [InlineData(Tree, "topology.channels.halls.selector={ kind: random, count: 1 }")]
    [InlineData(Replicas, "seed=0")]
    [InlineData(Coordinated, "seed=0")]
    public async Task Each_trainer_gives_the_last_score_once(string topology, string setting)
    {
        using var job = new LineFit($"topology={topology}", setting, "rounds.count=1");

        using var result = await RunAsync(job, static (rows, _) => new() { ["rows"] = rows, ["accuracy"] = 0.8 + (rows / 1000.0) });

        var last = result.Record.Rounds[^1];
        Assert.Equal((100, new ScoreCoverage(3, 3)), (last.EvaluationRows, last.Coverage));
        Assert.Equal(0.854, last.Accuracy ?? 0, 1e-9);
        Assert.DoesNotContain(result.Doubts, static doubt => doubt.Contains("trainers", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_scores_of_the_chosen_trainers_are_stored_as_partial()
    {
        using var job = new LineFit(One);

        using var result = await RunAsync(job, static (rows, _) => new() { ["rows"] = rows, ["accuracy"] = 0.9 });

        Assert.Equal([new(1, 3), new(1, 3), new ScoreCoverage(3, 3)], result.Record.Rounds.Select(static round => round.Coverage));
        Assert.Equal(new(1, 3), result.Record.FormerCoverage);
        Assert.Single(result.Record.Rounds[^1].Sites ?? new Dictionary<string, SiteScore>(), static site => site.Value.Rows == 70);
    }

    [Fact]
    public async Task A_longer_run_keeps_the_whole_score_of_its_former_end()
    {
        using var job = new LineFit(One, "rounds.count=1");
        using var first = await RunAsync(job, static (rows, _) => new() { ["rows"] = rows, ["accuracy"] = 0.9 });
        job.Options.Resume = true;
        job.Options.Overrides["rounds.count"] = "2";

        using var longer = await job.AgainAsync();

        Assert.Equal([100, 100], longer.Record.Rounds.Select(static round => round.EvaluationRows));
    }

    [Theory]
    [InlineData(Flat)]
    [InlineData(Tree)]
    public async Task A_trainer_without_rows_to_score_leaves_the_score_whole(string topology)
    {
        using var job = new LineFit($"topology={topology}");

        using var result = await RunAsync(job, static (rows, _) => new() { ["rows"] = rows == 70 ? 0 : 50, ["accuracy"] = 0.9 });

        Assert.All(result.Record.Rounds, static round => Assert.Equal(new(2, 2), round.Coverage));
        Assert.Empty(result.Doubts);
    }

    [Theory]
    [InlineData(Flat)]
    [InlineData(Tree)]
    [InlineData(Hybrid)]
    [InlineData(Ring)]
    public async Task One_accuracy_above_1_converts_all_scores_of_the_run_and_they_stay_so(string topology)
    {
        using var job = new LineFit($"topology={topology}", "rounds.count=4");

        // The weight after each round is 0, 2.4, 3.7, 4.4 and 4.9.
        using var result = await RunAsync(job, static (_, weight) => new()
            {
                ["rows"] = 100,
                ["accuracy"] = weight switch
                {
                    < 1 => 1,
                    < 3 => 0.5,
                    < 4 => 0.75,
                    < 4.6f => 60,
                    _ => 0.25,
                },
            });
        job.Options.Resume = true;
        job.Options.Overrides["rounds.count"] = "5";
        using var resumed = await job.AgainAsync();

        Assert.Equal([0.005, 0.0075, 0.6, 0.0025], result.Record.Rounds.Select(static round => Rounded(round.Accuracy)));
        Assert.Equal(0.01, result.Record.FormerAccuracy);
        Assert.Equal([0.005, 0.0075, 0.6, 0.0025, 0.0025], resumed.Record.Rounds.Select(static round => Rounded(round.Accuracy)));
    }

    [Fact]
    public async Task Sites_in_per_cent_keep_their_scores_and_the_doubt_about_a_low_one()
    {
        using var job = new LineFit($"topology={Tree}");

        using var result = await RunAsync(job, static (rows, _) => new() { ["rows"] = 100, ["accuracy"] = rows == 70 ? 1 : 90 });

        Assert.Equal([0.9, 0.9, 0.01], result.Record.Rounds[^1].Sites?.Values.Select(static site => Rounded(site.Accuracy)));
        Assert.Contains("far below", Assert.Single(result.Doubts), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("seed=0", false, "training.learningRate, which")]
    [InlineData("training.learningRate=0.1", false, "training.learningRate, which")]
    [InlineData("training={ epochs: 1, batchSize: all }", false, "training.epochs, training.batchSize, which")]
    [InlineData("training={ learningRateDecay: cosine }", false, "training.learningRateDecay, which")]
    [InlineData("training={ threads: 1 }", false, null)]
    [InlineData("training={ learningRate: 0.2, learningRateDecay: cosine, epochs: 2, batchSize: 8 }", true, null)]
    public async Task A_setting_that_the_loop_never_reads_gets_one_warning_from_each_trainer(string setting, bool reads, string? keys)
    {
        using var job = new LineFit(setting, "rounds.count=2");

        using var result = await job.RunAsync(
            (site, weights) =>
                new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
                {
                    Train = round =>
                        reads && round is { Number: 2, BatchSize: 8 }
                            ? Step(site, weights, round.Epochs, round.LearningRate)
                            : Step(site, weights, 2, Rate),
                }
        );

        var warnings = job.Log.Lines.Where(static line => line.Contains("has not read", StringComparison.Ordinal)).ToList();
        Assert.Equal(keys is null ? 0 : 3, warnings.Count);
        Assert.All(warnings, line => Assert.Contains($"the job sets {keys}", line, StringComparison.Ordinal));
    }

    private static double? Rounded(double? value) => value is { } number ? Math.Round(number, 9) : null;

    private static Task<FlameEdgeResult> RunAsync(LineFit job, Func<int, float, Dictionary<string, double>> score) =>
        job.RunAsync(
            (site, weights) =>
                new OwnTrainer(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
                {
                    Train = round => Step(site, weights, 2, round.LearningRate),
                    Evaluate = () => score(RowsOf(site), weights[0]),
                }
        );
}
