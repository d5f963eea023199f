using System.Text.RegularExpressions;
using FlameEdge.Cli.Tests.BadInput;

namespace FlameEdge.Cli.Tests.Running;

/// <summary><c>job validate</c> accepts the jobs that <c>run</c> accepts, and refuses the others with the same code and message.</summary>
public sealed partial class ValidateAgainstRunTests : IDisposable
{
    private const string Mlp = "model: { kind: mlp, hidden: [4] }";
    private const string Trees = "model: { kind: trees }";
    private const string Half = "rounds: { count: 2, quorum: 50%, deadline: 5m }";
    private const string Privacy = "privacy: { kind: server, clip: 1, noise: 1 }";
    private const string Fair = "{ name: a, path: a.csv, label: state, features: [heat, amps] }";

    private const string TwoChannels = """
        topology:
          roles:
            - { name: slow, isDataConsumer: true, datasets: [a] }
            - { name: fast, isDataConsumer: true, datasets: [b, c] }
            - { name: top }
          channels: [{ name: one, pair: [slow, top] }, { name: two, pair: [fast, top] }]
        """;

    private const string Tree = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true, datasets: { west: [a], east: [b, c] } }, { name: hall }, { name: top }]
          channels: [{ name: machines, pair: [trainer, hall], groupBy: [west, east] }, { name: halls, pair: [hall, top] }]
        """;

    private const string Ring = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }]
          channels: [{ name: ring, pair: [trainer, trainer] }]
        """;

    private const string Hybrid = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: top }]
          channels: [{ name: ring, pair: [trainer, trainer] }, { name: param, pair: [trainer, top] }]
        """;

    private const string Coordinated = """
        topology:
          roles:
            - { name: trainer, isDataConsumer: true }
            - { name: hall, replica: 2 }
            - { name: top }
            - { name: planner, program: coordinator, settings: { every: 1 } }
          channels:
            - { name: machines, pair: [trainer, hall] }
            - { name: halls, pair: [hall, top] }
            - { name: plans-machines, pair: [trainer, planner] }
            - { name: plans-halls, pair: [hall, planner] }
            - { name: plans-top, pair: [top, planner] }
        """;

    private static readonly Dictionary<string, (int Code, Action<Plant> Arrange)> s_cases = new(StringComparer.Ordinal)
    {
        ["a star"] = Job(ExitCode.Ok),
        ["trees"] = Job(ExitCode.Ok, Trees),
        ["a tree"] = Job(ExitCode.Ok, Tree),
        ["a ring"] = Job(ExitCode.Ok, Ring),
        ["a ring below an aggregator"] = Job(ExitCode.Ok, Hybrid),
        ["a coordinator"] = Job(ExitCode.Ok, Coordinated),
        ["experiments"] = Job(ExitCode.Ok, Plant.Experiments),
        ["asynchronous rounds"] = Job(ExitCode.Ok, Asynchronous(Plant.Star, "buffer: 2")),
        ["Canoe"] = Job(ExitCode.Ok, Plant.Sites, Mlp, Plant.Canoe, "rounds"),
        ["personal models"] = Job(ExitCode.Ok, "personal: { kind: ditto, lambda: 0.1, holdOut: 20% }"),
        ["scaffold"] = Job(ExitCode.Ok, "optimizer: scaffold"),
        ["a number"] = Job(ExitCode.Ok, "predict: number", "datasets: [{ name: a, path: a.csv, label: heat, features: [amps] }]"),
        ["a network on empty cells"] = Table(ExitCode.Ok, Plant.Table(1, WithGaps), Mlp),
        ["trees on empty cells"] = Table(ExitCode.Ok, Plant.Table(1, WithGaps), Trees),
        ["a table that lacks a class"] = Table(ExitCode.Ok, Plant.Table(1, AllOk)),
        ["a broken table that the quorum can spare"] = Table(ExitCode.Ok, "heat,amps\n1,2\n", Half),

        ["two channels below one aggregator"] = Job(ExitCode.BadJob, TwoChannels),
        ["no model"] = Job(ExitCode.BadJob, "model"),
        ["a runtime that the program lacks"] = Job(ExitCode.BadJob, "training: { runtime: torch }"),
        ["a privacy budget below one round"] = Job(
            ExitCode.BadJob,
            "privacy: { kind: server, clip: 1, noise: 0.5, epsilon: 0.01 }",
            $"datasets: [{Plant.Pumps}, standardize: local }}]"
        ),
        ["a secure sum of too many trainers"] = Table(
            ExitCode.BadJob,
            Plant.Table(1, rows: 2560),
            "secureAggregation: {}",
            "datasets: [{ name: c, path: c.csv, label: state, standardize: local, partition: { kind: iid, parts: 256 } }]"
        ),
        ["a buffer of no updates"] = Job(ExitCode.BadJob, Asynchronous(Plant.Star, "buffer: 0")),
        ["a coordinator's wrong setting"] = Job(ExitCode.BadJob, Coordinated.Replace("every: 1", "every: never", StringComparison.Ordinal)),
        ["a head that the model lacks"] = Job(ExitCode.BadJob, Mlp, "personal: { kind: fedper, tensors: [none] }"),
        ["fairness for a class that the data lack"] = Job(
            ExitCode.BadJob,
            $"datasets: [{Fair}]",
            "optimizer: { kind: fedgft, fair: sp, feature: heat, positive: 5 }"
        ),
        ["a site with an activation that it lacks"] = Job(
            ExitCode.BadJob,
            Plant.Sites,
            "model: { kind: mlp, hidden: [4], activation: tanh }",
            Plant.Canoe,
            "rounds"
        ),

        ["a broken table that the quorum needs"] = Table(ExitCode.BadData, "heat,amps\n1,2\n", "rounds: { count: 2, quorum: 100% }"),
        ["a table with numbers for classes"] = Table(
            ExitCode.BadData,
            Plant.Table(1, static (row, line) => $"{line[..line.LastIndexOf(',')]},{row % 2}"),
            "rounds: { count: 2, quorum: 100% }"
        ),
        ["one class"] = Table(ExitCode.BadData, Plant.Table(1, AllOk), "datasets: [{ name: c, path: c.csv, label: state }]"),
        ["empty cells without a scale"] = Table(
            ExitCode.BadData,
            Plant.Table(1, WithGaps),
            Mlp,
            $"datasets: [{Plant.Pumps}, standardize: none }}]"
        ),
        ["too few given means"] = Job(ExitCode.BadData, $"datasets: [{Plant.Pumps}, standardize: {{ mean: [1], deviation: [1] }} }}]"),
        ["a typo under ignore"] = Job(ExitCode.BadData, $"datasets: [{Plant.Pumps}, ignore: [amsp] }}]"),
        ["a secret job without a scale"] = Job(ExitCode.BadData, Privacy, "datasets: [{ name: c, path: c.csv, label: state }]"),
        ["a missing evaluation"] = Job(
            ExitCode.BadData,
            $"datasets: [{Plant.Pumps} }}, {{ name: test, path: test.csv, label: state }}]",
            "evaluation: test",
            Half
        ),
        ["a ring whose model takes other rows"] = Job(
            ExitCode.BadData,
            Ring,
            "datasets: [{ name: c, path: c.csv, label: state, partition: { kind: iid, parts: 2 } }]",
            "model: { kind: softmax, input: [3] }"
        ),
        ["a model file for other rows"] = (ExitCode.BadData, static plant =>
        {
            File.WriteAllBytes(plant["net.onnx"], OnnxBytes.Classifier(3));
            plant.WriteJob("model: { kind: onnx, path: net.onnx }");
        }),
    };

    private readonly Plant _plant = new();

    public static TheoryData<string> Cases => [.. s_cases.Keys];

    public void Dispose() => _plant.Dispose();

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Validate_ends_as_the_run_does(string what)
    {
        s_cases[what].Arrange(_plant);
        var files = _plant.FilesIn(".");

        var validated = await Outcome.OfAsync("job", "validate", _plant.Job);
        Assert.Equal(files, _plant.FilesIn("."));
        var run = await _plant.RunAsync();

        Assert.True(run.Code == s_cases[what].Code, $"run has ended with {run.Code}: {run.Error}");
        Assert.True(validated.Code == run.Code, $"validate has ended with {validated.Code}: {validated.Error}");
        if (run.Code != ExitCode.Ok)
        {
            // Any worker may be the first to fail in a run.
            var message = Regex.Escape(Worker().Replace(Position().Replace(run.LastLine, ""), "worker"));
            Assert.Matches($@"job\.yaml:\d+:\d+: {message}", Worker().Replace(validated.Error, "worker"));
        }
    }

    [Fact]
    public async Task A_table_that_the_quorum_can_spare_gets_a_warning_with_its_place()
    {
        s_cases["a broken table that the quorum can spare"].Arrange(_plant);

        var validated = await Outcome.OfAsync("job", "validate", _plant.Job);

        Assert.Matches(@"^warning: .*job\.yaml:6:\d+: trainer_2 does not take part: .*c\.csv.*'state'", validated.LastLine);
    }

    [Fact]
    public async Task Faults_of_the_data_of_a_role_and_of_the_model_are_named_at_once()
    {
        _plant.Write("c.csv", "heat,amps\n1,2\n");
        _plant.WriteJob(TwoChannels, "personal: { kind: fedper, tensors: [none] }", "rounds: { quorum: 100% }");

        var validated = await Outcome.OfAsync("job", "validate", _plant.Job);

        Assert.Equal(ExitCode.BadData, validated.Code);
        Assert.Collection(
            validated.Error.TrimEnd().Split('\n'),
            line => Assert.Matches(@"job\.yaml:3:\d+: .*c\.csv", line),
            line => Assert.Matches(@"job\.yaml:9:\d+: role 'top' needs exactly one channel", line),
            line => Assert.Matches(@"job\.yaml:11:\d+: personal: ", line)
        );
    }

    [Theory]
    [InlineData("[{ name: a, onBoard: rows }, { name: b, onBoard: rows }, { name: c, onBoard: rows }]", Trees)]
    [InlineData("[{ name: pumps, devices: [a, b, c], path: 'far/{device}.csv', label: state }]", Mlp)]
    [InlineData("[{ name: pumps, devices: [a, b, c], path: '{device}.csv', format: own }]", "model: { kind: own, trainer: mine }")]
    public async Task The_channels_are_checked_also_without_rows(string datasets, string model)
    {
        _plant.WriteJob(TwoChannels, $"datasets: {datasets}", model);
        var refused = await Outcome.OfAsync("job", "validate", _plant.Job);
        _plant.WriteJob($"datasets: {datasets}", model);
        var accepted = await Outcome.OfAsync("job", "validate", _plant.Job);

        refused.IsRefusal(ExitCode.BadJob, "role 'top' needs exactly one channel");
        Assert.True(accepted.Code == ExitCode.Ok, accepted.Error);
        Assert.Contains("not checked: ", accepted.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Plant.Star, 2, ExitCode.Ok)]
    [InlineData(Plant.Star, 3, ExitCode.BadData)]
    [InlineData(Ring, 2, ExitCode.Ok)]
    [InlineData(Ring, 3, ExitCode.BadData)]
    public async Task The_evaluation_data_alone_show_whether_the_model_fits(string topology, int inputs, int code)
    {
        File.WriteAllBytes(_plant["net.onnx"], OnnxBytes.Classifier(inputs));
        _plant.WriteJob(
            topology,
            """
            datasets:
              - { name: pumps, devices: [d, e], path: 'far/{device}.csv', label: state, standardize: pooled }
              - { name: test, path: a.csv, label: state, standardize: { like: pumps } }
            """,
            "evaluation: test",
            "model: { kind: onnx, path: net.onnx }"
        );

        var validated = await Outcome.OfAsync("job", "validate", _plant.Job);

        Assert.True(validated.Code == code, validated.Error);
    }

    [Theory]
    [InlineData("[{ name: c, path: c.csv, label: state }, { name: d, path: far/d.csv, label: state }]", "training: { epochs: 2 }")]
    [InlineData("[{ name: d, path: far/d.csv, label: state }]", "training: { runtime: torch }")]
    public async Task What_the_gateways_may_have_is_no_fault(string datasets, string training)
    {
        _plant.Write("c.csv", Plant.Table(1, AllOk));
        _plant.WriteJob($"datasets: {datasets}", training);

        var validated = await Outcome.OfAsync("job", "validate", _plant.Job);

        Assert.True(validated.Code == ExitCode.Ok, validated.Error);
    }

    private static (int, Action<Plant>) Job(int code, params string[] sections) => (code, plant => plant.WriteJob(sections));

    // Replaces the last trainer's table.
    private static (int, Action<Plant>) Table(int code, string table, params string[] sections) => (code, plant =>
        {
            plant.Write("c.csv", table);
            plant.WriteJob(sections);
        });

    private static string Asynchronous(string topology, string settings) =>
        topology.Replace(
            "{ name: top }",
            $"{{ name: top, program: asynchronous-aggregator, settings: {{ {settings} }} }}",
            StringComparison.Ordinal
        );

    private static string WithGaps(int row, string line) => row % 17 == 3 ? line[line.IndexOf(',', StringComparison.Ordinal)..] : line;

    private static string AllOk(int row, string line) => row % 2 == 0 ? line : line.Replace("worn", "ok", StringComparison.Ordinal);

    [GeneratedRegex(@"\b(trainer|top)_\d+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Worker();

    [GeneratedRegex(@"^.*job\.yaml:\d+:\d+: ", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Position();
}
