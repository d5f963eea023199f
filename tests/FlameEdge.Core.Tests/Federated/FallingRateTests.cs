using FlameEdge.Hosting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary><c>training.learningRateDecay</c>.</summary>
public class FallingRateTests
{
    private static readonly TrainingSpec s_training = new() { LearningRate = 0.4, Steps = 2 };

    [Fact]
    public void The_shares_are_those_of_PyTorch_for_ExponentialLR_and_CosineAnnealingLR()
    {
        Assert.Equal([1, 0.5, 0.25, 0.125], Enumerable.Range(1, 4).Select(round => new LearningRateDecay(0.5).ShareIn(round, 4)));
        Assert.Equal(
            [1, 0.8536, 0.5, 0.1464],
            Enumerable.Range(1, 4).Select(round => Math.Round(new LearningRateDecay(Factor: null).ShareIn(round, 4), 4))
        );
    }

    [Theory]
    [InlineData("fedavg")]
    [InlineData("scaffold")]
    [InlineData("fednova")]
    public async Task One_trainer_makes_the_steps_of_each_rounds_rate(string optimizer)
    {
        var plan = TestJobs.Flat(1, new() { Count = 3 }, s_training with { LearningRateDecay = new(0.5) });
        var rows = TestJobs.Rows(TestJobs.Data(0));
        var expected = new float[(rows.FeatureCount + 1) * rows.ClassCount];
        foreach (var rate in new[] { 0.4, 0.2, 0.1 })
        {
            using var trainer = new SoftmaxEngine().Open(
                new() { Kind = "softmax" },
                rows.SampleShape,
                rows.ClassCount,
                s_training with
                {
                    LearningRate = rate,
                }
            );
            trainer.Load(expected);
            trainer.Train(rows, 0, TestContext.Current.CancellationToken);
            trainer.Save(expected);
        }

        var run = await new InMemoryJob(new(plan.Job with { Optimizer = new() { Kind = optimizer } }, plan.Workers)).RunAsync(
            TestContext.Current.CancellationToken
        );

        Assert.Equal(expected, run.End?.Model.Values.ToArray(), Testing.Models.TestModels.Close(1e-5));
    }

    [Fact]
    public async Task A_resumed_run_has_the_same_bits()
    {
        var plan = TestJobs.Flat(2, new() { Count = 6 }, s_training with { LearningRateDecay = new(Factor: null) });
        var whole = await new InMemoryJob(plan).RunAsync(TestContext.Current.CancellationToken);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var first = new InMemoryJob(plan) { Observer = new() { OnRound = _ => stop.Cancel() } };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first.RunAsync(stop.Token));

        var resumed = await new InMemoryJob(plan) { State = first.State }.RunAsync(TestContext.Current.CancellationToken);

        Assert.InRange(resumed.Rounds.Count, 1, 5);
        Assert.Equal(whole.Rounds[^1].Model, resumed.Rounds[^1].Model);
        Assert.NotEqual(JobFingerprint.Of(TestJobs.Flat(2, new() { Count = 6 }, s_training)), JobFingerprint.Of(plan));
    }
}
