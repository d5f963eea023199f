using System.Globalization;
using FlameEdge.Channels.InMemory;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary><c>standardize: pooled</c> over several processes: with all files at hand, and where each device has its own.</summary>
[Collection(VirtualClock.Alone)]
public sealed class CommonScaleTests : TemporaryFiles
{
    private const int Devices = 3;
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 3,
        Deadline = TimeSpan.FromSeconds(20),
        Patience = TimeSpan.FromSeconds(20),
    };
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5f,
        Steps = 3,
        BatchSize = null,
    };

    private readonly VirtualClock _clock = new();
    private readonly List<string> _faults = [];

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    public async Task Devices_that_see_their_own_file_only_learn_as_one_program_does(string topology)
    {
        var plan = Plan(
            topology switch
            {
                "flat" => TestJobs.Flat(Devices, s_rounds, s_training),
                "tree" => TestJobs.Tree(Devices, 2, s_rounds, s_training),
                _ => TestJobs.Ring(Devices, s_rounds, s_training),
            }
        );
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        var apart = await RunApartAsync(plan, worker => new OwnFile(worker.Dataset));

        // Sums are rounded once, two passes over all rows more often: the last digits may differ.
        Assert.All(together.End!.Model.Values.ToArray().Zip(apart.End!.Model.Values.ToArray()), pair =>
            Assert.Equal(pair.First, pair.Second, 1e-5f)
        );
        Assert.Equal(together.Rounds[^1].Accuracy, apart.Rounds[^1].Accuracy);
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("ring")]
    public async Task Devices_whose_own_settings_ask_for_a_common_scale_get_one(string topology)
    {
        var plan = Plan(topology == "flat" ? TestJobs.Flat(Devices, s_rounds, s_training) : TestJobs.Ring(Devices, s_rounds, s_training));
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);
        var named = plan.Job.Datasets.ToDictionary(
            pair => pair.Key,
            pair =>
                pair.Key == TestJobs.Test ? pair.Value with { Standardize = new() { Kind = "pooled" } } : new DatasetSpec { Id = pair.Key }
        );

        var apart = await RunApartAsync(new(plan.Job with { Datasets = named }, plan.Workers), _ => new OnBoard(plan.Job.Datasets));

        Assert.All(together.End!.Model.Values.ToArray().Zip(apart.End!.Model.Values.ToArray()), pair =>
            Assert.Equal(pair.First, pair.Second, 1e-5f)
        );
    }

    [Fact]
    public async Task Processes_that_see_all_files_keep_the_bits_of_one_program()
    {
        var plan = Plan(TestJobs.Flat(Devices, s_rounds, s_training));
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        var apart = await RunApartAsync(plan, _ => new FileDatasets(new()));

        Assert.Equal(together.Rounds.Select(round => round.Model), apart.Rounds.Select(round => round.Model));
    }

    [Theory]
    [InlineData(0.0)]
    [InlineData(0.2)]
    public async Task Generated_data_have_the_scale_of_all_sites_in_every_process(double holdOut)
    {
        var plan = TestJobs.Flat(Devices, s_rounds, s_training);
        SourceSpec[] sites =
        [
            .. Enumerable
                .Range(0, Devices)
                .Select(site => new SourceSpec
                {
                    Format = "vibration",
                    Generator = new Dictionary<string, double>
                    {
                        ["site"] = site,
                        ["sites"] = Devices,
                        ["windows"] = 40,
                    },
                }),
        ];
        var datasets = sites
            .Index()
            .ToDictionary(
                pair => TestJobs.Data(pair.Index),
                pair => new DatasetSpec
                {
                    Id = TestJobs.Data(pair.Index),
                    Source = pair.Item,
                    Standardize = new() { Kind = "pooled", Pool = sites },
                    HoldOut = holdOut,
                }
            );
        datasets[TestJobs.Test] = new()
        {
            Id = TestJobs.Test,
            Source = sites[0],
            Standardize = new() { Kind = "pooled", Pool = sites },
        };
        plan = new(plan.Job with { Datasets = datasets }, plan.Workers);
        var together = await new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken);

        var apart = await RunApartAsync(plan, _ => new FileDatasets(new()));

        Assert.Equal(together.Rounds.Select(round => round.Model), apart.Rounds.Select(round => round.Model));
    }

    [Fact]
    public async Task A_dataset_that_pools_other_files_keeps_figures_of_its_own()
    {
        var plan = Plan(TestJobs.Flat(Devices, s_rounds, s_training));
        var scale = new CommonScale(plan, new FileDatasets(new()));
        var files = new FileDatasets(new());
        var test = plan.Job.Datasets[TestJobs.Test];
        var report = await files.SurveyAsync(test, TestContext.Current.CancellationToken);
        var description = await scale.AddToAsync(
            DescriptionMerge.Of([new("test", report!)]).Description,
            new HashSet<string>(),
            TestContext.Current.CancellationToken
        );

        var common = await scale.LoadAsync(test, description, TestContext.Current.CancellationToken);
        var own = await scale.LoadAsync(
            test with
            {
                Standardize = new() { Kind = "pooled", Pool = [test.Source!] },
            },
            description,
            TestContext.Current.CancellationToken
        );

        // Its temperatures begin at 60, those of all devices at 50, 70 and 90.
        Assert.True(common.Rows.Features.ToArray().Where((_, at) => at % 2 == 0).Average() < -0.3);
        Assert.Equal(0, own.Rows.Features.ToArray().Where((_, at) => at % 2 == 0).Average(), 1e-5);
    }

    [Fact]
    public async Task The_aggregator_refuses_gateways_that_together_have_one_class()
    {
        var plan = Plan(TestJobs.Flat(Devices, s_rounds with { Patience = TimeSpan.FromSeconds(1) }, s_training));
        plan = new(plan.Job with { Model = new() { Kind = "softmax" } }, plan.Workers);
        foreach (var path in plan.Job.Datasets.Values.SelectMany(static dataset => dataset.Source!.Paths))
        {
            File.WriteAllText(path, File.ReadAllText(path).Replace("worn", "ok", StringComparison.Ordinal));
        }

        await Assert.ThrowsAnyAsync<FlameEdgeException>(() => RunApartAsync(plan, worker => new OwnFile(worker.Dataset)));

        Assert.Contains(_faults, static fault => fault.Contains("only one class, 'ok'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task With_secure_aggregation_no_sums_travel_and_the_remedy_is_named()
    {
        var plan = Plan(TestJobs.Flat(Devices, s_rounds with { Patience = TimeSpan.FromSeconds(1) }, s_training));
        plan = new(plan.Job with { SecureAggregation = new() }, plan.Workers);

        var error = await Assert.ThrowsAsync<DatasetException>(() => RunApartAsync(plan, worker => new OwnFile(worker.Dataset)));

        Assert.EndsWith(
            "gateways report no sums of their rows: give mean and deviation, or use standardize: local.",
            error.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Trees_get_that_remedy_also_without_evaluation_data_and_with_a_line_of_units()
    {
        var plan = Plan(TestJobs.Flat(Devices, s_rounds with { Patience = TimeSpan.FromSeconds(1) }, s_training));
        var trees = new ModelSpec
        {
            Kind = "trees",
            Input = [2],
            Classes = 2,
        };
        plan = new(plan.Job with { SecureAggregation = new(), Model = trees, Evaluation = null }, plan.Workers);
        foreach (var path in plan.Job.Datasets.Values.Select(dataset => dataset.Source!.Paths[0]))
        {
            var text = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
            var withUnits = text.Replace(",state\n", ",state\n°C,kW,\n", StringComparison.Ordinal);
            await File.WriteAllTextAsync(path, withUnits, TestContext.Current.CancellationToken);
        }

        var running = RunApartAsync(plan, worker => new OwnFile(worker.Dataset));

        // The aggregator only sees that its trainers are gone.
        await Assert.ThrowsAnyAsync<FlameEdgeException>(() => running);
        Assert.Contains(_faults, fault => fault.EndsWith("give mean and deviation, or use standardize: local.", StringComparison.Ordinal));
    }

    // Each device's temperatures lie elsewhere, so a scale of its own would mean something else on each.
    // These jobs name their features and classes.
    [Theory]
    [InlineData("flat", Devices, false, "pooled")]
    [InlineData("tree", Devices, false, "pooled")]
    [InlineData("ring", Devices, false, "pooled")]
    [InlineData("flat", Devices - 1, false, "none")]
    [InlineData("tree", Devices - 1, false, "none")]
    [InlineData("flat", Devices, true, "none")]
    public async Task A_new_run_takes_the_scale_that_all_trainers_offer(string topology, int offering, bool hasBegun, string scale)
    {
        var plan = Plan(
            topology == "flat" ? TestJobs.Flat(Devices, s_rounds, s_training)
            : topology == "tree" ? TestJobs.Tree(Devices, 2, s_rounds, s_training)
            : TestJobs.Ring(Devices, s_rounds, s_training)
        );
        var state = await BegunAsync(plan);
        var written = await RunApartAsync(With(scale, 0), static worker => new OwnFile(worker.Dataset));

        var found = await RunApartAsync(With("none", offering), static worker => new OwnFile(worker.Dataset), hasBegun ? state : null);

        Assert.Equal(written.End!.Model.Values.ToArray(), found.End!.Model.Values.ToArray());

        JobPlan With(string kind, int offers)
        {
            var datasets = plan.Job.Datasets.ToDictionary(
                static pair => pair.Key,
                pair =>
                    pair.Value with
                    {
                        Source = pair.Value.Source! with { Features = [new() { Column = "load" }], ClassNames = ["ok", "worn"] },
                        Standardize = pair.Value.Standardize with { Kind = kind },
                        OffersScale = Enumerable.Range(0, offers).Any(device => TestJobs.Data(device) == pair.Key),
                    }
            );
            return new(plan.Job with { Datasets = datasets }, plan.Workers);
        }
    }

    [Theory]
    [InlineData("flat", false)]
    [InlineData("tree", false)]
    [InlineData("flat", true)]
    public async Task A_new_secret_run_takes_the_scale_of_its_evaluation_data(string topology, bool hasBegun)
    {
        // With a higher rate, the run without a scale diverges.
        var training = s_training with { LearningRate = hasBegun ? 0.0001f : s_training.LearningRate };
        var plan = Secret(topology == "flat" ? TestJobs.Flat(4, s_rounds, training) : TestJobs.Tree(4, 2, s_rounds, training));
        var loads = Enumerable.Range(0, 40).Select(static row => row * 3.0 % 7).ToList();
        var temperatures = Enumerable.Range(0, 40).Select(static row => 60 + (row * 0.7 % 9)).ToList();
        var given = new StandardizeSpec
        {
            Kind = "given",
            Mean = [temperatures.Average(), loads.Average()],
            Deviation = [DeviationOf(temperatures), DeviationOf(loads)],
        };
        var written = Changed(plan, dataset => dataset with { OffersScale = false, Standardize = hasBegun ? new() : given });
        var expected = await RunApartAsync(written, static worker => new OwnFile(worker.Dataset));

        var apart = await RunApartAsync(plan, static worker => new OwnFile(worker.Dataset), hasBegun ? await BegunAsync(plan) : null);

        Assert.All(expected.End!.Model.Values.ToArray().Zip(apart.End!.Model.Values.ToArray()), static pair =>
            Assert.Equal(pair.First, pair.Second, 1e-5f)
        );
        if (!hasBegun)
        {
            var together = new InMemoryJob(plan) { Datasets = new FileDatasets(new()), Time = _clock };
            await _clock.RunAsync(together.RunAsync(TestContext.Current.CancellationToken));
            Assert.Equal(together.Observer.End!.Model.Values.ToArray(), apart.End.Model.Values.ToArray());
        }

        static double DeviationOf(List<double> values) => Math.Sqrt(values.Average(value => Math.Pow(value - values.Average(), 2)));
    }

    [Theory]
    [InlineData("temperature", false, false, true)]
    [InlineData("temperature", true, false, true)]
    [InlineData("temperature", false, true, false)]
    [InlineData("load", false, false, false)]
    public async Task A_new_secret_run_without_other_rows_refuses_large_values(string column, bool scoresTrainer, bool hasBegun, bool fails)
    {
        var plan = Changed(Secret(TestJobs.Flat(Devices, s_rounds, s_training)), dataset =>
            dataset with
            {
                Source = dataset.Source! with { Features = [new() { Column = column }] },
            }
        );
        var model = new ModelSpec
        {
            Kind = "softmax",
            Input = [1],
            Classes = 2,
        };
        plan = new(plan.Job with { Model = model, Evaluation = scoresTrainer ? TestJobs.Data(0) : null }, plan.Workers);
        var state = hasBegun ? await BegunAsync(plan) : null;

        var error = await Record.ExceptionAsync(() => RunApartAsync(plan, static _ => new FileDatasets(new()), state));

        Assert.Equal(fails, error is not null);
        Assert.Equal(fails ? Devices : 0, _faults.Count(static fault => fault.Contains("needs a scale", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_trainer_that_sends_no_report_refuses_files_with_different_units_unless_it_has_begun_with_them(bool hasBegun)
    {
        var rows = string.Concat(Enumerable.Range(0, 40).Select(static row => $"{row % 3},{row % 7},{(row % 7 > 3 ? "worn" : "ok")}\n"));
        string[] paths =
        [
            Write("c.csv", $"temperature,load,state\n°C,kW,\n{rows}"),
            Write("f.csv", $"temperature,load,state\n°F,kW,\n{rows}"),
        ];
        var plan = Changed(Secret(TestJobs.Flat(Devices, s_rounds, s_training with { LearningRate = 0.0001f })), dataset =>
            dataset.Id == TestJobs.Test ? dataset : dataset with { Source = dataset.Source! with { Paths = paths } }
        );
        var state = hasBegun ? await BegunAsync(plan) : null;

        var error = await Record.ExceptionAsync(() => RunApartAsync(plan, static _ => new FileDatasets(new()), state));

        Assert.True(hasBegun == error is null, error?.Message);
        Assert.Equal(hasBegun ? 0 : Devices, _faults.Count(static fault => fault.Contains("is in °F", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_aggregator_refuses_a_gateway_whose_column_is_a_thousand_times_larger(bool isTree)
    {
        var plan = Plan(isTree ? TestJobs.Tree(Devices, 2, s_rounds, s_training) : TestJobs.Flat(Devices, s_rounds, s_training));
        var odd = plan.Workers.Last(static worker => worker.Dataset is not null).Dataset;
        foreach (var dataset in plan.Job.Datasets.Values)
        {
            var zeros = dataset.Id == odd ? "000" : "";
            var rows = Enumerable.Range(0, 40).Select(row => $"{row % 3},{10 + (row % 7)}{zeros},{(row % 7 > 3 ? "worn" : "ok")}\n");
            await File.WriteAllTextAsync(dataset.Source!.Paths[0], $"temperature,load,state\n{string.Concat(rows)}");
        }

        await Assert.ThrowsAnyAsync<FlameEdgeException>(() => RunApartAsync(plan, worker => new OwnFile(worker.Dataset)));

        Assert.Contains(_faults, static fault => fault.Contains("'load' are about 1000 times larger", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false, "broken")]
    [InlineData(true, "> 100")]
    public async Task A_run_whose_job_settles_the_data_records_the_class_without_rows(bool hasBands, string lacking)
    {
        var plan = Changed(Plan(TestJobs.Flat(Devices, s_rounds, s_training)), dataset =>
            dataset with
            {
                Source = hasBands
                    ? dataset.Source! with
                    {
                        Features = [new() { Column = "load" }],
                        Label = "temperature",
                        Bands = [60, 100],
                    }
                    : dataset.Source! with
                    {
                        Features = [new() { Column = "load" }],
                        ClassNames = ["ok", "worn", "broken"],
                    },
                Standardize = new(),
            }
        );
        var state = new MemoryStateStore();

        await RunApartAsync(plan, static worker => new OwnFile(worker.Dataset), state);

        var stored = await new DescriptionStore(state, plan.Top!.Id.Value).ReadAsync(TestContext.Current.CancellationToken);
        Assert.Equal([lacking], DescriptionStore.Parse(stored!).Unlearned);
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    public async Task A_job_that_fixes_classes_features_and_scale_gets_a_description(string topology)
    {
        var plan = Fixed(topology);
        var state = new MemoryStateStore();

        await RunApartAsync(plan, static worker => new OwnFile(worker.Dataset), state);

        var stored = await new DescriptionStore(state, plan.Top!.Id.Value).ReadAsync(TestContext.Current.CancellationToken);
        var description = DescriptionStore.Parse(stored!);
        Assert.Equal(["ok", "worn"], description.Classes);
        Assert.Equal([3.0], Assert.Single(description.Features).Mean);
    }

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    public async Task A_fixed_run_that_began_without_reports_resumes_with_the_same_rows(string topology)
    {
        var plan = Fixed(topology);
        var expected = await RunApartAsync(plan, static worker => new OwnFile(worker.Dataset));
        var state = await BegunAsync(plan);
        var first = new JobPlan(plan.Job with { Rounds = s_rounds with { Count = 1 } }, plan.Workers);
        await RunApartAsync(first, static worker => new OwnFile(worker.Dataset), state);
        await state.CommitAsync(
            [.. plan.Workers.Select(static worker => DescriptionStore.FirstStartOf(worker.Id.Value))],
            TestContext.Current.CancellationToken
        );

        var resumed = await RunApartAsync(plan, static worker => new OwnFile(worker.Dataset), state);

        Assert.Equal(expected.End!.Model.Values.ToArray(), resumed.End!.Model.Values.ToArray());
    }

    private static JobPlan Changed(JobPlan plan, Func<DatasetSpec, DatasetSpec> change) =>
        new(plan.Job with { Datasets = plan.Job.Datasets.ToDictionary(static pair => pair.Key, pair => change(pair.Value)) }, plan.Workers);

    // The state of workers that 0.5.0 has started.
    private static async Task<MemoryStateStore> BegunAsync(JobPlan plan)
    {
        var state = new MemoryStateStore();
        var starts = plan.Workers.SelectMany(static worker =>
            new StateChange[]
            {
                new("incarnations", worker.Id.Value, "1"u8.ToArray()),
                new("rules", worker.Id.Value, "[1,\"model-files\"]"u8.ToArray()),
            }
        );
        await state.CommitAsync([.. starts], TestContext.Current.CancellationToken);
        return state;
    }

    private JobPlan Fixed(string topology)
    {
        var plan =
            topology == "flat" ? TestJobs.Flat(Devices, s_rounds, s_training)
            : topology == "tree" ? TestJobs.Tree(Devices, 2, s_rounds, s_training)
            : TestJobs.Ring(Devices, s_rounds, s_training);
        var model = new ModelSpec
        {
            Kind = "softmax",
            Input = [1],
            Classes = 2,
        };
        return Changed(Plan(new(plan.Job with { Model = model }, plan.Workers)), static dataset =>
            dataset with
            {
                Source = dataset.Source! with { Features = [new() { Column = "load" }], ClassNames = ["ok", "worn"] },
                Standardize = new()
                {
                    Kind = "given",
                    Mean = [3],
                    Deviation = [2],
                },
            }
        );
    }

    // The job names its features and classes, and no scale.
    private JobPlan Secret(JobPlan plan) => Changed(new(plan.Job with { SecureAggregation = new() }, plan.Workers), dataset => new()
            {
                Id = dataset.Id,
                Source = Source(dataset.Id.Value, dataset.Id == TestJobs.Test ? 60 : 70) with
                {
                    Features = [new() { Column = "temperature" }, new() { Column = "load" }],
                    ClassNames = ["ok", "worn"],
                },
                OffersScale = true,
            });

    private JobPlan Plan(JobPlan plan)
    {
        SourceSpec[] sources = [.. Enumerable.Range(0, Devices).Select(device => Source($"d-{device}", 50 + (20 * device)))];
        var datasets = sources
            .Index()
            .ToDictionary(
                pair => TestJobs.Data(pair.Index),
                pair => new DatasetSpec
                {
                    Id = TestJobs.Data(pair.Index),
                    Source = pair.Item,
                    Standardize = new() { Kind = "pooled", Pool = sources },
                }
            );
        datasets[TestJobs.Test] = new()
        {
            Id = TestJobs.Test,
            Source = Source("test", 60),
            Standardize = new() { Kind = "pooled", Pool = sources },
        };
        return new(plan.Job with { Datasets = datasets }, plan.Workers);
    }

    private SourceSpec Source(string name, double start) =>
        new()
        {
            Format = "csv",
            Label = "state",
            Paths =
            [
                Write(
                    $"{name}.csv",
                    "temperature,load,state\n"
                        + string.Concat(
                            Enumerable
                                .Range(0, 40)
                                .Select(row =>
                                    string.Create(
                                        CultureInfo.InvariantCulture,
                                        $"{start + (row * 0.7 % 9)},{row * 3 % 7},{(row * 3 % 7 > 3 ? "worn" : "ok")}\n"
                                    )
                                )
                        )
                ),
            ],
        };

    private async Task<RecordingObserver> RunApartAsync(
        JobPlan plan,
        Func<WorkerPlan, IDescribedDatasets> datasetsOf,
        IStateStore? state = null
    )
    {
        var hub = new MemoryHub();
        var processes = plan
            .Workers.Select(worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = datasetsOf(worker),
                State = state ?? new MemoryStateStore(),
                Time = _clock,
            })
            .ToList();
        var all = Task.WhenAll(processes.Select(process => process.RunAsync(TestContext.Current.CancellationToken)));
        try
        {
            await _clock.RunAsync(all);
        }
        finally
        {
            _faults.AddRange(all.Exception?.InnerExceptions.Select(fault => fault.Message) ?? []);
        }

        return processes[0].Observer;
    }

    // The job only names the data; the device's settings say where they are, and pool the device's own file.
    private sealed class OnBoard(IReadOnlyDictionary<DatasetId, DatasetSpec> settings) : IDescribedDatasets
    {
        private readonly FileDatasets _files = new(new());

        public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
            _files.SurveyAsync(Here(dataset), cancellationToken);

        public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
            _files.LoadAsync(Here(dataset), description, cancellationToken);

        public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
            _files.CompleteAsync(dataset, description, cancellationToken);

        private DatasetSpec Here(DatasetSpec dataset) =>
            dataset.Source is not null
                ? dataset
                : settings[dataset.Id] with
                {
                    Standardize = new() { Kind = "pooled", Pool = [settings[dataset.Id].Source!] },
                    ReportsSums = dataset.ReportsSums,
                };
    }

    // A device's disk: the files of all others are missing on it.
    private sealed class OwnFile(DatasetId? own) : IDescribedDatasets
    {
        private readonly FileDatasets _files = new(new());

        public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
            _files.SurveyAsync(Here(dataset), cancellationToken);

        public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
            _files.LoadAsync(Here(dataset), description, cancellationToken);

        public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
            _files.CompleteAsync(Here(dataset), description, cancellationToken);

        private DatasetSpec Here(DatasetSpec dataset) =>
            dataset with
            {
                Source = Here(dataset.Source!),
                Standardize = dataset.Standardize with { Pool = [.. dataset.Standardize.Pool.Select(Here)] },
            };

        private SourceSpec Here(SourceSpec source) =>
            Path.GetFileNameWithoutExtension(source.Paths[0]) is var name && (name == TestJobs.Test.Value || name == own?.Value)
                ? source
                : source with
                {
                    Paths = [source.Paths[0] + ".elsewhere"],
                };
    }
}
