using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary>Workers in processes of their own, whose model file knows the classes worn, hot and ok.</summary>
public class RunOriginTests
{
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 1,
        Deadline = TimeSpan.FromMinutes(5),
        Patience = TimeSpan.FromMinutes(5),
    };

    private static readonly DataDescription s_known = new()
    {
        Label = "state",
        Labels = LabelKind.Names,
        Classes = ["worn", "hot", "ok"],
        Features = [new() { Column = "temperature" }],
    };

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task All_workers_number_the_classes_as_the_file_does(string topology)
    {
        var plan = topology switch
        {
            "flat" => TestJobs.Flat(4, s_rounds, new()),
            "tree" => TestJobs.Tree(4, 2, s_rounds, new()),
            "ring" => TestJobs.Ring(4, s_rounds, new()),
            _ => TestJobs.Hybrid(4, 2, s_rounds, new()),
        };
        var files = new DeviceFiles(plan.Job.Datasets.Keys.ToDictionary(static id => id, static string[] (_) => ["ok", "worn"]));
        var hub = new MemoryHub();

        await Task.WhenAll(
            plan.Workers.Select(worker =>
                new InMemoryJob(plan)
                {
                    Hub = hub,
                    Workers = [worker.Id],
                    Datasets = files,
                    Engine = new FileEngine(),
                }.RunAsync()
            )
        );

        Assert.Equal(plan.Job.Datasets.Count, files.Used.Count);
        Assert.All(files.Used.Values, static classes => Assert.Equal(s_known.Classes, classes));
    }

    [Theory]
    [InlineData("ok", "ok worn", false)]
    [InlineData("hot", "worn hot ok", true)]
    public async Task The_model_of_the_last_run_wins_over_the_file_if_it_knows_the_data(string found, string expected, bool isAnew)
    {
        var origin = new RunOrigin(
            TestJobs.Flat(1, s_rounds, new()).Job,
            [new FileEngine()],
            new Start(s_known with { Classes = ["ok", "worn"] })
        );

        var description = await origin.DescribeAsync(s_known with { Classes = [found] }, [], Task.FromResult);

        Assert.Equal(expected.Split(' '), description.Classes);
        Assert.Equal(isAnew, description.Doubts is not null);
    }

    [Fact]
    public void A_given_mean_wins_and_moves_with_its_column()
    {
        var file = new DescribedFile(
            s_known with
            {
                Standardize = "pooled",
                Features = [Column("a", 1), Column("b", 2)],
            },
            IsPredictor: false
        );
        var present = s_known with { Standardize = "given", Features = [Column("b", 20), Column("a", 10)] };

        var description = new FileMatch(file, present, []).Describe(hasNewOutputs: false);

        Assert.Equal([("a", 10.0), ("b", 20.0)], description.Features.Select(static feature => (feature.Column, feature.Mean![0])));

        static DescribedFeature Column(string name, double mean) =>
            new()
            {
                Column = name,
                Mean = [mean],
                Deviation = [1],
            };
    }

    private sealed record Start(DataDescription? Description) : IStartModel
    {
        public string? CopyTo(JobSpec job, DataDescription? rows, ParameterLayout layout, Span<float> values) => null;
    }

    private sealed class FileEngine : IEngine, IModelInputs
    {
        private readonly SoftmaxEngine _engine = new();

        public string Name => _engine.Name;

        public string Version => _engine.Version;

        public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training) =>
            _engine.Open(model, sampleShape, classCount, training);

        public IReadOnlyList<int>? SampleOf(ModelSpec model) => null;

        public DescribedFile? DescriptionOf(ModelSpec model) => new(s_known, IsPredictor: false);
    }
}
