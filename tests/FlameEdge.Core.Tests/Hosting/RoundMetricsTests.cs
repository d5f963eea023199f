using System.Collections.Concurrent;
using System.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

/// <summary>What a job's rounds leave for monitoring.</summary>
public sealed class RoundMetricsTests
{
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5,
        Steps = 3,
        BatchSize = null,
    };
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 4,
        Deadline = LongRounds.Deadline,
        Patience = TimeSpan.FromSeconds(30),
    };

    [Fact]
    public async Task Each_round_is_measured_with_its_score_and_its_updates()
    {
        using var probe = new MetricsProbe();

        var observer = await new InMemoryJob(Named("measured")).RunAsync();

        Assert.Equal(observer.Rounds.Select(round => round.Seconds), Read("flameedge.round.duration"));
        Assert.Equal(observer.Rounds.Select(round => round.Accuracy!.Value), Read("flameedge.round.accuracy"));
        Assert.Equal(observer.Rounds.Select(round => round.Loss!.Value), Read("flameedge.round.loss"));
        Assert.Equal(
            12,
            probe
                .Read("flameedge.updates", "flameedge.job.name", "measured")
                .Where(one => one.Tags.Contains("flameedge.update.verdict=counted"))
                .Sum(one => one.Value)
        );
        Assert.True(probe.Read("flameedge.training.duration", "flameedge.runtime.name", new SoftmaxEngine().Name).Count >= 12);

        IEnumerable<double> Read(string instrument) => probe.Read(instrument, "flameedge.job.name", "measured").Select(one => one.Value);
    }

    [Fact]
    public async Task Each_round_is_a_trace_with_the_training_of_every_worker_and_the_intake_of_its_update()
    {
        var ended = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "FlameEdge",
            Sample = (ref ActivityCreationOptions<ActivityContext> options) =>
                options.Tags?.Contains(new("flameedge.job.name", "traced")) == true
                    ? ActivitySamplingResult.AllData
                    : ActivitySamplingResult.None,
            ActivityStopped = ended.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var around = new Activity("the program's own").Start();

        await new InMemoryJob(Named("traced")).RunAsync();

        var traces = ended.GroupBy(activity => activity.TraceId).ToList();
        Assert.Equal(4, traces.Count);
        Assert.DoesNotContain(traces, trace => trace.Key == around.TraceId);
        Assert.All(traces, trace =>
        {
            var round = Assert.Single(trace, activity => activity.OperationName == "round");
            var trained = trace.Where(activity => activity.OperationName == "train").ToList();
            Assert.Equal(
                ["trainer_0", "trainer_1", "trainer_2"],
                trained.Select(activity => (string)activity.GetTagItem("flameedge.worker.name")!).Order(StringComparer.Ordinal)
            );
            Assert.All(trained, activity => Assert.Equal(round.SpanId, activity.ParentSpanId));
            Assert.Equal(
                trained.Select(activity => activity.SpanId.ToHexString()).Order(StringComparer.Ordinal),
                trace
                    .Where(activity => activity.OperationName == "update")
                    .Select(activity => activity.ParentSpanId.ToHexString())
                    .Order(StringComparer.Ordinal)
            );
        });
    }

    private static JobPlan Named(string name)
    {
        var plan = TestJobs.Flat(3, s_rounds, s_training);
        return new(plan.Job with { Name = new(name) }, plan.Workers);
    }
}
