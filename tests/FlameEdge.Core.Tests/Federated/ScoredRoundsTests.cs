using System.Text;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

[Collection(VirtualClock.Alone)]
public sealed class ScoredRoundsTests
{
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5,
        Steps = 3,
        BatchSize = null,
    };
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 3,
        Deadline = TimeSpan.FromSeconds(30),
        Patience = TimeSpan.FromSeconds(30),
    };

    public static TheoryData<JobPlan> Plans => [TestJobs.Flat(3, s_rounds, s_training), TestJobs.Ring(3, s_rounds, s_training)];

    [Theory]
    [MemberData(nameof(Plans), DisableDiscoveryEnumeration = true)]
    public async Task Every_score_says_its_rows_and_only_the_newest_record_keeps_the_matrix(JobPlan plan)
    {
        var job = new InMemoryJob(plan);

        var rounds = (await job.RunAsync()).End!.Rounds;

        var rows = TestJobs.Rows(TestJobs.Test);
        Assert.All(rounds, round => Assert.Equal(rows.Count, round.EvaluationRows));
        Assert.Equal([false, false, true], rounds.Select(round => round.Matrix is not null));
        Assert.Equal(rounds[^1].Accuracy, (double)rounds[^1].Matrix!.Right / rows.Count);
        Assert.Equal(
            rows.Labels.ToArray().CountBy(label => label).OrderBy(pair => pair.Key).Select(pair => (long)pair.Value),
            rounds[^1].Matrix!.Classes.Select(one => one.Rows)
        );
        Assert.All(await job.State.ListAsync("rounds", TestContext.Current.CancellationToken), record =>
            Assert.DoesNotContain("matrix", Encoding.UTF8.GetString(record.Value), StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_resumed_job_still_has_the_matrix_of_its_last_round()
    {
        var plan = TestJobs.Flat(3, s_rounds, s_training);
        var state = new MemoryStateStore();
        var first = await new InMemoryJob(plan) { State = state }.RunAsync();

        // The aggregator may end before a trainer has started, which then waits out its patience.
        var again = await new InMemoryJob(plan) { State = state }.RunAsync(new VirtualClock());

        Assert.Equal(first.End!.Rounds[^1].Matrix, again.End!.Rounds[^1].Matrix);
        Assert.NotNull(again.End.Rounds[^1].Matrix);
    }

    [Fact]
    public void A_result_of_an_earlier_version_is_still_read()
    {
        const string old = """
            { "job": "j", "title": "J", "state": "completed", "runtime": "r", "workers": 2, "model": "ab", "rounds": [
              { "round": 1, "outcome": "completed", "accuracy": 0.5, "loss": 1.25, "norm": 1, "samples": 10, "seconds": 1,
                "base": "aa", "model": "ab", "verdicts": [ { "worker": "trainer_0", "verdict": "counted", "samples": 10 } ] } ] }
            """;
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["result.json"], old);

        var round = Assert.Single(JobResult.Read(folder["result.json"]).Rounds);

        Assert.Equal((0.5, 1.25, null, null), (round.Accuracy, round.Loss, round.EvaluationRows, round.Matrix));
    }
}
