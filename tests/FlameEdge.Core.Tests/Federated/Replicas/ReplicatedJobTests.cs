using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Replicas;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated.Coordination;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>Whole jobs whose trainers share themselves out over like aggregators, without a coordinator.</summary>
[Collection(VirtualClock.Alone)]
public class ReplicatedJobTests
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
        Deadline = TimeSpan.FromSeconds(20),
        Patience = TimeSpan.FromSeconds(20),
    };
    private static readonly WorkerId s_second = ReplicatedJobs.Middle(1);

    private readonly VirtualClock _clock = new();

    [Fact]
    public async Task Every_trainer_counts_once_by_the_replica_of_its_choice_and_the_model_is_that_of_the_flat_job()
    {
        var flat = await new InMemoryJob(TestJobs.Flat(12, s_rounds, s_training)).RunAsync(TestContext.Current.CancellationToken);
        var shared = await new InMemoryJob(ReplicatedJobs.Plan(12, 3, s_rounds, s_training)).RunAsync(_clock);

        Assert.Equal("completed", shared.End!.State);
        Assert.All(flat.Rounds.Zip(shared.Rounds), pair => Assert.Equal(pair.First.Loss!.Value, pair.Second.Loss!.Value, 1e-6));
        Assert.All(flat.End!.Model.Values.ToArray().Zip(shared.End.Model.Values.ToArray()), pair =>
            Assert.Equal(pair.First, pair.Second, 1e-6f)
        );
        Assert.All(shared.Rounds, round => Assert.Equal(12 * 40, round.Samples));

        // All replicas are seen before the first round is over.
        List<WorkerId> replicas = [.. Enumerable.Range(0, 3).Select(ReplicatedJobs.Middle)];
        foreach (var verdict in shared.Rounds[^1].Verdicts.Where(verdict => verdict.Via is not null))
        {
            Assert.Equal(Rendezvous.Of(new(verdict.Worker), replicas)!.Value.Value, verdict.Via);
        }
    }

    [Theory]
    [InlineData(Programs.Aggregator, Programs.MiddleAggregator)]
    [InlineData(Programs.AsynchronousAggregator, Programs.MiddleAggregator)]
    [InlineData(Programs.AsynchronousAggregator, Programs.AsynchronousAggregator)]
    public async Task A_replica_that_nobody_chose_holds_nobody_up(string top, string middle)
    {
        var plan = ReplicatedJobs.Plan(1, 2, s_rounds with { Count = 3 }, s_training, top, middle);
        var chosen = Rendezvous.Of(new("trainer_0"), [ReplicatedJobs.Middle(0), s_second])!.Value.Value;

        var observer = await new InMemoryJob(plan).RunAsync(_clock);

        Assert.Equal("completed", observer.End!.State);
        Assert.InRange(observer.Rounds.Sum(round => round.Seconds), 0, 10);
        Assert.All(observer.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
        if (top == Programs.Aggregator)
        {
            var last = observer.Rounds[^1].Verdicts;
            Assert.Equal(Verdict.Counted, last.Single(verdict => verdict.Worker == chosen).Verdict);
            Assert.Equal(
                (Verdict.NotSelected, "it had no trainer in this round"),
                (
                    last.Single(verdict => verdict.Worker.StartsWith("middle", StringComparison.Ordinal) && verdict.Worker != chosen)
                        is var idle
                        ? (idle.Verdict, idle.Reason)
                        : default
                )
            );
        }
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(Programs.Aggregator, Programs.MiddleAggregator)]
    [InlineData(Programs.AsynchronousAggregator, Programs.AsynchronousAggregator)]
    public async Task The_trainers_of_a_replica_that_dies_go_to_the_others_and_come_back_with_it(string top, string middle)
    {
        var plan = ReplicatedJobs.Plan(8, 2, s_rounds with { Count = 60 }, s_training, top, middle);
        var hub = new MemoryHub();
        var state = new MemoryStateStore();
        using var death = new CancellationTokenSource();
        var died = new TaskCompletionSource();
        var back = new TaskCompletionSource();
        var backIn = 0;
        var observer = new RecordingObserver
        {
            OnRound = round =>
            {
                // The rounds around its absence wait for it to have gone, and to be back.
                if (round.Round == 3)
                {
                    death.Cancel();
                    died.Task.Wait(Eventually.Limit);
                }

                if (backIn == 0 && round.Round > 6 && Counted(round).Exists(verdict => verdict.Via == s_second.Value))
                {
                    backIn = round.Round;
                }

                if (round.Round == 7)
                {
                    back.Task.Wait(Eventually.Limit);
                }
            },
        };
        var first = new InMemoryJob(plan)
        {
            Workers = [s_second],
            Hub = hub,
            State = state,
            Time = _clock,
        }.RunAsync(death.Token);
        var others = new InMemoryJob(plan)
        {
            Workers = ReplicatedJobs.Others(plan, s_second),
            Hub = hub,
            Observer = observer,
            Time = _clock,

            // Training takes time on the clock, so the steps cannot outrun the replica that comes back.
            Engine = new SoftmaxEngine { OnTrain = (_, token) => _clock.Compute(TimeSpan.FromMilliseconds(1), token) },
        };
        var again = new InMemoryJob(plan)
        {
            Workers = [s_second],
            Hub = hub,
            State = state,
            Time = _clock,
            Around = NoticingJoin(back),
        };

        await _clock.RunAsync(Task.WhenAll(others.RunAsync(TestContext.Current.CancellationToken), RestartAsync()));

        Assert.Equal("completed", observer.End!.State);
        Assert.All(observer.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
        Assert.InRange(observer.Rounds.Sum(round => round.Seconds), 0, 15);
        Assert.InRange(backIn, 7, 59);
        if (top != Programs.Aggregator)
        {
            return;
        }

        Assert.All(observer.Rounds, round =>
            Assert.Equal(8, round.Verdicts.Count(verdict => verdict.Worker.StartsWith("trainer_", StringComparison.Ordinal)))
        );
        Assert.All(observer.Rounds, round => Assert.Equal(round.Samples, 40 * Counted(round).Count));

        // A round that is under way while it dies or comes back may miss those who change.
        Assert.All(observer.Rounds.Where(round => round.Round is not (4 or 5) && Math.Abs(round.Round - backIn) > 1), round =>
            Assert.Equal(8, Counted(round).Count)
        );
        Assert.All(observer.Rounds.Where(round => round.Round is 5 or 6), round =>
            Assert.All(Counted(round), verdict => Assert.NotEqual(s_second.Value, verdict.Via))
        );
        Assert.Equal(Places(observer.Rounds[1]), Places(observer.Rounds[^1]));

        async Task RestartAsync()
        {
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
            died.SetResult();
            await Eventually.HoldsAsync(() => observer.Rounds.Count >= 6);
            await again.RunAsync(TestContext.Current.CancellationToken);
        }

        static IEnumerable<(string, string?)> Places(RoundResult round) => Counted(round).Select(verdict => (verdict.Worker, verdict.Via));
    }

    [Fact]
    public async Task Trainers_that_are_slow_to_change_to_a_replica_that_comes_later_are_counted_in_the_first_round()
    {
        var job = new InMemoryJob(ReplicatedJobs.Plan(12, 2, s_rounds, s_training))
        {
            Around = inner => new SlowLinks(
                inner,
                _clock,
                static (_, _) => default,
                static (worker, card) =>
                    TimeSpan.FromMilliseconds(
                        card.Replica?.With != s_second.Value ? 0
                        : worker == s_second ? 200
                        : 300
                    )
            ),
        };

        var observer = await job.RunAsync(_clock);

        Assert.All(observer.Rounds, round => Assert.Equal(12, Counted(round).Count));
        Assert.NotInRange(Counted(observer.Rounds[0]).Count(verdict => verdict.Via == s_second.Value), 0, 0);
        Assert.InRange(observer.Rounds.Sum(round => round.Seconds), 0, 5);
    }

    [Theory]
    [InlineData(Programs.MiddleAggregator)]
    [InlineData(Programs.AsynchronousAggregator)]
    public async Task A_replica_goes_on_to_the_next_model_for_a_trainer_that_gave_its_update_to_another(string middle)
    {
        var plan = ReplicatedJobs.Plan(1, 2, s_rounds with { Count = 3 }, s_training, Programs.AsynchronousAggregator, middle);
        var chosen = Rendezvous.Of(new("trainer_0"), [ReplicatedJobs.Middle(0), s_second])!.Value;
        var job = new InMemoryJob(plan)
        {
            // The one it would choose comes while it is at work with the other, and has the same model.
            Around = inner => new SlowLinks(
                inner,
                _clock,
                (to, kind) =>
                    TimeSpan.FromMilliseconds(
                        kind == MessageKind.Update && to != chosen && to.Value.StartsWith("middle", StringComparison.Ordinal) ? 800 : 0
                    ),
                (worker, card) => TimeSpan.FromMilliseconds(worker == chosen && card.Replica is not null ? 300 : 0)
            ),
        };

        var observer = await job.RunAsync(_clock);

        Assert.Equal("completed", observer.End!.State);
        Assert.InRange(observer.Rounds.Sum(round => round.Seconds), 0.8, 10);
        Assert.All(observer.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
    }

    [Fact]
    public async Task The_same_is_counted_again_in_a_replay()
    {
        var plan = ReplicatedJobs.Plan(6, 2, s_rounds, s_training);
        var first = await new InMemoryJob(plan).RunAsync(TestContext.Current.CancellationToken);
        var result = new JobResult
        {
            Job = "test-job",
            Title = "test job",
            State = "completed",
            Runtime = "test",
            Workers = 9,
            Model = first.Rounds[^1].Model,
            Rounds = first.Rounds,
        };

        var again = await new InMemoryJob(plan) { Replay = new ReplayScript(result) }.RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(first.Rounds.Select(round => round.Model), again.Rounds.Select(round => round.Model));
    }

    private Func<IChannelBackend, IChannelBackend> NoticingJoin(TaskCompletionSource joined) =>
        inner => new SlowLinks(
            inner,
            _clock,
            static (_, _) => default,
            (_, card) =>
            {
                if (card.Replica is not null)
                {
                    joined.TrySetResult();
                }

                return TimeSpan.Zero;
            }
        );

    private static List<WorkerVerdict> Counted(RoundResult round) =>
        [.. round.Verdicts.Where(verdict => verdict is { Verdict: Verdict.Counted, Via: not null })];
}
