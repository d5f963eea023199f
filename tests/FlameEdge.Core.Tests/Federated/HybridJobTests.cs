using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

[Collection(VirtualClock.Alone)]
public class HybridJobTests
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

    private readonly VirtualClock _clock = new();

    [Theory]
    [InlineData(4, 2)]
    [InlineData(5, 2)]
    [InlineData(3, 3)]
    [InlineData(4, 3)]
    public async Task Groups_come_to_the_model_that_an_aggregator_makes_of_all_single_updates(int trainers, int groups)
    {
        var classical = await new InMemoryJob(TestJobs.Flat(trainers, s_rounds, s_training)) { Load = Uneven }.RunAsync();
        var hybrid = await new InMemoryJob(TestJobs.Hybrid(trainers, groups, s_rounds, s_training)) { Load = Uneven }.RunAsync();

        Assert.Equal("completed", hybrid.End!.State);
        AssertNear(classical.End!.Model.Values.ToArray(), hybrid.End.Model.Values.ToArray());
        Assert.Equal(classical.Rounds.Select(round => round.Accuracy), hybrid.Rounds.Select(round => round.Accuracy));
        Assert.All(classical.Rounds.Zip(hybrid.Rounds), pair =>
            Assert.Equal(pair.First.TrainingLoss!.Value, pair.Second.TrainingLoss!.Value, 1e-5)
        );

        // The record says the same of everybody, whoever brought it.
        Assert.Equal(
            classical.Rounds.SelectMany(round =>
                round.Verdicts.Select(verdict => (round.Round, verdict.Worker, verdict.Verdict, verdict.Samples, verdict.Via))
            ),
            hybrid.Rounds.SelectMany(round =>
                round.Verdicts.Select(verdict => (round.Round, verdict.Worker, verdict.Verdict, verdict.Samples, verdict.Via))
            )
        );
    }

    [Fact]
    public async Task Groups_below_an_aggregator_in_the_middle_come_to_the_classical_model_too()
    {
        var plan = Expansion.Expand(
            JobTexts.Sound(
                """
                { "job": "tiers", "backend": "memory", "seed": 5, "datasets": [ "d-0", "d-1", "d-2", "d-3", "d-4", "test" ], "evaluation": "test",
                  "model": { "kind": "softmax" }, "training": { "learningRate": 0.5, "steps": 3, "batchSize": "all" },
                    "rounds": { "count": 3, "deadline": "30s", "patience": "30s" },
                  "topology": {
                    "roles": [ { "name": "trainer", "isDataConsumer": true, "datasets": { "a": [ "d-0", "d-1" ], "b": [ "d-2" ], "c": [ "d-3", "d-4" ] },
                                 "groupAssociation": [ { "ring": "a", "low": "west" }, { "ring": "b", "low": "west" }, { "ring": "c", "low": "east" } ] },
                               { "name": "middle" }, { "name": "aggregator" } ],
                    "channels": [ { "name": "ring", "pair": [ "trainer", "trainer" ], "groupBy": [ "a", "b", "c" ] },
                                  { "name": "low", "pair": [ "trainer", "middle" ], "groupBy": [ "west", "east" ] },
                                  { "name": "high", "pair": [ "middle", "aggregator" ] } ] } }
                """
            )
        );

        var classical = await new InMemoryJob(TestJobs.Flat(5, s_rounds, s_training)) { Load = Uneven }.RunAsync();
        var tiers = await new InMemoryJob(plan) { Load = Uneven }.RunAsync();

        AssertNear(classical.End!.Model.Values.ToArray(), tiers.End!.Model.Values.ToArray());
        Assert.All(tiers.Rounds, round => Assert.Equal(7, round.Verdicts.Count(verdict => verdict.Verdict == Verdict.Counted)));
        Assert.All(tiers.Rounds, round =>
            Assert.Equal(round.Samples, round.Verdicts.Where(verdict => verdict.Via is not null).Sum(verdict => verdict.Samples))
        );
    }

    [Fact]
    public async Task One_update_of_each_group_goes_up_in_a_round()
    {
        var observer = await new InMemoryJob(TestJobs.Hybrid(6, 2, s_rounds, s_training)).RunAsync();

        // Six values of float32 behind a header of 48 bytes, from each of two groups.
        Assert.All(observer.Rounds, round => Assert.Equal(2 * (48 + 24), round.UpdateBytes!.After));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task Where_a_member_is_lost_in_the_midst_of_a_round_its_group_goes_on_and_nothing_counts_twice(int victim)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var plan = TestJobs.Hybrid(5, 2, s_rounds with { Count = 4, QuorumShare = 0.6 }, s_training);
        var lost = WorkerId.Of(new("trainer"), victim);
        var hub = new MemoryHub();
        var state = new MemoryStateStore();
        using var death = new CancellationTokenSource();
        using var gone = new ManualResetEventSlim();

        // It dies in its second training, and is back only when the job is over.
        var calls = 0;
        var engine = new SoftmaxEngine
        {
            OnTrain = (data, _) =>
            {
                if (data == $"d-{victim}" && ++calls == 2)
                {
                    death.Cancel();
                    gone.Wait(Eventually.Limit, CancellationToken.None);
                }
            },
        };
        var others = new InMemoryJob(plan)
        {
            Hub = hub,
            State = state,
            Engine = engine,
            Workers = [.. plan.Workers.Select(worker => worker.Id).Where(id => id != lost)],
        }.RunAsync(cancellationToken);
        var first = new InMemoryJob(plan)
        {
            Hub = hub,
            State = state,
            Engine = engine,
            Workers = [lost],
        }.RunAsync(death.Token);
        await Task.Run(() => death.Token.WaitHandle.WaitOne(TimeSpan.FromSeconds(30)), cancellationToken);
        gone.Set();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        var observer = await others;

        Assert.Equal("completed", observer.End!.State);
        Assert.Equal([1, 2, 3, 4], observer.Rounds.Select(round => round.Round));
        Assert.All(observer.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Outcome));
        Assert.Equal([200, 160, 160, 160], observer.Rounds.Select(round => round.Samples));
        Assert.All(observer.Rounds, round => Assert.Equal(round.Samples, round.Verdicts.Sum(verdict => verdict.Samples)));
        Assert.Equal(
            [Verdict.Counted, Verdict.Left],
            observer.Rounds.Take(2).Select(round => round.Verdicts.Single(verdict => verdict.Worker == lost.Value).Verdict)
        );
        Assert.All(observer.Rounds.Skip(2), round =>
            Assert.Equal(Verdict.Absent, round.Verdicts.Single(verdict => verdict.Worker == lost.Value).Verdict)
        );
    }

    [Fact]
    public Task A_group_counts_once_whoever_of_it_sends() =>
        LeadersAsync(
            (0, [(0, 40), (2, 40)], "\"counted\""),
            (2, [(0, 40), (2, 40)], "already counted"),
            (3, [(1, 40), (3, 40)], "\"counted\"")
        );

    [Fact]
    public Task An_update_counts_only_with_a_report_that_accounts_for_it_by_its_own_group() =>
        LeadersAsync(
            (1, [(1, 40), (0, 40)], "has 80 samples, but no report"),
            (3, [(1, 40), (3, 40)], "\"counted\""),
            (0, [(0, 40), (2, 40)], "\"counted\"")
        );

    /// <summary>An aggregator that died between the two has taken the report along: its successor asks for both.</summary>
    [Fact]
    public async Task An_update_that_comes_without_its_report_is_asked_for_again()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var plan = TestJobs.Hybrid(4, 2, s_rounds with { Count = 1, Quorum = 1 }, s_training);
        var hub = new MemoryHub();
        await using var backend = new MemoryChannelBackend(hub);
        await using var first = await backend.OpenAsync(EndOf(plan, 0), cancellationToken);
        await using var second = await backend.OpenAsync(EndOf(plan, 1), cancellationToken);
        await first.JoinAsync(new(80), cancellationToken);
        await second.JoinAsync(new(80), cancellationToken);
        var job = new InMemoryJob(plan) { Hub = hub, Workers = [plan.Workers[0].Id] }.RunAsync(_clock);

        Assert.Contains("\"counted\"", await AnswerAsync(first, [(0, 40), (2, 40)], lostReports: 1), StringComparison.Ordinal);
        Assert.Contains(
            "has 80 samples, but no report",
            await AnswerAsync(second, [(1, 40), (3, 40)], lostReports: int.MaxValue),
            StringComparison.Ordinal
        );
        await second.LeaveAsync(cancellationToken);
        var observer = await job;

        Assert.Equal(
            [Verdict.Counted, Verdict.Refused, Verdict.Counted, Verdict.Unheard],
            observer.Rounds[0].Verdicts.Select(verdict => verdict.Verdict)
        );
    }

    [Fact]
    public async Task A_round_with_its_quorum_waits_a_moment_for_the_successor_of_a_leader_that_was_lost()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var plan = TestJobs.Hybrid(4, 2, s_rounds with { Count = 1, Quorum = 1 }, s_training);
        var hub = new MemoryHub();
        await using var backend = new MemoryChannelBackend(hub);
        await using var counted = await backend.OpenAsync(EndOf(plan, 1), cancellationToken);
        await using var lost = await backend.OpenAsync(EndOf(plan, 0), cancellationToken);
        await using var successor = await backend.OpenAsync(EndOf(plan, 2), cancellationToken);
        await counted.JoinAsync(new(80), cancellationToken);
        await lost.JoinAsync(new(80), cancellationToken);
        var job = new InMemoryJob(plan)
        {
            Hub = hub,
            Workers = [plan.Workers[0].Id],
            Time = _clock,
        }.RunAsync(cancellationToken);
        Assert.Contains("\"counted\"", await AnswerAsync(counted, [(1, 40), (3, 40)]), StringComparison.Ordinal);

        await lost.LeaveAsync(cancellationToken);
        _clock.Pass(TimeSpan.FromMilliseconds(300)); // The moment: without it the round would be over here.
        await successor.JoinAsync(new(80), cancellationToken);
        Assert.Contains("\"counted\"", await AnswerAsync(successor, [(0, 0), (2, 40)], 40), StringComparison.Ordinal);
        var observer = await _clock.RunAsync(job);

        Assert.Equal(120, observer.Rounds[0].Samples);
        Assert.Equal(
            [Verdict.Left, Verdict.Counted, Verdict.Counted, Verdict.Counted],
            observer.Rounds[0].Verdicts.Select(verdict => verdict.Verdict)
        );
    }

    // One round of an aggregator whose groups' leaders send what a test has them send; at the end every worker must have counted once.
    private static async Task LeadersAsync(params (int Trainer, (int Worker, long Samples)[] Report, string Answer)[] updates)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var plan = TestJobs.Hybrid(4, 2, s_rounds with { Count = 1 }, s_training);
        var hub = new MemoryHub();
        await using var backend = new MemoryChannelBackend(hub);
        var leaders = new Dictionary<int, IChannel>();
        foreach (var (trainer, _, _) in updates)
        {
            leaders[trainer] = await backend.OpenAsync(EndOf(plan, trainer), cancellationToken);
            await leaders[trainer].JoinAsync(new(80), cancellationToken);
        }

        var job = new InMemoryJob(plan) { Hub = hub, Workers = [plan.Workers[0].Id] }.RunAsync(cancellationToken);
        foreach (var (trainer, report, answer) in updates)
        {
            Assert.Contains(answer, await AnswerAsync(leaders[trainer], report), StringComparison.Ordinal);
        }

        var observer = await job;

        Assert.Equal(160, observer.Rounds[0].Samples);
        Assert.All(observer.Rounds[0].Verdicts, verdict => Assert.Equal((Verdict.Counted, 40L), (verdict.Verdict, verdict.Samples)));
        foreach (var leader in leaders.Values)
        {
            await leader.DisposeAsync();
        }
    }

    // Takes the model, sends a report and an update of no change, and gives the answer.
    private static async Task<string> AnswerAsync(
        IChannel leader,
        (int Worker, long Samples)[] report,
        long samples = 80,
        int lostReports = 0
    )
    {
        using var bound = new CancellationTokenSource(Eventually.Limit, TimeProvider.System);
        var cancellationToken = bound.Token;
        var said = string.Join(
            ",",
            report.Select(entry =>
                $$"""{"worker":"trainer_{{entry.Worker}}","verdict":"{{(entry.Samples > 0 ? "counted" : "left")}}","samples":{{entry.Samples}}}"""
            )
        );
        await foreach (var item in leader.ReceiveAsync(cancellationToken))
        {
            using var arrived = item as MessageArrived;
            switch (arrived?.Message)
            {
                case { Kind: MessageKind.Model } model:
                    using (var head = JsonDocument.Parse(model.Head))
                    {
                        var run = head.RootElement.GetProperty("run").GetString();
                        var start = head.RootElement.GetProperty("base").GetString();
                        if (lostReports-- <= 0)
                        {
                            await leader.SendAsync(
                                item.Worker,
                                new Message
                                {
                                    Kind = MessageKind.Report,
                                    Round = 1,
                                    Body = new(Encoding.UTF8.GetBytes($"[{said}]")),
                                },
                                cancellationToken
                            );
                        }

                        await leader.SendAsync(
                            item.Worker,
                            new Message
                            {
                                Kind = MessageKind.Update,
                                Round = 1,
                                Head = Encoding.UTF8.GetBytes(
                                    $$"""{"run":"{{run}}","base":"{{start}}","samples":{{samples}},"hasReport":true}"""
                                ),
                                Body = model.Body,
                            },
                            cancellationToken
                        );
                    }

                    break;
                case { Kind: MessageKind.Verdict } verdict:
                    return Encoding.UTF8.GetString(verdict.Head.Span);
                case { Kind: MessageKind.End }:
                    return "the job is over";
            }
        }

        throw new InvalidOperationException("the channel ended");
    }

    // The more a trainer's number, the more rows it has.
    private static Dataset Uneven(DatasetSpec spec) =>
        TestJobs.Rows(spec.Id, char.IsAsciiDigit(spec.Id.Value[^1]) ? 16 + (14 * (spec.Id.Value[^1] - '0')) : 40);

    private static ChannelEndpoint EndOf(JobPlan plan, int trainer)
    {
        var worker = plan.Find(WorkerId.Of(new("trainer"), trainer))!;
        var aggregator = plan.Workers[0];
        var channel = new ChannelName("global");
        return new()
        {
            Job = plan.Job.Name,
            Channel = channel,
            Group = worker.Groups[channel],
            Self = worker.Id,
            Agent = worker.RunsOn,
            Role = worker.Role,
            OtherRole = aggregator.Role,
            Placement = new Dictionary<WorkerId, AgentId> { [aggregator.Id] = aggregator.RunsOn },
            Incarnation = 1,
        };
    }

    // A ring adds floats in its own order, and an aggregator rounds sums of groups.
    private static void AssertNear(float[] expected, float[] actual, float tolerance = 1e-6f)
    {
        Assert.Contains(expected, value => Math.Abs(value) > 0.01);
        Assert.All(expected.Zip(actual), pair => Assert.InRange(pair.Second, pair.First - tolerance, pair.First + tolerance));
    }
}
