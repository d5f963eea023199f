using System.Diagnostics.CodeAnalysis;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Federated.Costs;

/// <summary>The seconds in a result, and the workers that it names for them.</summary>
[Collection(VirtualClock.Alone)]
public sealed class RoundDelayTests
{
    [Fact]
    public async Task A_counted_verdict_has_the_seconds_of_its_worker()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("flat", new() { Count = 2 }), 1, 2, 3, 4);

        Assert.All(end.Rounds, static round => Assert.Equal([1, 2, 3, 4], round.Verdicts.Select(static one => one.Seconds)));
        Assert.Equal([4, 8], end.Rounds.Select(static round => round.ElapsedSeconds));
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task The_slow_trainer_alone_is_named_with_the_time_that_it_cost(string graph)
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan(graph, new() { Count = 3 }), 1, 1, 1, 6);

        Assert.Equal(new WorkerDelay("trainer_3", 3, 15) { Dataset = "d-3" }, Assert.Single(end.Delays!));
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task Trainers_of_about_the_same_speed_are_not_named(string graph) =>
        Assert.Null((await UnevenJobs.RunAsync(UnevenJobs.Plan(graph, new() { Count = 3 }), 10, 11, 10, 12)).Delays);

    [Fact]
    public async Task A_middle_aggregator_is_named_if_all_its_trainers_are_slow()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("tree", new() { Count = 3 }), 1, 6, 1, 6);

        Assert.Equal(new WorkerDelay("middle_1", 3, 15), Assert.Single(end.Delays!));
    }

    [Fact]
    public async Task A_late_trainer_has_cost_the_time_until_the_deadline()
    {
        var plan = UnevenJobs.Plan(
            "flat",
            new()
            {
                Count = 2,
                Quorum = 3,
                Deadline = TimeSpan.FromSeconds(10),
            }
        );

        var end = await UnevenJobs.RunAsync(plan, 1, 1, 1, 100);

        Assert.Equal(new WorkerDelay("trainer_3", 2, 18) { Dataset = "d-3" }, Assert.Single(end.Delays!));
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    [SuppressMessage("ApiDesign", "RS0030", Justification = "The sleep is what a busy machine does to a thread.")]
    public async Task A_trainer_whose_thread_pauses_after_its_training_has_cost_no_time(string graph)
    {
        var clock = new VirtualClock();
        var engine = new SoftmaxEngine
        {
            OnTrain = (_, token) => clock.Compute(TimeSpan.FromSeconds(1), token),
            OnTrained = static (data, _) => Thread.Sleep(data == "d-0" ? 5 : 0),
        };
        var plan = UnevenJobs.Plan(graph, new() { Count = 3, Deadline = TimeSpan.FromSeconds(10) });

        var end = (await new InMemoryJob(plan) { Engine = engine }.RunAsync(clock)).End!;

        Assert.Null(end.Delays);
        Assert.Equal([1, 2, 3], end.Rounds.Select(static round => round.ElapsedSeconds));
    }

    [Fact]
    public async Task Asynchronous_steps_have_seconds_and_wait_for_no_trainer()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("asynchronous", new() { Count = 10 }), 1, 1, 1, 2.5);

        var slow = end.Rounds.SelectMany(static round => round.Verdicts).Where(static one => one is { Worker: "trainer_3", Samples: > 0 });
        Assert.Equal(2.5, slow.First().Seconds);
        Assert.Null(end.Delays);
    }

    [Fact]
    public async Task A_replay_does_not_name_the_delays_of_the_former_run()
    {
        var plan = UnevenJobs.Plan("flat", new() { Count = 2 });
        var former = await UnevenJobs.RunAsync(plan, 1, 1, 1, 6);
        var result = new JobResult
        {
            Job = "j",
            Title = "j",
            State = former.State,
            Runtime = "",
            Workers = plan.Workers.Count,
            Model = "",
            Rounds = former.Rounds,
        };

        var replay = await new InMemoryJob(plan) { Load = UnevenJobs.Rows, Replay = new(result) }.RunAsync(new VirtualClock());

        Assert.NotNull(former.Delays);
        Assert.Null(replay.End!.Delays);
    }
}
