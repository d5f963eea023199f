using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Live;

/// <summary>
/// New models beside one in use: how many of a hundred spoiled ones would take its place, and how many of a hundred sound ones.
/// </summary>
internal static class SpoiledModels
{
    private const int Models = 100;
    private const int Width = 5;
    private static readonly string[] s_classes = ["healthy", "imbalance", "bearing"];
    private static readonly string[] s_values = [.. Enumerable.Range(0, Width).Select(static value => $"x{value} mean")];

    /// <summary>Writes both counts.</summary>
    public static void Run(TextWriter output)
    {
        using var current = Open(Learned(seed: 0));

        // Each fault has had an alarm.
        var windows = Rows(new Random(1000), 2000)
            .Select(static row => new TrialWindow(row.Values)
            {
                IsUsual = row.Class == 0,
                Alarm = row.Class == 0 ? null : (s_classes[row.Class], DateTimeOffset.UnixEpoch),
            })
            .ToList();

        // People have judged two of the three classes.
        var judged = Rows(new Random(1001), 60)
            .Where(static row => row.Class < 2)
            .Select(static row => new LabelledRow(row.Values, s_classes[row.Class]))
            .ToList();
        var spoiled = Enumerable.Range(1, Models).Count(seed => TakesOver(() => Spoiled(seed)));
        var sound = Enumerable.Range(1, Models).Count(seed => TakesOver(() => Learned(seed)));
        output.WriteLine($"{spoiled} {sound}");

        bool TakesOver(Func<byte[]> make)
        {
            try
            {
                using var tried = Open(make());
                return new TrialJudge(current, tried, s_classes[1..]).Fault(judged, [], windows) is null;
            }
            catch (ModelMismatchException)
            {
                return false;
            }
        }
    }

    private static IWindowClassifier Open(byte[] model) => LiveClassifier.OpenerWith([])(model, "predictor.onnx", s_values, []);

    private static byte[] Spoiled(int seed) =>
        (seed % 4) switch
        {
            0 => Learned(seed, change: static (values, random) => random.Shuffle(values)),
            1 => Learned(seed, change: static (values, random) => values[random.Next(values.Length)] = float.NaN),
            2 => Learned(seed, missing: seed / 4 % s_classes.Length),
            _ => Learned(seed, inputs: [.. s_values.Skip(1), s_values[0]]),
        };

    // Trained on rows of its own.
    private static byte[] Learned(int seed, Action<float[], Random>? change = null, int? missing = null, string[]? inputs = null)
    {
        var random = new Random(seed);
        var rows = Rows(random, 600).Where(row => row.Class != missing).ToList();
        var description = new DataDescription
        {
            Classes = s_classes,
            Features = [.. (inputs ?? s_values).Select(static value => new DescribedFeature { Column = value })],
        };
        using var trainer = (OnnxTrainer)
            new OnnxEngine().Open(
                new ModelSpec { Kind = "mlp", Hidden = [16] },
                [Width],
                s_classes.Length,
                new TrainingSpec { Epochs = 20 }
            );
        trainer.Initialize((ulong)seed);
        trainer.Train(
            new Dataset(
                "windows",
                [Width],
                s_classes.Length,
                rows.SelectMany(static row => row.Values).ToArray(),
                rows.Select(static row => row.Class).ToArray()
            ),
            (ulong)seed,
            CancellationToken.None
        );
        var values = new float[trainer.Layout.Length];
        trainer.Save(values);
        change?.Invoke(values, random);
        trainer.Load(values);
        var path = Path.GetTempFileName();
        trainer.Export(path);
        var network = File.ReadAllBytes(path);
        File.Delete(path);
        return PredictorModel.Of(network, description, LossKind.CrossEntropy, new("machines", 20, "0af3"));
    }

    // Each class has a centre of its own, and a window in twenty lies far from it.
    private static IEnumerable<(float[] Values, int Class)> Rows(Random random, int count) =>
        Enumerable
            .Range(0, count)
            .Select(row =>
            {
                var kind = row % s_classes.Length;
                var spread = random.Next(20) == 0 ? 2 : 0.5;
                return (
                    Enumerable
                        .Range(0, Width)
                        .Select(value =>
                            (float)((value % s_classes.Length == kind ? 2 : 0) + (spread * (random.NextDouble() + random.NextDouble() - 1)))
                        )
                        .ToArray(),
                    kind
                );
            });
}
