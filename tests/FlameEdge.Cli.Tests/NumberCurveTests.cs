using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

/// <summary>
/// PM2.5 of the same hour, learned by nine stations with a linear model: the curve that an independent calculation in numpy, in float64,
/// gives.
/// </summary>
[Trait("Category", "Golden")]
[Trait("group", "all")]
public class NumberCurveTests : Tool
{
    private static readonly (int Round, double Loss, double Mae)[] s_reference =
    [
        (1, 0.411769, 34.9216),
        (2, 0.318088, 30.0362),
        (5, 0.266917, 27.2831),
        (10, 0.254069, 26.5284),
        (20, 0.250807, 26.4933),
    ];

    [Fact]
    public async Task Beijing_leads_to_the_reference()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var folder = SharedData.Path("data", "beijing-air");
        var stations = string.Join(
            ", ",
            Directory.EnumerateFiles(folder, "*.csv.gz").Select(path => Path.GetFileName(path).Split('.')[0]).Order(StringComparer.Ordinal)
        );
        var columns =
            """
                label: { column: PM2.5, unit: µg/m³ }, require: "*",
                    features: [SO2, NO2, CO, O3, TEMP, PRES, DEWP, RAIN, WSPM, { compass: wd },
                """ + " { cycle: hour, period: 24 }, { cycle: month, period: 12, offset: 1 }]";
        var table = $$"""path: "{{folder}}/{device}.csv.gz", {{columns}}""";
        var march = "{ year: 2016, month: 3, day: 1 }";
        var job = Write(
            "job.yaml",
            $$"""
            job: reference curve
            backend: memory
            predict: number
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets:
              - { name: stations, devices: [{{stations}}], {{table}}, rows: { before: {{march}} }, standardize: pooled }
              - { name: test, devices: [{{stations}}], merge: true, {{table}}, rows: { from: {{march}} }, standardize: { like: stations } }
            evaluation: test
            model: { kind: linear }
            training: { loss: mean-squared, learningRate: 0.05, batchSize: all, epochs: 5 }
            rounds: { count: 20 }
            """
        );

        var run = await Outcome.OfAsync("run", job, "--out", Path.Combine(Folder, "out"));

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        var rounds = JobResult.Read(Path.Combine(Folder, "out", "result.json")).Rounds;
        Assert.All(s_reference, expected =>
        {
            Assert.Equal(expected.Loss, rounds[expected.Round - 1].Loss!.Value, 1e-5);
            Assert.Equal(expected.Mae, rounds[expected.Round - 1].Numbers![0].Mae, 5e-4);
        });
    }
}
