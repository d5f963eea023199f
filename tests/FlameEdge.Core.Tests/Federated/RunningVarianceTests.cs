using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>Running variances may be large, and are never negative.</summary>
public class RunningVarianceTests
{
    private static readonly RoundSpec s_rounds = new() { Count = 1 };

    [Theory]
    [InlineData("flat", 3e9f)]
    [InlineData("tree", 5400f)]
    [InlineData("ring", 5400f)]
    [InlineData("flat", -0.75f)]
    public async Task The_model_has_the_magnitude_of_the_trainers_variance(string topology, float variance)
    {
        var plan = topology switch
        {
            "flat" => TestJobs.Flat(2, s_rounds, new()),
            "tree" => TestJobs.Tree(4, 2, s_rounds, new()),
            _ => TestJobs.Ring(2, s_rounds, new()),
        };
        var engine = new SoftmaxEngine { HasVariances = true, OnTrained = (_, values) => values[^1] = variance };

        // This engine takes the variance for the bias of the last class. On other rows, the run would fail as diverged.
        var test = TestJobs.Rows(TestJobs.Test);
        var scored = test.Of([.. Enumerable.Range(0, test.Count).Where(row => test.Labels.Span[row] == test.ClassCount - 1)]);
        var job = new InMemoryJob(plan) { Engine = engine, Load = spec => spec.Id == TestJobs.Test ? scored : TestJobs.Rows(spec.Id) };

        var run = await job.RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(Math.Abs(variance), run.End?.Model.Values.ToArray()[^1]);
    }

    [Fact]
    public async Task A_weight_of_that_size_is_still_refused()
    {
        var engine = new SoftmaxEngine { HasVariances = true, OnTrained = (_, values) => values[0] = 5400 };
        var job = new InMemoryJob(TestJobs.Flat(2, s_rounds, new())) { Engine = engine };

        await Assert.ThrowsAsync<JobFailedException>(() => job.RunAsync(TestContext.Current.CancellationToken));

        Assert.Contains("rounds.largestValue", job.Observer.Rounds[0].Verdicts[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_run_whose_last_model_has_no_finite_loss_fails(bool isRing)
    {
        var test = TestJobs.Rows(TestJobs.Test);
        var broken = new Models.Dataset(
            "test",
            test.SampleShape,
            test.ClassCount,
            Array.ConvertAll(test.Features.ToArray(), static _ => float.NaN),
            test.Labels
        );
        var job = new InMemoryJob(isRing ? TestJobs.Ring(2, s_rounds, new()) : TestJobs.Flat(2, s_rounds, new()))
        {
            Load = spec => spec.Id == TestJobs.Test ? broken : TestJobs.Rows(spec.Id),
        };

        var failure = await Assert.ThrowsAsync<JobFailedException>(() => job.RunAsync(TestContext.Current.CancellationToken));

        Assert.Contains("the model of round 1 has no finite loss", failure.Message, StringComparison.Ordinal);
    }
}
