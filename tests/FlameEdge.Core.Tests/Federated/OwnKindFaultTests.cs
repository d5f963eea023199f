using System.Text;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Federated.Selection;
using FlameEdge.Hosting;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>
/// Faults in the code of a user's own kinds: the job ends with the name of the kind, and a job that is stopped does not wait for code that
/// never ends.
/// </summary>
public class OwnKindFaultTests
{
    public static TheoryData<string, string> Choices =>
        new()
        {
            { "throws", "the selector 'odd' failed with InvalidOperationException: tired. Correct the program" },
            { "null", "the selector 'odd' failed with" },
            { "nobody", "the selector 'odd' accepts none of the workers that are online" },
            { "twice", "the selector 'odd' chose trainer_0 twice" },
            { "stranger", "the selector 'odd' chose trainer_77, who is not among the candidates" },
        };

    [Theory]
    [MemberData(nameof(Choices))]
    public Task A_selector_at_fault_is_named(string how, string fault) =>
        FailsAsync(fault, """, "selector": { "kind": "odd" } """, "", roles => roles.AddSelector("odd", (_, _) => new Chooser(candidates =>
                    how switch
                    {
                        "throws" => throw new InvalidOperationException("tired"),
                        "null" => null!,
                        "nobody" => [],
                        "twice" => [candidates[0], candidates[0]],
                        _ => [candidates[0] with { Worker = new("trainer_77") }],
                    }
                )));

    [Theory]
    [InlineData(float.NaN, "the robust rule 'odd' gave values that are not finite numbers")]
    [InlineData(float.PositiveInfinity, "the robust rule 'odd' gave values that are not finite numbers")]
    [InlineData(0, "the robust rule 'odd' failed with InvalidOperationException: tired. Correct the program")]
    public Task A_robust_rule_at_fault_is_named(float value, string fault) =>
        FailsAsync(fault, "", """, "robust": { "kind": "odd" } """, roles =>
            roles.AddRobustRule("odd", _ => new Rule(() => value == 0 ? throw new InvalidOperationException("tired") : value))
        );

    [Theory]
    [InlineData(float.NaN, "the optimizer 'odd' made a model with values that are not finite numbers")]
    [InlineData(0, "the optimizer 'odd' failed with InvalidOperationException: tired. Correct the program")]
    public Task An_optimizer_at_fault_is_named(float value, string fault) =>
        FailsAsync(fault, "", """, "optimizer": { "kind": "odd" } """, roles =>
            roles.AddOptimizer("odd", (_, _) => new Optimizer(() => value == 0 ? throw new InvalidOperationException("tired") : value))
        );

    [Theory]
    [InlineData("", """, "optimizer": { "kind": "odd" } """)]
    [InlineData(""", "selector": { "kind": "odd" } """, "")]
    public async Task An_aggregator_disposes_its_model_if_a_kind_fails_while_it_opens(string ofChannel, string ofJob)
    {
        var roles = StandardRoles.Catalog();

        // The job's reader creates each kind once, to check its settings.
        var isRead = false;
        roles.AddOptimizer("odd", (_, _) => isRead ? throw new InvalidOperationException("tired") : new Optimizer(() => 1));
        roles.AddSelector("odd", (_, _) => isRead ? throw new InvalidOperationException("tired") : new Chooser(all => all));
        var plan = PlanOf(ofChannel, ofJob, roles);
        isRead = true;
        var disposals = 0;
        var job = new InMemoryJob(plan)
        {
            Roles = roles,
            Workers = [.. plan.Workers.Where(plan.IsTop).Select(worker => worker.Id)],
            Engine = new SoftmaxEngine { OnDisposed = () => disposals++ },
        };

        var error = await Assert.ThrowsAnyAsync<FlameEdgeException>(() => job.RunAsync(TestContext.Current.CancellationToken));

        Assert.Contains("'odd' failed with InvalidOperationException: tired", error.Message, StringComparison.Ordinal);
        Assert.Equal(1, disposals);
    }

    [Fact]
    public async Task A_job_stops_while_a_robust_rule_hangs()
    {
        using var stop = new CancellationTokenSource();
        using var release = new ManualResetEventSlim();
        var reached = new TaskCompletionSource();
        var running = RunAsync("", """, "robust": { "kind": "odd" } """, roles => roles.AddRobustRule("odd", _ => new Rule(() =>
                {
                    reached.TrySetResult();
                    release.Wait(CancellationToken.None);
                    return 1;
                })), stop.Token);
        await reached.Task;

        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        release.Set();
    }

    [Theory]
    [InlineData("throws", "the dataset format 'odd' failed with InvalidOperationException: row 7 says Miller")]
    [InlineData("null", "the dataset format 'odd' gave no dataset")]
    [InlineData("numbers", "the dataset format 'odd' gave measured values as labels, but must give classes")]
    [InlineData("missing", "rows.odd: the file does not exist; check the path")]
    public void A_dataset_format_at_fault_is_named(string how, string fault)
    {
        using var folder = new TemporaryFolder();
        var dataset = Declared(folder.Path, new KindCatalog().AddDatasetFormat("odd", _ => how switch
                {
                    "throws" => throw new InvalidOperationException("row 7 says Miller"),
                    "null" => null!,
                    "missing" => throw new FileNotFoundException(),
                    _ => new Dataset("rows", [1], 1, new float[1], new int[1])
                    {
                        Measured = new(new double[1], []) { Labels = [new("temperature", null, 0, 1)] },
                    },
                }));

        var error = Assert.Throws<DatasetException>(() => new DatasetLoader().Survey(dataset));

        Assert.Contains(fault, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Miller", error.ForOthers, StringComparison.Ordinal); // It may be a value of the data.
    }

    [Fact]
    public void A_dataset_format_gets_no_file_outside_the_data_folder()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["data"]);
        File.WriteAllText(folder["secret.odd"], "");
        File.CreateSymbolicLink(folder["data", "rows.odd"], folder["secret.odd"]);
        var calls = 0;
        var dataset = Declared(folder["data"], new KindCatalog().AddDatasetFormat("odd", _ =>
            {
                calls++;
                return new("rows", [1], 1, new float[1], new int[1]);
            }));

        Assert.Equal(1, new DatasetLoader().Survey(dataset).Rows);
        Assert.Contains(
            "outside",
            Assert
                .Throws<DatasetException>(() => new DatasetLoader().Survey(DeclaredFiles.None.Confine(dataset, new(folder["data"]))))
                .Message,
            StringComparison.Ordinal
        );
        Assert.Equal(1, calls);
    }

    private static DatasetSpec Declared(string folder, KindCatalog kinds)
    {
        var found = new SpecProblems();
        var list = (SpecSequence)
            // not null: it is JSON
            JsonSpecReader.Read("""[{ "name": "rows", "format": "odd", "path": "rows.odd" }]"""u8.ToArray(), "agent.json", found)!;
        return DatasetDeclarations.Read(list, folder, found, kinds).Single().Value;
    }

    private static async Task FailsAsync(string fault, string ofChannel, string ofJob, Action<RoleCatalog> add) =>
        Assert.Contains(
            fault,
            (await Assert.ThrowsAnyAsync<FlameEdgeException>(() => RunAsync(ofChannel, ofJob, add, CancellationToken.None))).Message,
            StringComparison.Ordinal
        );

    private static Task RunAsync(string ofChannel, string ofJob, Action<RoleCatalog> add, CancellationToken cancellationToken)
    {
        var roles = StandardRoles.Catalog();
        add(roles);
        return new InMemoryJob(PlanOf(ofChannel, ofJob, roles))
        {
            Roles = roles,
            Load = _ => new("rows", [2], 2, new float[] { 0, 1, 1, 0 }, new[] { 0, 1 }),
        }.RunAsync(cancellationToken);
    }

    private static JobPlan PlanOf(string ofChannel, string ofJob, RoleCatalog roles)
    {
        var text = $$"""
            { "job": "own", "backend": "memory", "model": { "kind": "softmax", "input": [2], "classes": 2 },
              "training": { "learningRate": 0.5 }, "rounds": { "count": 3, "quorum": 1 },
              "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
                "channels": [ { "name": "param", "pair": ["trainer", "aggregator"] {{ofChannel}} } ] },
              "datasets": [ { "name": "a", "path": "a.csv" }, { "name": "b", "path": "b.csv" } ] {{ofJob}} }
            """;
        var found = new SpecProblems();
        var job = JobReader.Read(
            JsonSpecReader.Read(Encoding.UTF8.GetBytes(text), "job.json", found)!,
            "/jobs",
            [],
            Programs.BuiltIn,
            roles.Kinds,
            found
        ); // not null: it is JSON
        Assert.Empty(found.All);
        return Expansion.Expand(job!); // not null: nothing was found
    }

    private sealed class Chooser(Func<IReadOnlyList<Candidate>, IReadOnlyList<Candidate>> choose) : ISelector
    {
        public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) =>
            choose([.. candidates.OrderBy(candidate => candidate.Worker.Value, StringComparer.Ordinal)]);
    }

    private sealed class Rule(Func<float> value) : IRobustRule
    {
        public int MinimumCount => 1;

        public void Aggregate(IUpdateRows rows, Span<float> result) => result.Fill(value());
    }

    private sealed class Optimizer(Func<float> value) : IServerOptimizer
    {
        public UpdateWeighting Weighting => UpdateWeighting.Samples;

        public IReadOnlyList<StateVector> State => [];

        public ReadOnlyMemory<float> Shared => default;

        public void Step(in RoundChange round, Span<float> model) => model.Fill(value());
    }
}
