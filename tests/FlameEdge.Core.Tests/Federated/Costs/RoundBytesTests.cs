using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Federated.Costs;

/// <summary>The bytes in a result, against the number of models that each graph has to move.</summary>
[Collection(VirtualClock.Alone)]
public sealed class RoundBytesTests
{
    // A sum in a ring of N moves 2(N - 1) models. Below an aggregator, the leader also passes the model on to the others.
    [Theory]
    [InlineData("flat", "param 4 up, 4 down")]
    [InlineData("tree", "param 4 up, 4 down; global 2 up, 2 down")]
    [InlineData("ring", "param 6 up, 6 down")]
    [InlineData("hybrid", "ring 6 up, 6 down; global 2 up, 2 down")]
    public async Task Each_level_of_a_graph_has_the_models_that_cross_it(string graph, string models)
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan(graph, new() { Count = 3 }), 1, 1, 1, 1);

        var levels = end.Rounds[^1].Traffic!.Select(static one => $"{one.Key} {Models(one.Value.Up)} up, {Models(one.Value.Down)} down");
        Assert.Equal(models, string.Join("; ", levels));
    }

    [Fact]
    public async Task The_last_round_has_each_workers_bytes_of_the_whole_run()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("tree", new() { Count = 3 }), 1, 1, 1, 1);

        Assert.Equal(
            ["aggregator_0 global 3 6", "middle_0 global 3 3", "middle_0 param 3 6", "trainer_0 param 3 3"],
            end.Rounds[^1].WorkerTraffic!.Where(static one => one.Worker.EndsWith("_0", StringComparison.Ordinal)).Select(TextOf)
        );
        Assert.All(end.Rounds.SkipLast(1), static round => Assert.Null(round.WorkerTraffic));
    }

    [Fact]
    public async Task Asynchronous_steps_lose_no_update_that_arrives_between_them()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("asynchronous", new() { Count = 10 }), 1, 1, 1, 1);

        // Each step counts two updates. Each trainer may have sent one more.
        Assert.InRange(Models(end.Rounds.Sum(static round => round.BytesUp)), 20, 24);
        Assert.InRange(Models(end.Rounds.Sum(static round => round.Traffic!["param"].Up)), 20, 24);
    }

    [Fact]
    public async Task A_late_trainer_has_received_its_models_all_the_same()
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

        Assert.Contains("trainer_3 param 0 2", end.Rounds[^1].WorkerTraffic!.Select(TextOf), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_resumed_run_continues_its_totals_without_the_time_of_the_stop()
    {
        var clock = new VirtualClock();
        var state = new MemoryStateStore();
        InMemoryJob Job(int rounds) =>
            new(UnevenJobs.Plan("flat", new() { Count = rounds }))
            {
                Engine = UnevenJobs.Engine(clock, 1, 1, 1, 1),
                Load = UnevenJobs.Rows,
                State = state,
            };
        await Job(2).RunAsync(clock);
        clock.Pass(TimeSpan.FromHours(1));

        var last = (await Job(3).RunAsync(clock)).End!.Rounds[^1];

        Assert.Equal(3, last.ElapsedSeconds);
        Assert.Contains("trainer_0 param 3 3", last.WorkerTraffic!.Select(TextOf), StringComparer.Ordinal);
    }

    private static string TextOf(WorkerTraffic one) => $"{one.Worker} {one.Channel} {Models(one.Sent)} {Models(one.Received)}";

    private static int Models(long bytes) => (int)Math.Round((double)bytes / UnevenJobs.ModelBytes);
}
