using System.Globalization;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Jobs;
using FlameEdge.Data;
using FlameEdge.Models.Loading;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>Jobs without evaluation data are scored on the rows that their devices hold out.</summary>
public sealed class HeldOutRoundsTests : TemporaryFiles
{
    private const int Devices = 4;
    private const int RowsOfDevice = 50;
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 4,
        Deadline = LongRounds.Deadline,
        Patience = TimeSpan.FromSeconds(20),
    };
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5f,
        Steps = 5,
        BatchSize = null,
    };

    private static readonly Dictionary<string, JobPlan> s_plans = new(StringComparer.Ordinal)
    {
        ["flat"] = TestJobs.Flat(Devices, s_rounds, s_training),
        ["tree"] = TestJobs.Tree(Devices, 2, s_rounds, s_training),
        ["ring"] = TestJobs.Ring(Devices, s_rounds, s_training),
        ["hybrid"] = TestJobs.Hybrid(Devices, 2, s_rounds, s_training),
    };

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task One_program_scores_each_model_on_the_held_rows_of_all_devices(string topology)
    {
        var plan = Plan(topology, "local");

        var observer = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        // Of 50 rows of a device every third is worn: 17, of which 3 are held out, and 6 of the other 33.
        Assert.All(observer.Rounds, round => Assert.Equal(Devices * 9, round.EvaluationRows));
        Assert.Equal(
            [("ok", Devices * 6L), ("worn", Devices * 3L)],
            observer.Rounds[^1].Matrix!.Classes.Select(one => (one.Name, one.Rows))
        );
        Assert.Equal(RightOf(plan, observer.End!.Model.Values), observer.Rounds[^1].Matrix!.Right);
        Assert.DoesNotContain(observer.Lines, line => line.Contains("scores", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("flat", false)]
    [InlineData("flat", true)]
    [InlineData("tree", true)]
    [InlineData("ring", false)]
    [InlineData("hybrid", false)]
    public async Task A_job_completes_with_a_doubt_about_a_score_on_few_rows(string topology, bool isApart)
    {
        var plan = Plan(topology, "local");
        var datasets = plan.Job.Datasets.ToDictionary(entry => entry.Key, entry => entry.Value with { HoldOut = 0.1 });
        plan = new(plan.Job with { Datasets = datasets }, plan.Workers);

        var observer = isApart
            ? await RunApartAsync(plan)
            : await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        // Each device holds back 1 of 17 worn rows, and 3 of the other 33.
        Assert.Equal("completed", observer.End!.State);
        Assert.Equal("the score rests on only 16 rows and may be chance: score at least 30", observer.End.Doubts[0]);
        Assert.Equal(string.Join("; ", observer.End.Doubts), observer.End.Reason);
    }

    [Theory]
    [InlineData("flat", "local")]
    [InlineData("tree", "local")]
    [InlineData("flat", "pooled")]
    public async Task Devices_that_score_by_themselves_come_to_the_same_figures(string topology, string standardize)
    {
        var plan = Plan(topology, standardize);
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        var apart = await RunApartAsync(plan);

        Assert.Equal(together.End!.Rounds.Select(Figures), apart.End!.Rounds.Select(Figures));
        Assert.Equal(together.End.Rounds[^1].Matrix, apart.End.Rounds[^1].Matrix);
        Assert.Equal([1, 2, 3, 4], apart.Scored.Select(round => round.Round));
        Assert.Equal([9, 9, 9, 9], SitesOf(apart).Select(static site => site.Rows));
        Assert.Equal(SitesOf(together), SitesOf(apart));

        static IEnumerable<(string Name, long Rows, double? Accuracy)> SitesOf(RecordingObserver run) =>
            run.End?.Rounds[^1].Sites?.Select(static site => (site.Key, site.Value.Rows, site.Value.Accuracy)) ?? [];

        static (string, double?, int?, string) Figures(RoundResult round) =>
            (round.Model, round.Accuracy, round.EvaluationRows, round.Loss!.Value.ToString("G12", CultureInfo.InvariantCulture));
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    public async Task Devices_that_a_selector_has_passed_over_give_the_last_score_too(string topology)
    {
        var plan = Plan(topology, "local");
        var one = new SelectorSpec { Kind = SelectorSpec.Random, Count = 1 };
        var graph = plan.Job.Graph with { Channels = [.. plan.Job.Graph.Channels.Select(channel => channel with { Selector = one })] };

        var apart = await RunApartAsync(new(plan.Job with { Graph = graph, Rounds = s_rounds with { Count = 2 } }, plan.Workers));

        Assert.Equal(
            [(9, new(1, Devices)), (Devices * 9, new ScoreCoverage(Devices, Devices))],
            apart.End!.Rounds.Select(static round => (round.EvaluationRows, round.Coverage))
        );
    }

    [Fact]
    public async Task A_ring_on_several_devices_reports_that_one_of_them_has_scored()
    {
        var apart = await RunApartAsync(Plan("ring", "local"));

        Assert.Equal(new(1, Devices), apart.End!.Rounds[^1].Coverage);
        Assert.Contains(apart.End.Doubts, static doubt =>
            doubt.StartsWith("the score is that of 1 of 4 trainers", StringComparison.Ordinal)
        );
    }

    // The last device holds out too few rows for a score, and must not delay the others.
    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    public async Task An_aggregator_that_restarts_after_the_last_round_still_gets_the_last_score(string topology)
    {
        var plan = Plan(topology, "local");
        Write($"d-{Devices - 1}.csv", "temperature,state\n60,ok\n61,ok\n67,worn\n68,worn\n");
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);
        var (hub, state) = (new MemoryHub(), new MemoryStateStore());
        var top = plan.Workers.Single(worker => Placement.IsTop(plan.Job, worker.Role)).Id;
        using var killed = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var below = Task.WhenAll(
            from worker in plan.Workers
            where worker.Id != top
            select new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = new FileDatasets(new()),
            }.RunAsync(TestContext.Current.CancellationToken)
        );

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Top(new() { OnRound = KillAtEnd }).RunAsync(killed.Token));
        var restarted = await Top(new()).RunAsync(TestContext.Current.CancellationToken);
        await below;

        Assert.Equal([s_rounds.Count], restarted.Scored.Select(static round => round.Round));
        Assert.Equal((Devices - 1) * 9, restarted.End!.Rounds[^1].EvaluationRows);
        Assert.Equal(together.End!.Rounds[^1].Matrix, restarted.End.Rounds[^1].Matrix);
        Assert.DoesNotContain(restarted.Lines, static line => line.Contains("lacks", StringComparison.Ordinal));

        void KillAtEnd(RoundResult round)
        {
            if (round.Round == s_rounds.Count)
            {
                killed.Cancel();
            }
        }

        InMemoryJob Top(RecordingObserver observer) =>
            new(plan)
            {
                Hub = hub,
                State = state,
                Workers = [top],
                Datasets = new FileDatasets(new()),
                Observer = observer,
            };
    }

    [Fact]
    public async Task Under_privacy_no_device_sends_its_score()
    {
        var plan = Plan("flat", "none");
        plan = new(
            plan.Job with
            {
                Privacy = new()
                {
                    Kind = "client",
                    Clip = 1,
                    Noise = 0.1,
                    Delta = 1e-5,
                },
                Model = plan.Job.Model! with { Input = [1], Classes = 2 },
            },
            plan.Workers
        );

        var apart = await RunApartAsync(plan);

        Assert.All(apart.End!.Rounds, round => Assert.Null(round.Accuracy));
        Assert.StartsWith("the model has no score, because gateways send none", Assert.Single(apart.End.Doubts), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_score_of_learned_rows_and_a_job_without_any_say_so()
    {
        var plan = Plan("flat", "local");
        var datasets = plan.Job.Datasets.ToDictionary(entry => entry.Key, entry => entry.Value with { HoldOut = 0 });
        var copy = datasets[TestJobs.Data(0)] with { Id = TestJobs.Test };

        Assert.Contains(
            "nothing scores the model: write holdOut: 20%",
            await SaidAsync(plan.Job with { Datasets = datasets, Model = plan.Job.Model! with { Input = [1], Classes = 2 } }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "the scores are of rows that were learned",
            await SaidAsync(plan.Job with { Datasets = datasets, Evaluation = TestJobs.Data(1) }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "the scores are of rows that were learned",
            await SaidAsync(
                plan.Job with
                {
                    Datasets = new Dictionary<DatasetId, DatasetSpec>(datasets) { [TestJobs.Test] = copy },
                    Evaluation = TestJobs.Test,
                }
            ),
            StringComparison.Ordinal
        );

        // The warning at the start comes again at the end.
        async Task<string> SaidAsync(JobSpec job)
        {
            var run = new InMemoryJob(new(job, plan.Workers)) { Datasets = new FileDatasets(new()) };
            var observer = await run.RunAsync(TestContext.Current.CancellationToken);
            var doubt = observer.End!.Doubts[0];
            Assert.Contains(observer.Lines, line => line.Contains(doubt, StringComparison.Ordinal));
            return doubt;
        }
    }

    [Fact]
    public async Task Of_evaluation_data_that_are_learned_from_the_held_rows_are_scored()
    {
        var plan = Plan("flat", "local");

        var observer = await new InMemoryJob(new(plan.Job with { Evaluation = TestJobs.Data(1) }, plan.Workers))
        {
            Datasets = new FileDatasets(new()),
        }.RunAsync(TestContext.Current.CancellationToken);

        Assert.All(observer.Rounds, round => Assert.Equal(9, round.EvaluationRows));
    }

    // Temperatures around 60, and higher by some degrees for worn machines; they overlap.
    private JobPlan Plan(string topology, string standardize)
    {
        var plan = s_plans[topology];
        SourceSpec[] sources =
        [
            .. Enumerable
                .Range(0, Devices)
                .Select(device => new SourceSpec
                {
                    Format = "csv",
                    Label = "state",
                    Paths =
                    [
                        Write(
                            $"d-{device}.csv",
                            "temperature,state\n" + string.Concat(Enumerable.Range(0, RowsOfDevice).Select(row => Row(device, row)))
                        ),
                    ],
                }),
        ];
        return new(
            plan.Job with
            {
                Evaluation = null,
                Datasets = sources
                    .Index()
                    .ToDictionary(
                        pair => TestJobs.Data(pair.Index),
                        pair => new DatasetSpec
                        {
                            Id = TestJobs.Data(pair.Index),
                            Source = pair.Item,
                            HoldOut = 0.2,
                            Standardize = new() { Kind = standardize, Pool = standardize == "pooled" ? sources : [] },
                        }
                    ),
            },
            plan.Workers
        );

        static string Row(int device, int row) =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"{60 + device + (row * 37 % 11) + (row % 3 == 0 ? 6 : 0)},{(row % 3 == 0 ? "worn" : "ok")}\n"
            );
    }

    private static async Task<RecordingObserver> RunApartAsync(JobPlan plan)
    {
        var hub = new MemoryHub();
        InMemoryJob[] processes =
        [
            .. plan.Workers.Select(worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = new FileDatasets(new()),
            }),
        ];
        await Task.WhenAll(processes.Select(process => process.RunAsync(TestContext.Current.CancellationToken)));
        return processes[0].Observer;
    }

    // Worked out from the files and the final weights alone.
    private static long RightOf(JobPlan plan, ReadOnlySpan<float> weights)
    {
        var right = 0;
        foreach (var dataset in plan.Job.Datasets.Values)
        {
            var rows = File.ReadAllLines(dataset.Source!.Paths[0])[1..]
                .Select(line => line.Split(','))
                .Select(cells => (Value: double.Parse(cells[0], CultureInfo.InvariantCulture), IsWorn: cells[1] == "worn"))
                .ToList();
            var ok = rows.Where(row => !row.IsWorn).ToList();
            var worn = rows.Where(row => row.IsWorn).ToList();
            var learned = ok.SkipLast(6).Concat(worn.SkipLast(3)).Select(row => row.Value).ToList();
            var mean = learned.Average();
            var deviation = Math.Sqrt(learned.Average(value => value * value) - (learned.Average() * learned.Average()));
            foreach (var (value, isWorn) in ok.TakeLast(6).Concat(worn.TakeLast(3)))
            {
                var x = (value - mean) / deviation;
                right += (x * weights[1]) + weights[3] > (x * weights[0]) + weights[2] == isWorn ? 1 : 0;
            }
        }

        return right;
    }
}
