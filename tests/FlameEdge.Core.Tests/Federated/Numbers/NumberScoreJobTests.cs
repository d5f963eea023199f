using System.Collections.Concurrent;
using System.Globalization;
using FlameEdge.Channels.InMemory;
using FlameEdge.Models.Loading;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Numbers;

/// <summary>Who scores a model that gives measured values, on which rows and in which unit.</summary>
public sealed class NumberScoreJobTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly PowerMeters _meters;

    public NumberScoreJobTests() => _meters = new PowerMeters(_folder.Path).Write();

    public void Dispose() => _folder.Dispose();

    /// <summary>Each device sends sums; the aggregator's score must be that of all rows together.</summary>
    [Theory]
    [Trait("group", "all")]
    [InlineData(PowerMeters.Flat)]
    [InlineData(
        """{ "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "hall" }, { "name": "plant" }],"""
            + """ "channels": [{ "name": "machines", "pair": ["trainer", "hall"], "groupBy": { "label": "hall" } },"""
            + """ { "name": "halls", "pair": ["hall", "plant"] }] }"""
    )]
    public async Task Devices_that_score_by_themselves_come_to_the_same_errors(string topology)
    {
        var text = _meters.Text(topology: topology, label: """[{ "column": "power", "unit": "kW" }, "heat"]""");
        var together = await PowerMeters.Job(text).RunAsync(TestContext.Current.CancellationToken);

        var apart = await RunApartAsync(text);

        Assert.Equal(together.End!.Rounds.Select(Figures), apart.End!.Rounds.Select(Figures));
        Assert.Equal(
            together.End.Rounds[^1].Numbers!.Select(number => number.Matrix),
            apart.End.Rounds[^1].Numbers!.Select(number => number.Matrix)
        );
        Assert.Equal(["power kW", "heat "], apart.End.Rounds[^1].Numbers!.Select(number => $"{number.Label} {number.Unit}"));
        Assert.All(apart.End.Rounds[^1].Numbers!, number => Assert.True(number.R2 > 0.9, $"{number}"));

        static string Figures(RoundResult round) =>
            $"{round.Model} {round.EvaluationRows} {round.Accuracy} {round.Loss:G12} "
            + $"{string.Join(' ', round.Numbers!.Select(number => number with { Matrix = null }))}";
    }

    /// <summary>Nothing is known of the others' data, and each device reports its error to its own people only.</summary>
    [Theory]
    [Trait("group", "all")]
    [InlineData("\"secureAggregation\": {}", true)]
    [InlineData("\"secureAggregation\": {}", false)]
    [InlineData("\"privacy\": { \"kind\": \"client\", \"clip\": 2, \"noise\": 0.001 }", true)]
    public async Task Devices_that_keep_all_secret_learn_in_the_scale_of_the_job(string settings, bool namesFeatures)
    {
        var text = _meters
            .Text(settings, label: """{ "column": "power", "unit": "kW", "mean": 440, "deviation": 100 }""")
            .Replace("\"pooled\"", "\"local\"", StringComparison.Ordinal)
            .Replace("\"linear\"", $"\"linear\", \"input\": [{(namesFeatures ? 2 : 3)}]", StringComparison.Ordinal);
        var local = new ConcurrentDictionary<WorkerId, string>();

        var observers = await AllApartAsync(
            namesFeatures ? text : text.Replace(", \"features\": [\"load\", \"outside\"]", "", StringComparison.Ordinal),
            (worker, line) => local[worker] = line
        );

        Assert.All(observers.Single(observer => observer.End is not null).End!.Rounds, round =>
            Assert.Equal((null, null), (round.Accuracy, round.Numbers))
        );
        Assert.DoesNotContain(observers.SelectMany(observer => observer.Lines), line =>
            line.Contains("holds out", StringComparison.Ordinal)
        );
        Assert.Equal(4, local.Count);
        Assert.All(local.Values, line => Assert.InRange(double.Parse(line.Split(' ')[2], CultureInfo.InvariantCulture), 1, 40));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Devices_that_keep_all_secret_take_the_scale_of_the_evaluation_data()
    {
        var text = _meters
            .Text("\"secureAggregation\": {}", hasTest: true)
            .Replace("\"pooled\"", "\"local\"", StringComparison.Ordinal)
            .Replace("{ \"like\": \"meters\" }", "\"local\"", StringComparison.Ordinal);

        var apart = await RunApartAsync(text);

        var number = Assert.Single(apart.End!.Rounds[^1].Numbers!);
        Assert.Equal(_meters.Scored, number.Rows);
        Assert.True(number.Mae < 0.4 * number.Mean!.Mae, $"{number} against {number.Mean}");
    }

    [Theory]
    [InlineData(PersonalSpec.FedPer, "\"tensors\": [\"bias\"]")]
    [InlineData(PersonalSpec.Ditto, "\"lambda\": 0.05")]
    [InlineData(PersonalSpec.FineTune, "\"steps\": 30")]
    public async Task A_devices_own_model_is_scored_in_the_unit_and_better_there(string kind, string setting)
    {
        // Each meter has a level of its own, which only its own model can know.
        foreach (var device in Enumerable.Range(0, 4))
        {
            File.WriteAllLines(
                _folder[$"meter-{device}.csv"],
                [
                    "load,outside,power",
                    .. Enumerable
                        .Range(0, 40)
                        .Select(row =>
                            $"{row * 7 % 11},{row * 3 % 5},{1000 + (200 * device) + (20 * (row * 7 % 11)) - (10 * (row * 3 % 5))}"
                        ),
                ]
            );
        }

        var observer = await PowerMeters
            .Job(_meters.Text($"\"personal\": {{ \"kind\": \"{kind}\", {setting}, \"holdOut\": \"20%\" }}"))
            .RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(4, observer.Personal.Count);
        Assert.All(observer.Personal.Values, own =>
        {
            var mine = Assert.Single(own.Own!.Numbers!);
            var shared = Assert.Single(own.Shared!.Numbers!);
            Assert.Equal(("power", "kW", 6), (mine.Label, mine.Unit, mine.Rows));
            Assert.True(mine.Mae < 0.5 * shared.Mae, $"{mine} against {shared}");
            Assert.InRange(shared.Mae, 50, 2000);
        });
    }

    [Fact]
    public async Task Evaluation_data_are_scored_in_the_scale_of_the_learned_rows()
    {
        var observer = await PowerMeters.Job(_meters.Text(hasTest: true)).RunAsync(TestContext.Current.CancellationToken);

        var number = Assert.Single(observer.End!.Rounds[^1].Numbers!);
        Assert.Equal(_meters.Scored, number.Rows);
        Assert.Equal(_meters.ErrorOf(observer.End.Model.Values), number.Mae, 1e-3);
        Assert.True(number.Mae < 1.1 * _meters.LeastSquares());
    }

    private static async Task<RecordingObserver> RunApartAsync(string text) =>
        (await AllApartAsync(text)).Single(observer => observer.End is not null);

    private static async Task<RecordingObserver[]> AllApartAsync(string text, Action<WorkerId, string>? localLog = null)
    {
        var hub = new MemoryHub();
        var plan = Expansion.Expand(JobTexts.Sound(text));
        InMemoryJob[] processes =
        [
            .. plan.Workers.Select(worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = new FileDatasets(new()),
                LocalLog = localLog,
            }),
        ];
        return await Task.WhenAll(processes.Select(process => process.RunAsync(TestContext.Current.CancellationToken)));
    }
}
