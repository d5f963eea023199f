using FlameEdge.Federated;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

public class RoundHistoryTests
{
    [Fact]
    public async Task A_long_run_keeps_its_newest_records_in_memory_and_has_all_at_its_end()
    {
        var checkpoints = new Checkpoints(new MemoryStateStore(), new WorkerId("aggregator_0"));
        var history = new RoundHistory(checkpoints);
        for (var round = 1; round <= 1500; round++)
        {
            var result = new RoundResult
            {
                Round = round,
                Outcome = round % 3 == 0 ? RoundOutcome.NoQuorum : RoundOutcome.Completed,
                Base = "b",
                Model = "m",
                Verdicts = [],
                Accuracy = 0.5,
            };
            await checkpoints.SaveAsync(
                new Checkpoint
                {
                    Run = "run",
                    Round = round,
                    Blob = "blob",
                    Samples = [],
                },
                result,
                [],
                TestContext.Current.CancellationToken
            );
            history.Add(result);
        }

        Assert.Equal((1500, 1000, 1500), (history.Count, history.Completed, history[^1].Round));
        Assert.Throws<ArgumentOutOfRangeException>(() => history[499]);

        history[^1] = history[^1] with { Accuracy = 0.7 };
        var all = await history.AllAsync(TestContext.Current.CancellationToken);
        Assert.Equal(Enumerable.Range(1, 1500), all.Select(round => round.Round));
        Assert.Equal((0.5, 0.7), (all[0].Accuracy, all[^1].Accuracy));
    }
}
