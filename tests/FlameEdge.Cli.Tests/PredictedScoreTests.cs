using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Mqtt;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

/// <summary>
/// A predictor gives the rows of a file the classes that the job itself gave them when it scored its model: for each kind of dataset.
/// </summary>
[Trait("group", "all")]
public class PredictedScoreTests
{
    private const string Head = """
        job: scored
        seed: 3
        backend: memory
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        evaluation: test
        model: { kind: mlp, hidden: [8] }
        training: { learningRate: 0.2, epochs: 3 }
        rounds: { count: 4 }
        datasets:

        """;

    [Theory]
    [InlineData("found columns and names", "label: state", "standardize: pooled")]
    [InlineData("as measured", "label: state, features: [load]", "standardize: none")]
    [InlineData(
        "scaled by hand",
        "label: state, features: [load, heat], scale: 0.01",
        "standardize: { mean: [0.5, 0.6], deviation: [0.3, 0.1] }"
    )]
    [InlineData("each machine for itself", "label: state", "standardize: local")]
    [InlineData("hours and winds", "label: state, features: [heat, { compass: wind }, { cycle: hour, period: 24 }]", "standardize: pooled")]
    [InlineData("texts", "label: state, features: [load, { category: wind }]", "standardize: pooled")]
    [InlineData("numbered classes", "label: code", "standardize: pooled")]
    [InlineData("bands of a measured value", "label: { column: wear, bands: [10, 20] }, features: [load, heat]", "standardize: pooled")]
    public async Task Rows_of_a_csv_file(string kind, string columns, string standardize)
    {
        using var bench = new Bench();
        var common = standardize.EndsWith("pooled", StringComparison.Ordinal) ? "standardize: { like: machines }" : standardize;
        bench.Write(
            "job.yaml",
            $"{Head}  - {{ name: machines, devices: [press, lathe], path: '{{device}}.csv', {columns}, {standardize} }}\n  - {{ "
                + $"name: test, path: test.csv, {columns}, {common} }}\n"
        );
        var generator = new PortableRandom(14);
        foreach (var (file, rows) in new[] { ("press.csv", 200), ("lathe.csv", 150), ("test.csv", 300) })
        {
            bench.Write(
                file,
                "time,load,heat,wind,hour,state,code,wear\n"
                    + string.Concat(
                        Enumerable.Range(0, rows).Select(row => Row(generator, row, hasGaps: standardize != "standardize: none"))
                    )
            );
        }

        var own = await MatrixOfRunAsync(bench);
        var predicted = await Outcome.OfAsync(
            "model",
            "predict",
            Path.Combine(bench.Out, "predictor.onnx"),
            bench["test.csv"],
            "--format",
            "json"
        );

        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
        Assert.True(own == Counts(JsonElement.Parse(predicted.Output)), $"{kind}: {own}\n{predicted.Error}");
    }

    [Fact]
    public async Task Images()
    {
        using var bench = new Bench();
        var generator = new PortableRandom(14);
        var images = Bench.Idx(120, 4, 4);
        var labels = Bench.Idx(120);
        for (var image = 0; image < 120; image++)
        {
            labels[8 + image] = (byte)(image % 3);
            for (var pixel = 0; pixel < 16; pixel++)
            {
                images[16 + (image * 16) + pixel] = (byte)generator.Below(pixel / 5 == image % 3 ? 256 : 160);
            }
        }

        bench.Write("images.idx", images);
        bench.Write("labels.idx", labels);
        const string Source = "format: idx, path: images.idx, labelsPath: labels.idx, scale: 0.00392156862745098";
        bench.Write(
            "job.yaml",
            $"{Head}  - {{ name: camera, {Source}, standardize: pooled }}\n  - {{ name: test, {Source}, standardize: {{ like: camera }} }}\n"
        );

        var own = await MatrixOfRunAsync(bench);

        Assert.Equal(own, CountsOf(bench));
    }

    [Fact]
    public async Task Windows_of_vibration()
    {
        using var bench = new Bench();
        const string Test = "format: vibration, generator: { sites: 2, windows: 60, site: -1, test: 1 }";
        bench.Write(
            "job.yaml",
            $"{Head}  - {{ name: machines, format: vibration, devices: [press, lathe], generator: {{ sites: 2, windows: 60 }}, "
                + $"standardize: pooled }}\n  - {{ name: test, {Test}, standardize: {{ like: machines }} }}\n"
        );

        var own = await MatrixOfRunAsync(bench);

        Assert.Equal(own, CountsOf(bench));
    }

    [Fact]
    public async Task Telemetry()
    {
        using var bench = new Bench();
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using var press = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = broker.Uri },
            new AgentId("press"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var generator = new PortableRandom(14);
        (double Load, double Heat)[] windows =
        [
            .. Enumerable.Range(0, 60).Select(_ => (Math.Round(generator.Uniform(0, 6), 1), Math.Round(generator.Uniform(50, 70), 1))),
        ];
        foreach (var (number, (load, heat)) in windows.Index())
        {
            // Retained: they arrive whenever the run subscribes.
            var message = string.Create(CultureInfo.InvariantCulture, $$"""{"load":[{{load}},{{load}}],"heat":[{{heat}},{{heat}}]}""");
            await press.PublishAsync(
                $"plant/press/{number}",
                Encoding.UTF8.GetBytes(message),
                retain: true,
                TestContext.Current.CancellationToken
            );
        }

        const string Collected = """
            "filter": "plant/press/+", "fields": ["load", "heat"], "window": { "samples": 2 }, "features": ["mean"], "classes": ["light", "heavy"],
            "label": { "rules": [{ "field": "load", "above": 3, "class": "heavy" }], "otherwise": "light" }, "reservoir": { "least": 60 }
            """;
        bench.Write("telemetry.json", $$"""[{ "name": "press", {{Collected}} }, { "name": "test", {{Collected}} }]""");
        bench.Write("job.yaml", $"{Head}  - {{ name: press, standardize: local }}\n  - {{ name: test, standardize: local }}\n");

        var own = await MatrixOfRunAsync(bench, "--broker", broker.Uri.ToString(), "--telemetry", bench["telemetry.json"]);

        Assert.Equal(
            own,
            CountsOf(
                bench,
                [.. windows.SelectMany(window => new[] { (float)window.Load, (float)window.Heat })],
                [.. windows.Select(window => window.Load > 3 ? 1 : 0)]
            )
        );
    }

    // Load and heat tell the state, but for noise: some rows are taken for another class.
    // Gaps are so frequent that the model learns them. A row with a rare gap may get no class.
    private static string Row(PortableRandom generator, int row, bool hasGaps)
    {
        var state = row % 3;
        var load = Math.Round((30 * state) + (18 * generator.Normal()), 1);
        var heat = Math.Round(60 + (5 * state) + (4 * generator.Normal()), 2);
        string[] cells =
        [
            $"2026-03-02 {row / 60:00}:{row % 60:00}",
            hasGaps && row % 5 == 0 ? "" : load.ToString(CultureInfo.InvariantCulture),
            hasGaps && row % 7 == 0 ? "Bad Input" : heat.ToString(CultureInfo.InvariantCulture),
            new[] { "N", "ese", "SW", "" }[(state + generator.Below(2)) % 4],
            $"{((8 * state) + generator.Below(9)) % 24}",
            new[] { "normal", "worn", "leaking" }[state],
            $"{state}",
            $"{(10 * state) + generator.Below(11)}",
        ];
        return string.Join(',', cells) + "\n";
    }

    private static async Task<string> MatrixOfRunAsync(Bench bench, params string[] options)
    {
        var run = await Outcome.OfAsync(["run", bench["job.yaml"], "--out", bench.Out, .. options]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        using var result = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(bench.Out, "result.json")));
        return Counts(result.RootElement.GetProperty("rounds").EnumerateArray().Last());
    }

    private static string Counts(JsonElement scored) =>
        string.Concat(scored.GetProperty("matrix").GetProperty("counts").GetRawText().Where(next => !char.IsWhiteSpace(next)));

    // What a csv file cannot hold goes in as the loader reads it, neither scaled nor standardized.
    private static string CountsOf(Bench bench)
    {
        var test = JobFile.Read(bench["job.yaml"], [], programs: null).Plan!.Job.Datasets[new("test")]; // not null: the job has run
        // not null: it is a file
        var rows = new DatasetLoader().Load(test with { Standardize = new(), Source = test.Source! with { Scale = 1 } });
        return CountsOf(bench, rows.Features.ToArray(), rows.Labels.ToArray());
    }

    private static string CountsOf(Bench bench, float[] measured, int[] labels)
    {
        using var predictor = Predictor.Open(Path.Combine(bench.Out, "predictor.onnx"));
        var rows = new MeasuredRows(labels.Length, measured, []);
        if (predictor.Description.Standardize == "local")
        {
            predictor.StandardizeBy([rows]);
        }

        var counts = predictor.Classes.Select(_ => new int[predictor.Classes.Count]).ToArray();
        foreach (var (prediction, label) in predictor.Predict(rows).Zip(labels))
        {
            counts[label][prediction.Index]++;
        }

        return JsonSerializer.Serialize(counts);
    }
}
