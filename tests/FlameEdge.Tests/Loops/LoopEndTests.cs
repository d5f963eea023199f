using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using static FlameEdge.Tests.Loops.LineFit;

namespace FlameEdge.Tests.Loops;

/// <summary>What the loops hold at the end of their job, and the doubts about it.</summary>
public class LoopEndTests
{
    private readonly ConcurrentQueue<float> _closedWith = [];

    [Theory]
    [InlineData($"topology={Flat}")]
    [InlineData($"topology={Tree}")]
    [InlineData($"topology={Hybrid}")]
    [InlineData($"topology={Ring}")]
    [InlineData("secureAggregation={}")]
    [InlineData("optimizer=fednova")]
    [InlineData("topology.channels.up.codec={ down: bfloat16 }")]
    [InlineData("topology.channels.up.selector={ kind: random, count: 1 }")]
    public async Task Each_loop_closes_with_the_bits_of_the_result(string setting)
    {
        using var job = new LineFit(setting);

        using var result = await job.RunAsync((site, weights) => Closing(site, weights, null));

        Assert.Equal(Enumerable.Repeat(job.Learned, 3), _closedWith);
        Assert.DoesNotContain(job.Log.Lines, static line => line.Contains("without the job's result", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Each_loop_closes_with_the_best_model_also_if_the_ended_run_is_resumed()
    {
        using var job = new LineFit("rounds.count=40", "rounds.earlyStop=2");

        using var first = await RunAsync(job, static (_, weight) => new() { ["rows"] = 50, ["loss"] = weight });
        job.Options.Resume = true;
        using var again = await job.AgainAsync();

        Assert.Equal(MeanOf(static rows => After(0, rows, 2)), job.Learned, 1e-6);
        Assert.Equal(Enumerable.Repeat(job.Learned, 6), _closedWith);
    }

    [Theory]
    [InlineData(Flat)]
    [InlineData(Tree)]
    [InlineData(Ring)]
    public async Task A_job_without_a_finite_loss_fails_also_when_resumed_and_its_weights_are_written(string topology)
    {
        using var job = new LineFit($"topology={topology}");

        var error = await Assert.ThrowsAsync<JobFailedException>(() =>
            RunAsync(job, static (_, _) => new() { ["rows"] = 50, ["loss"] = double.NaN })
        );

        Assert.Contains("has no finite loss", error.Message, StringComparison.Ordinal);
        Assert.Equal(FedAvg(), job.Learned, 1e-6);
        Assert.Equal(3, job.Log.Lines.Count(static line => line.Contains("without the job's result", StringComparison.Ordinal)));
        job.Options.Resume = true;
        await Assert.ThrowsAsync<JobFailedException>(job.AgainAsync);
    }

    [Theory]
    [InlineData(Flat, "loss", double.PositiveInfinity, "no finite loss on 50 of 150 rows, at '")]
    [InlineData(Tree, "loss", double.NaN, "no finite loss on 50 of 150 rows, at '")]
    [InlineData(Flat, "accuracy", 0.1, "far below")]
    [InlineData(Tree, "accuracy", 0.1, "far below")]
    [InlineData(Ring, "accuracy", 0.1, "1 of 3 trainers")]
    [InlineData(Hybrid, "accuracy", 0.1, "2 of 3 trainers")]
    public async Task A_score_that_hides_the_second_site_has_a_doubt(string topology, string name, double value, string doubt)
    {
        using var job = new LineFit($"topology={topology}");

        using var result = await RunAsync(job, (rows, _) => new() { ["rows"] = 50, [name] = rows == Rows["b"] ? value : 0.9 });

        Assert.Contains(doubt, Assert.Single(result.Doubts), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Flat, 0.5, true)]
    [InlineData(Tree, 0.5, true)]
    [InlineData(Hybrid, 0.5, true)]
    [InlineData(Ring, 0.5, true)]
    [InlineData(Flat, 0.88, false)]
    public async Task A_run_that_ends_clearly_below_its_model_file_has_a_doubt(string topology, double accuracy, bool isDoubted)
    {
        using var job = new LineFit($"topology={topology}");
        job.Options.Overrides["model.path"] = job.PathOf("good.safetensors");
        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = [-0.1f, -0.1f] }).Save(job.PathOf("good.safetensors"));

        using var result = await RunAsync(job, (_, weight) => new() { ["rows"] = 50, ["accuracy"] = weight < 0 ? 0.9 : accuracy });

        Assert.Equal(isDoubted, result.Doubts.Any(static doubt => doubt.StartsWith("the run ends worse", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(4, 3)]
    public async Task Loops_that_stop_learning_get_a_doubt_and_warn_once_in_their_second_idle_round(int rounds, int warnings)
    {
        using var job = new LineFit($"rounds.count={rounds}");

        using var result = await job.RunAsync(
            static (site, weights) =>
                new(new Dictionary<string, float[]> { ["w"] = weights }, 1)
                {
                    Train = round => round.Number == 1 ? Step(site, weights, 2, Rate) : [],
                }
        );

        Assert.Equal(warnings, job.Log.Lines.Count(static line => line.Contains("its weights unchanged", StringComparison.Ordinal)));
        Assert.StartsWith($"round {rounds} has left the model unchanged", result.Doubts[0], StringComparison.Ordinal);
    }

    private Task<FlameEdgeResult> RunAsync(LineFit job, Func<int, float, Dictionary<string, double>> score) =>
        job.RunAsync((site, weights) => Closing(site, weights, () => score(RowsOf(site), weights[0])));

    private OwnTrainer Closing(TrainerSite site, float[] weights, Func<Dictionary<string, double>>? evaluate) =>
        new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
        {
            Train = _ => Step(site, weights, 2, Rate),
            Evaluate = evaluate,
            Close = () => _closedWith.Enqueue(weights[1]),
        };
}
