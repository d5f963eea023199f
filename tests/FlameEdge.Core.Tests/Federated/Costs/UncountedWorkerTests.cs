using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Costs;

/// <summary>A job that has asked a worker and never counted it ends with a doubt.</summary>
[Collection(VirtualClock.Alone)]
public sealed class UncountedWorkerTests
{
    private const string Remedy = "use a codec, a longer rounds.deadline or the asynchronous aggregator";
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 2,
        Quorum = 1,
        Deadline = TimeSpan.FromSeconds(10),
    };

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task A_trainer_that_is_always_late_is_named_with_the_remedy(string graph)
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan(graph, s_rounds), 1, 1, 1, 100);

        var doubt = Assert.Single(DoubtsOf(end));
        Assert.Equal($"the job never learned from trainer_3 (dataset d-3), because the updates came too late: {Remedy}", doubt);
        Assert.StartsWith(doubt, end.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_trainers_of_a_group_that_is_never_counted_are_named()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("tree", s_rounds), 1, 100, 1, 100);

        var doubt = Assert.Single(DoubtsOf(end));
        Assert.Matches(@"from trainer_1 \(dataset d-1.*, trainer_3 \(dataset d-3", doubt);
        Assert.EndsWith(Remedy, doubt, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Eager_rounds_get_their_own_remedy()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("flat", s_rounds with { Eager = true, Quorum = 3 }), 1, 1, 1, 5);

        Assert.Matches("from trainer_3 .* switch off rounds.eager", Assert.Single(DoubtsOf(end)));
    }

    [Fact]
    public async Task An_asynchronous_job_is_not_advised_to_become_one()
    {
        var end = await UnevenJobs.RunAsync(UnevenJobs.Plan("asynchronous", s_rounds with { Count = 6 }), 1, 1, 1, 100);

        Assert.Matches("from trainer_3 .* no update arrived before the job ended: use a codec, raise", Assert.Single(DoubtsOf(end)));
    }

    [Fact]
    public async Task A_trainer_that_was_counted_once_gets_no_doubt()
    {
        var clock = new VirtualClock();
        var trainings = 0;
        var engine = new SoftmaxEngine
        {
            OnTrain = (data, token) => clock.Compute(TimeSpan.FromSeconds(data == "d-3" && ++trainings > 1 ? 100 : 1), token),
        };

        var run = await new InMemoryJob(UnevenJobs.Plan("flat", s_rounds)) { Engine = engine }.RunAsync(clock);

        Assert.Equal([160, 120], run.Rounds.Select(static round => round.Samples));
        Assert.Empty(DoubtsOf(run.End!));
    }

    [Fact]
    public async Task A_trainer_that_was_never_online_was_not_asked()
    {
        var plan = UnevenJobs.Plan("flat", s_rounds);
        var job = new InMemoryJob(plan) { Workers = [.. plan.Workers.SkipLast(1).Select(static worker => worker.Id)] };

        Assert.Empty(DoubtsOf((await job.RunAsync(new VirtualClock())).End!));
    }

    private static IEnumerable<string> DoubtsOf(JobEnd end) =>
        end.Doubts.Where(static doubt => doubt.StartsWith("the job never learned", StringComparison.Ordinal));
}
