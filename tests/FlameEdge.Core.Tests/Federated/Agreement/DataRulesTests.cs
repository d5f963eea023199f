using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary>A run that version 59fe7813 began keeps its columns, classes and rows.</summary>
[Collection(VirtualClock.Alone)]
public class DataRulesTests : TemporaryFiles
{
    private const string Loose = "gel\u00F6st",
        SplitLoose = "gelo\u0308st";
    private const string Current = $"heat, fan: {Loose}, ok: 4 rows";
    private const string Former = $"heat: {SplitLoose}, {Loose}, ok: 4 rows";

    private static readonly RoundSpec s_rounds = new()
    {
        Count = 2,
        Deadline = TimeSpan.FromSeconds(20),
        Patience = TimeSpan.FromSeconds(20),
    };
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5f,
        Steps = 1,
        BatchSize = null,
    };

    private readonly VirtualClock _clock = new();

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task A_new_run_has_the_current_rules(string topology)
    {
        var plan = topology switch
        {
            "flat" => TestJobs.Flat(2, s_rounds, s_training),
            "tree" => TestJobs.Tree(4, 2, s_rounds, s_training),
            "ring" => TestJobs.Ring(3, s_rounds, s_training),
            _ => TestJobs.Hybrid(4, 2, s_rounds, s_training),
        };
        var files = new Files(Source());

        await RunApartAsync(plan, files, new());

        Assert.Equal([Current], files.Loaded.Distinct());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_run_keeps_the_rules_of_its_stored_description(bool isApart)
    {
        var plan = TestJobs.Flat(2, s_rounds, s_training);
        var files = new Files(Source());
        var state = new MemoryStateStore();
        var stored = $$"""
            {"version":1,"label":"state","classes":["{{SplitLoose}}","{{Loose}}","ok"],"labels":"names","scale":1,"standardize":"none",
             "rows":12,"features":[{"column":"heat","kind":"value"}]}
            """;
        await new DescriptionStore(state, plan.Workers[0].Id.Value).WriteAsync(
            Encoding.UTF8.GetBytes(stored),
            TestContext.Current.CancellationToken
        );

        await (isApart ? RunApartAsync(plan, files, state) : new InMemoryJob(plan) { Datasets = files, State = state }.RunAsync(_clock));

        Assert.Equal([Former], files.Loaded.Distinct());
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 3)]
    public async Task A_trainer_that_needs_no_agreement_keeps_the_rules_of_its_first_start(bool hasBegun, int rows)
    {
        var plan = TestJobs.Flat(1, s_rounds, s_training);
        var state = new MemoryStateStore();
        var files = new Files(Source() with { Features = [new() { Column = "heat" }], ClassNames = [Loose, "ok"] });
        StateChange[] started = hasBegun ? [new("incarnations", "trainer_0", "1"u8.ToArray())] : [];
        await state.CommitAsync(started, TestContext.Current.CancellationToken);

        await RunApartAsync(plan, files, state);

        Assert.Equal($"heat: {Loose}, ok: {rows} rows", files.OfFirstTrainer);
    }

    private SourceSpec Source() =>
        new()
        {
            Format = "csv",
            Paths = [Write("fan.csv", $"heat,fan,state\n1,on,ok\n2,off,{Loose}\n1,on,ok\n3,off,{SplitLoose}\n")],
            Label = "state",
        };

    private Task RunApartAsync(JobPlan plan, Files files, MemoryStateStore state)
    {
        var hub = new MemoryHub();
        return _clock.RunAsync(
            Task.WhenAll(
                plan.Workers.Select(worker =>
                    new InMemoryJob(plan)
                    {
                        Hub = hub,
                        Workers = [worker.Id],
                        Datasets = files,
                        State = state,
                        Time = _clock,
                    }.RunAsync()
                )
            )
        );
    }

    // Every dataset is the same file.
    private sealed class Files(SourceSpec source) : IDescribedDatasets
    {
        private readonly FileDatasets _files = new(new());

        public ConcurrentQueue<string> Loaded { get; } = new();

        public string? OfFirstTrainer { get; private set; }

        public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
            _files.SurveyAsync(dataset with { Source = source }, cancellationToken);

        public async Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken)
        {
            var loaded = await _files.LoadAsync(dataset with { Source = source }, description, cancellationToken);
            var features = string.Join(", ", description!.Features.Select(feature => feature.Column));
            var line = $"{features}: {string.Join(", ", description.Classes)}: {loaded.Rows.Count} rows";
            Loaded.Enqueue(line);
            if (dataset.Id == TestJobs.Data(0))
            {
                OfFirstTrainer = line;
            }

            return loaded;
        }

        public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
            Task.FromResult(description);
    }
}
