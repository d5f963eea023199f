using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt;
using FlameEdge.Onnx.Predicting;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

/// <summary>A healthy and a worn gear that differ only in their frequency, from the job file to a monitor.</summary>
public sealed class RawSignalTests : IDisposable
{
    private const int Samples = 40,
        RowsOfClass = 410;

    private static readonly string[] s_all = [.. WindowSpec.Statistics, "spectrum", "envelope"];

    private readonly Bench _bench = new();
    private readonly (string X, string State)[] _rows;

    public RawSignalTests()
    {
        var random = new PortableRandom(5);
        _rows =
        [
            .. Enumerable
                .Range(0, 2 * RowsOfClass)
                .Select(row =>
                    (
                        (Math.Sin(row * (row < RowsOfClass ? 0.8 : 2.2)) + (0.2 * random.NextDouble())).ToString(
                            "F4",
                            CultureInfo.InvariantCulture
                        ),
                        row < RowsOfClass ? "healthy" : "worn"
                    )
                ),
        ];
        _bench.Write(
            "gears.csv",
            "x,cause,state\n" + string.Concat(_rows.Select(static row => $"{row.X},{row.State.Length},{row.State}\n"))
        );
    }

    private string Model => Path.Combine(_bench.Out, "predictor.onnx");

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task A_model_of_windows_predicts_a_line_for_each_and_fits_a_monitor_with_its_features()
    {
        var run = await RunAsync("run", "cause", "--out", _bench.Out);
        _bench.Write("new.csv", "n,x\n" + string.Concat(_rows[^100..].Select(static (row, at) => $"{at},{row.X}\n")));

        var labelled = await Outcome.OfAsync("model", "predict", Model, _bench["gears.csv"], "--format", "json");
        var plain = await Outcome.OfAsync("model", "predict", Model, _bench["new.csv"]);
        var inspected = await Outcome.OfAsync("model", "inspect", Model);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        using var json = JsonDocument.Parse(labelled.Output);
        Assert.Equal(
            [
                [10, 0],
                [0, 10],
            ],
            json.RootElement.GetProperty("matrix").GetProperty("counts").Deserialize<int[][]>()
        );
        Assert.Matches(@"^n,x,class,confidence\n39,[^,]+,worn,[\d.]+\n79,[^,]+,worn,[\d.]+\n$", plain.Output);
        Assert.Equal("new.csv: 20 of 100 rows give no window; one needs 40 rows without a break.", plain.Error.Trim());
        Assert.Contains($"windows of 40 samples, step 40: {string.Join(", ", s_all)} of x", inspected.Output, StringComparison.Ordinal);
        await AssertProgramsAsync();
    }

    [Theory]
    [InlineData("run")]
    [InlineData("validate")]
    public async Task A_misspelled_column_under_ignore_is_refused(string verb)
    {
        var outcome = verb == "run" ? await RunAsync("run", "cuase", "--out", _bench.Out) : await RunAsync("job validate", "cuase");

        Assert.Equal(ExitCode.BadData, outcome.Code);
        Assert.Contains("'cuase'; did you mean 'cause'", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task A_file_and_its_samples_over_MQTT_give_equal_names_and_bits()
    {
        var token = TestContext.Current.CancellationToken;
        var loader = new DatasetLoader();
        var dataset = Gears();
        var ofFile = loader.Load(dataset);
        var settings = Settings();
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using var session = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("edge-1"), cancellationToken: token);
        await using var feed = SensorMessages.FeedOf(new() { Broker = broker.Uri }, "edge-1");
        await using var collector = new TelemetryCollector(feed, new MemoryStateStore(), TimeProvider.System, static _ => { });
        await collector.ApplyAsync([settings], token);

        // A retained message without samples shows that the collector has subscribed.
        await session.PublishAsync(settings.Filter, "{}"u8.ToArray(), retain: true, token);
        await Eventually.ValueAsync(async () => (await collector.StatusAsync(token))[0], static status => status.Messages > 0);
        foreach (var rows in _rows.Chunk(RowsOfClass / 10))
        {
            var message = $$"""{ "state": "{{rows[0].State}}", "x": [{{string.Join(',', rows.Select(static row => row.X))}}] }""";
            await session.PublishAsync(settings.Filter, Encoding.UTF8.GetBytes(message), retain: false, token);
        }

        await Eventually.ValueAsync(async () => (await collector.StatusAsync(token))[0], status => status.Windows == ofFile.Count);
        var ofSensor = await collector.LoadAsync(new() { Id = new("gears") }, TimeSpan.Zero, token);

        Assert.Equal(WindowFeatures.NamesOf(settings), loader.Survey(dataset).Columns.Select(static column => column.Column));
        Assert.Equal(50, ofFile.Count);
        Assert.Equal(BitsOf(ofFile), BitsOf(ofSensor));
    }

    private static TelemetrySettings Settings() =>
        new()
        {
            Name = "gears",
            Filter = "plant/gear",
            Fields = ["x"],
            Features = [.. s_all],
            Window = new() { Samples = Samples, Step = 15 },
            Classes = ["healthy", "worn"],
            Label = new() { Field = "state" },
        };

    // Telemetry keeps its rows in an order of its own.
    private static IEnumerable<string> BitsOf(Dataset rows) =>
        rows
            .Features.ToArray()
            .Chunk(rows.Features.Length / rows.Count)
            .Zip(rows.Labels.ToArray(), static (row, label) => $"{label} {string.Join(' ', row.Select(BitConverter.SingleToInt32Bits))}")
            .Order(StringComparer.Ordinal);

    private DatasetSpec Gears()
    {
        var window = new WindowSpec { Samples = Samples, Step = 15 };
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [_bench["gears.csv"]],
            Label = "state",
            Ignore = ["cause"],
            Window = window,
        };
        return new() { Id = new("gears"), Source = source };
    }

    private async Task AssertProgramsAsync()
    {
        var token = TestContext.Current.CancellationToken;
        using var model = FlameEdgeModel.Open(Model);
        Assert.Equal(
            ["worn", "worn"],
            await model.PredictAsync(_bench["new.csv"], token).Select(static one => one.Class).ToListAsync(token)
        );

        var content = await File.ReadAllBytesAsync(Model, token);
        using var live = LiveClassifier.OpenerWith([])(content, "gears", [.. WindowFeatures.NamesOf(Settings())], []);
        var windows = new DatasetLoader().Load(Gears()).Features.ToArray().Chunk(WindowFeatures.CountOf(Settings()));
        Assert.Equal(["healthy", "worn"], windows.Select(window => live.Classify(window)?.Class).Distinct());

        string[] usual = [.. WindowFeatures.NamesOf(new() { Fields = ["x"] })];
        Assert.EndsWith(
            $"write \"window\": {{ \"samples\": 40 }}, \"features\": [\"{string.Join("\", \"", s_all)}\"] in the dataset",
            Assert.Throws<ModelMismatchException>(() => LiveClassifier.OpenerWith([])(content, "gears", usual, [])).Message,
            StringComparison.Ordinal
        );
    }

    private Task<Outcome> RunAsync(string verb, string ignored, params string[] options)
    {
        _bench.UseSource($"path: gears.csv, label: state, standardize: pooled, ignore: [{ignored}], window: {{ samples: {Samples} }}");
        return Outcome.OfAsync([.. verb.Split(' '), _bench["job.yaml"], .. options]);
    }
}
