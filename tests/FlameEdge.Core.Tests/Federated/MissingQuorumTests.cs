using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>
/// Rounds of a fleet while a device is away: each worker runs apart, and starts again where too few are there, as agents do.
/// </summary>
[Collection(VirtualClock.Alone)]
public class MissingQuorumTests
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
        Deadline = TimeSpan.FromSeconds(60),
        Patience = TimeSpan.FromSeconds(60),
        WaitsForQuorum = true,
    };

    private readonly VirtualClock _clock = new();

    public static TheoryData<string> Shapes => ["flat", "tree", "fedavgm", "scaffold", "secure"];

    [Theory]
    [Trait("group", "all")]
    [MemberData(nameof(Shapes))]
    public async Task A_round_that_lacks_its_quorum_is_repeated_to_the_bits_of_an_undisturbed_run(string shape)
    {
        var undisturbed = await new InMemoryJob(Plan(shape, s_rounds)).RunAsync();

        var (observer, repeats) = await RunApartAsync(Plan(shape, s_rounds), "trainer_1");

        Assert.True(repeats > 0, "no round was repeated");
        Assert.Equal("completed", observer.End!.State);
        Assert.All(observer.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
        Assert.Equal([1, 2, 3, 4], observer.Rounds.Select(round => round.Round));
        if (shape != "secure")
        {
            Assert.Equal(undisturbed.Rounds.Select(round => round.Model), observer.Rounds.Select(round => round.Model));
        }
        else
        {
            // Masked values are rounded to another fixed point.
            Assert.Equal(undisturbed.Rounds.Select(round => round.Samples), observer.Rounds.Select(round => round.Samples));
        }
    }

    [Fact]
    public async Task Updates_that_are_refused_still_count_as_failures()
    {
        var rounds = s_rounds with { MaxFailures = 2 };
        var engine = new SoftmaxEngine { OnTrained = (_, values) => values[0] = float.NaN };

        var error = await Assert.ThrowsAsync<JobFailedException>(() =>
            new InMemoryJob(TestJobs.Flat(2, rounds, s_training)) { Engine = engine }.RunAsync()
        );

        Assert.Contains("learning diverged", error.Message, StringComparison.Ordinal);
    }

    private static JobPlan Plan(string shape, RoundSpec rounds)
    {
        var plan = shape == "tree" ? TestJobs.Tree(4, 2, rounds, s_training) : TestJobs.Flat(4, rounds, s_training);
        return shape switch
        {
            "fedavgm" or "scaffold" => new(plan.Job with { Optimizer = plan.Job.Optimizer with { Kind = shape } }, plan.Workers),
            "secure" => new(plan.Job with { SecureAggregation = new() }, plan.Workers),
            _ => plan,
        };
    }

    // One worker leaves after the first round, and returns when the others have missed it.
    private async Task<(RecordingObserver Observer, int Repeats)> RunApartAsync(JobPlan plan, string away)
    {
        var repeats = 0;
        var waited = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var leaving = new CancellationTokenSource();
        var observer = new RecordingObserver { OnRound = round => leaving.Cancel() };
        var hub = new MemoryHub();
        await _clock.RunAsync(Task.WhenAll(plan.Workers.Select(worker => Task.Run(() => RunAsync(worker.Id, new MemoryStateStore())))));
        return (observer, repeats);

        async Task RunAsync(WorkerId worker, MemoryStateStore state)
        {
            var isAway = worker.Value == away;
            for (var isOver = false; !isOver; )
            {
                try
                {
                    var job = new InMemoryJob(plan)
                    {
                        Hub = hub,
                        Workers = [worker],
                        State = state,
                        Observer = observer,
                        Time = _clock,
                    };
                    await job.RunAsync(isAway ? leaving.Token : CancellationToken.None);
                    isOver = true;
                }
                catch (QuorumMissingException)
                {
                    Interlocked.Increment(ref repeats);
                    waited.TrySetResult();
                }
                catch (OperationCanceledException) when (isAway)
                {
                    isAway = false;
                    await waited.Task;
                }
            }
        }
    }
}
