using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using static FlameEdge.Tests.Loops.LineFit;

namespace FlameEdge.Tests.Loops;

/// <summary>Whole jobs with a loop in C#, compared with FedAvg in a few lines.</summary>
public class OwnLoopTests
{
    [Theory]
    [InlineData(Flat, 100)]
    [InlineData(Tree, 100)]
    [InlineData(Hybrid, 80)]
    [InlineData(Ring, 10)]
    public async Task One_loop_gives_the_weights_of_FedAvg_under_each_graph(string topology, int scoredRows)
    {
        using var job = new LineFit($"topology={topology}");

        using var result = await job.RunAsync(Loop);

        Assert.Equal(FedAvg(), job.Learned, 1e-6);
        Assert.Equal(scoredRows, result.Record.Rounds[^1].EvaluationRows);
    }

    [Fact]
    public async Task Each_round_has_the_mean_of_the_loops_numbers_and_nothing_that_no_loop_gave()
    {
        using var job = new LineFit($"topology={Tree}");

        using var result = await job.RunAsync(Loop);

        var last = result.Record.Rounds[^1];
        Assert.Equal(
            MeanOf(static rows => Math.Abs(FedAvg() - TargetOf(rows))),
            Assert.Single(last.Metrics ?? new Dictionary<string, double>()).Value,
            1e-6
        );
        Assert.All(result.Record.Rounds, static round =>
            Assert.True(round is { Accuracy: null, Loss: null, Metrics.Count: 1, TrainingLoss: 1 })
        );
        Assert.Empty(result.Doubts);
        Assert.Contains(
            "load model.safetensors",
            Assert.Throws<ModelMismatchException>(() => result.Model).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(0.8196, 0.8196, null)]
    [InlineData(81.96, 0.8196, null)]
    [InlineData(1.0000001, 1.0, null)]
    [InlineData(181.96, null, 181.96)]
    public async Task An_accuracy_is_not_rounded_to_rows_and_one_above_100_is_a_metric(double given, double? accuracy, double? metric)
    {
        using var job = new LineFit();

        using var result = await job.RunAsync(
            (site, weights) => Scoring(site, weights, () => new() { ["rows"] = 1, ["accuracy"] = given })
        );

        var last = result.Record.Rounds[^1];
        Assert.Equal((accuracy, metric), (Rounded(last.Accuracy), Rounded(last.Metrics?["accuracy"])));
        Assert.Contains("rests on only 3 rows", Assert.Single(result.Doubts), StringComparison.Ordinal);

        static double? Rounded(double? value) => value is { } number ? Math.Round(number, 9) : null;
    }

    [Fact]
    public async Task Numbers_beyond_the_limits_are_left_out_with_one_warning()
    {
        using var job = new LineFit();
        var numbers = Enumerable.Range(10, 17).ToDictionary(static number => $"m{number}", static number => (double)number);
        numbers["rows"] = 50;
        numbers["dice"] = double.NaN;

        using var result = await job.RunAsync((site, weights) => Scoring(site, weights, () => numbers));

        Assert.Equal(16, result.Record.Rounds[^1].Metrics?.Count);
        Assert.Equal(3, job.Log.Lines.Count(static line => line.Contains("leaves out 'm26', 'dice'", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(false, "description=none", "no trainer has sent one")]
    [InlineData(true, "secureAggregation={}", "trainers send none with privacy")]
    public async Task A_model_without_a_score_has_a_doubt(bool evaluates, string setting, string doubt)
    {
        using var job = new LineFit(setting);

        using var result = await job.RunAsync((site, weights) => evaluates ? Loop(site, weights) : Scoring(site, weights, null));

        Assert.Contains(doubt, Assert.Single(result.Doubts), StringComparison.Ordinal);
        Assert.All(result.Record.Rounds, static round => Assert.Null(round.Metrics));
        Assert.Equal(evaluates, job.Log.Lines.Any(static line => line.Contains("on its own 70 rows", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_early_stop_returns_the_model_with_the_lowest_loss_and_its_numbers()
    {
        using var job = new LineFit("rounds.count=40", "rounds.earlyStop=2");
        var first = MeanOf(static rows => After(0, rows, 2));

        using var result = await job.RunAsync((site, weights) => Scoring(site, weights, () => new()
                    {
                        ["rows"] = 50,
                        ["loss"] = 1 + Math.Abs(weights[0] - first),
                        ["weight"] = weights[0],
                    }));

        Assert.Equal(1, result.Record.Rounds[^1].BestRound);
        Assert.Equal(first, job.Learned, 1e-6);
        Assert.Equal(first, result.Record.Rounds[^1].Metrics?["weight"] ?? 0, 1e-6);
    }

    [Fact]
    public async Task The_rate_includes_its_decay()
    {
        using var job = new LineFit("training.learningRateDecay=0.5");

        using var result = await job.RunAsync(Loop);

        Assert.Equal(FedAvg(decay: 0.5), job.Learned, 1e-6);
    }

    [Fact]
    public async Task FedNova_divides_each_change_by_the_steps_that_its_loop_reports()
    {
        using var job = new LineFit("optimizer=fednova", "rounds.count=1");

        using var result = await job.RunAsync(
            (site, weights) => Training(site, weights, _ => Step(site, weights, RowsOf(site) / 10, Rate))
        );

        Assert.Equal(MeanOf(static rows => rows / 10) * MeanOf(static rows => After(0, rows, rows / 10) / (rows / 10)), job.Learned, 1e-5);
    }

    [Theory]
    [InlineData("optimizer={ kind: fedprox, mu: 0.5 }", "has not read the round's proximal")]
    [InlineData("optimizer=fednova", "has not reported its steps")]
    [InlineData("topology.channels.up.selector={ kind: power-of-choice, count: 1, of: 2 }", "has not reported its loss")]
    public async Task A_loop_that_does_not_help_its_method_fails(string setting, string reason)
    {
        using var job = new LineFit(setting);

        var error = await Assert.ThrowsAsync<UserCodeException>(() => job.RunAsync((site, weights) => Training(site, weights, _ => [])));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_loop_that_reads_the_proximal_term_gets_that_of_the_job()
    {
        using var job = new LineFit("optimizer={ kind: fedprox, mu: 0.5 }");

        using var result = await job.RunAsync(
            (site, weights) => Training(site, weights, static round => new() { ["loss"] = round.Proximal })
        );

        Assert.Equal(0.5, result.Record.Rounds[^1].TrainingLoss);
    }

    [Fact]
    public async Task A_run_whose_loop_has_failed_goes_on_with_the_same_weights_and_seed()
    {
        using var job = new LineFit();
        ConcurrentQueue<int> seeds = [];
        var closed = 0;

        var error = await Assert.ThrowsAsync<UserCodeException>(() => job.RunAsync(Failing));
        job.Options.Resume = true;
        using var result = await job.AgainAsync();

        Assert.Equal(("trainer", "mine", typeof(IOException)), (error.Kind, error.Name, error.InnerException?.GetType()));
        Assert.EndsWith("failed in Train with IOException: the camera is gone", error.Message, StringComparison.Ordinal);
        Assert.Equal((2, 1, 6), (seeds.Count, seeds.Distinct().Count(), closed));
        Assert.Equal(FedAvg(), job.Learned, 1e-6);

        OwnTrainer Failing(TrainerSite site, float[] weights)
        {
            // A resumed run must not take its first weights from these loops.
            Array.Fill(weights, job.Options.Resume ? 99 : 0);
            return new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
            {
                Train = round =>
                {
                    if (round.Number == 2 && RowsOf(site) == 20)
                    {
                        seeds.Enqueue(round.Seed);
                        _ = job.Options.Resume ? 0 : throw new IOException("the camera is gone");
                    }

                    return Step(site, weights, 2, Rate);
                },
                Close = () => Interlocked.Increment(ref closed),
            };
        }
    }

    [Fact]
    public async Task Rounding_to_the_loops_precision_is_no_training_and_its_other_tensors_stay_local()
    {
        using var job = new LineFit();

        using var result = await job.RunAsync(
            static (site, _) =>
            {
                var isFirst = RowsOf(site) == 10;
                IWeights weights = isFirst ? new ArrayWeights(new Dictionary<string, float[]> { ["w"] = [0.1f, 0.1f] }) : new HalfWeights();
                return new(weights, 1) { Train = static _ => [] };
            }
        );

        Assert.Equal(0.1f, job.Learned);
        Assert.Equal(
            2,
            job.Log.Lines.Count(static line => line.Contains("lacks 'adapter', so these tensors stay", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_loop_without_rows_fails()
    {
        using var job = new LineFit();

        var error = await Assert.ThrowsAsync<UserCodeException>(() =>
            job.RunAsync(static (_, _) => new(new HalfWeights(), 0) { Train = static _ => [] })
        );

        Assert.Contains("has 0 rows", error.Message, StringComparison.Ordinal);
    }

    private static OwnTrainer Training(TrainerSite site, float[] weights, Func<TrainerRound, Dictionary<string, double>> train) =>
        new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site)) { Train = train };

    private static OwnTrainer Scoring(TrainerSite site, float[] weights, Func<Dictionary<string, double>>? evaluate) =>
        new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
        {
            Train = _ => Step(site, weights, 2, Rate),
            Evaluate = evaluate,
        };

    private sealed class HalfWeights : IWeights
    {
        private Half _value;

        public IReadOnlyList<WeightTensor> Tensors => [new("w", [2]), new("adapter", [1])];

        public void Read(string name, Span<float> values) => values.Fill((float)_value);

        public void Write(string name, ReadOnlySpan<float> values) => _value = (Half)values[0];
    }
}
