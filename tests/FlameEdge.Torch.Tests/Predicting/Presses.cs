using System.Globalization;
using FlameEdge.Testing;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Predicting;

/// <summary>Rows of presses whose columns are far from a mean of 0, and a module that learns them.</summary>
internal static class Presses
{
    public const string Graph = """
        job: presses
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]

        """;

    public static CancellationToken Token => TestContext.Current.CancellationToken;

    public static TorchEngine Engine(int width = 16) =>
        new TorchEngine().AddModule("net", (shape, classes) => Net(shape[0], classes, width));

    public static nn.Module<Tensor, Tensor> Net(int inputs, int classes, int width = 16) =>
        nn.Sequential(
            ("first", nn.Linear(inputs, width)),
            ("norm", nn.BatchNorm1d(width)),
            ("relu", nn.ReLU()),
            ("drop", nn.Dropout(0.2)),
            ("head", nn.Linear(width, classes))
        );

    /// <summary>Rows whose classes overlap, so that a score shows small differences between two models.</summary>
    public static IEnumerable<Press> Rows(int seed, int count = 300, int classes = 3)
    {
        var random = new Random(seed);
        string[] states = ["ok", "hot", "worn", "cold"];
        for (var row = 0; row < count; row++)
        {
            var state = row % classes;
            var oil = 500 + (state == 1 ? 40 : 0) - (state == 3 ? 60 : 0) + (50 * random.NextDouble());
            yield return new(
                Math.Round(oil, 2),
                Math.Round(0.02 + (state == 2 ? 0.008 : 0) + (0.01 * random.NextDouble()), 5),
                states[state]
            );
        }
    }

    /// <summary>Writes a job with two trainers and a scored file, and returns its path.</summary>
    public static string Job(TemporaryFolder folder, string rest, int firstSeed = 1, int classes = 3, string data = "label: State")
    {
        foreach (var (name, seed) in new[] { ("a", firstSeed), ("b", firstSeed + 1), ("test", 0) })
        {
            var lines = Rows(seed, classes: classes)
                .Select(row => string.Create(CultureInfo.InvariantCulture, $"{row.Oil},{row.Shake},{row.State}"));
            File.WriteAllLines(folder[$"{name}.csv"], lines.Prepend("Oil,Shake,State"));
        }

        var datasets = $$"""
            datasets:
              - { name: a, path: a.csv, {{data}}, standardize: pooled }
              - { name: b, path: b.csv, {{data}}, standardize: { like: a } }
              - { name: test, path: test.csv, {{data}}, standardize: { like: a } }
            evaluation: test

            """;
        File.WriteAllText(folder["job.yaml"], Graph + datasets + rest);
        return folder["job.yaml"];
    }

    public static Task<FlameEdgeResult> RunAsync(string job, TorchEngine? engine = null) =>
        FlameEdgeJob.RunAsync(job, new() { Engines = { engine ?? Engine() } }, cancellationToken: Token);

    /// <summary>The share of the scored file's rows that a model gets right.</summary>
    public static double AccuracyOf(Func<Press, Prediction> predict) => Rows(0).Average(row => predict(row).Class == row.State ? 1.0 : 0);

    internal sealed record Press(double Oil, double Shake, string State);
}
