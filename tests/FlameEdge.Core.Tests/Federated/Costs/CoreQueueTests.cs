using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Costs;

/// <summary>Four trainers in one process with one core.</summary>
[Collection(VirtualClock.Alone)]
public sealed class CoreQueueTests
{
    // The four trainers together take longer than twice the deadline and the patience.
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 2,
        Quorum = 1,
        Deadline = TimeSpan.FromSeconds(16),
        Patience = TimeSpan.FromSeconds(1),
    };

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task No_trainer_is_late_or_slow_because_it_has_waited_for_the_core(string graph)
    {
        var end = await RunAsync(graph, s_rounds, false, 12, 12, 12, 12);

        Assert.All(end.Rounds.SelectMany(static round => round.Verdicts), static one =>
            Assert.Equal((Verdict.Counted, 12), (one.Verdict, one.Seconds))
        );
        Assert.Equal([48, 96], end.Rounds.Select(static round => round.ElapsedSeconds));
        Assert.Null(end.Delays);
    }

    [Theory]
    [InlineData("flat", false)]
    [InlineData("flat", true)]
    [InlineData("tree", false)]
    [InlineData("tree", true)]
    [InlineData("ring", false)]
    [InlineData("hybrid", false)]
    public async Task Only_the_slow_trainer_is_named_wherever_it_stands_in_the_queue(string graph, bool isSimulated)
    {
        var end = await RunAsync(graph, s_rounds with { Patience = TimeSpan.FromMinutes(1) }, isSimulated, 6, 1, 1, 1);

        Assert.Equal(new WorkerDelay("trainer_0", 2, 10) { Dataset = "d-0" }, Assert.Single(end.Delays ?? []));
    }

    [Fact]
    public async Task A_round_ends_one_deadline_after_a_trainer_has_blocked_the_core()
    {
        var clock = new VirtualClock();
        var started = 0;
        var engine = new SoftmaxEngine
        {
            OnTrain = (_, token) => clock.Compute(TimeSpan.FromSeconds(Interlocked.Increment(ref started) < 4 ? 10 : 40), token),
        };
        var plan = UnevenJobs.Plan("flat", s_rounds with { Count = 1 });

        var round = Assert.Single((await new InMemoryJob(plan) { Engine = engine, Cores = 1 }.RunAsync(clock)).Rounds);

        Assert.Equal(30 + 16, round.Seconds);
        Assert.Single(round.Verdicts, static one => one.Verdict == Verdict.Late);
    }

    private static async Task<JobEnd> RunAsync(string graph, RoundSpec rounds, bool isSimulated, params double[] seconds)
    {
        var clock = new VirtualClock();
        var job = new InMemoryJob(UnevenJobs.Plan(graph, rounds))
        {
            Engine = UnevenJobs.Engine(clock, seconds),
            Cores = 1,
            IsSimulated = isSimulated,
        };
        var end = (await job.RunAsync(clock)).End;
        Assert.NotNull(end);
        return end;
    }
}
