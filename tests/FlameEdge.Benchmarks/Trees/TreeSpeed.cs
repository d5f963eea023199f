using System.Numerics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Trees;

/// <summary>The processor time that a device needs for one round of boosted trees: it loads the model and sums its rows.</summary>
internal static class TreeSpeed
{
    private const int Features = 30;
    private const int Rounds = 30;

    // In earlier rounds fewer trees are growing, and the runtime is still compiling.
    private const int FirstMeasured = 10;

    /// <summary>Writes a table. The hash is that of the last model, and is the same for every instruction set.</summary>
    public static void Run(TextWriter output, IReadOnlyList<int> rowCounts)
    {
        output.WriteLine($"{Features} features, depth {TreeSettings.UsualDepth}, vectors of {8 * Vector<byte>.Count} bits\n");
        output.WriteLine("| label | rows | round, CPU ms | ns a row | first round, CPU ms | model |\n|---|---:|---:|---:|---:|---|");
        foreach (var outputs in new[] { 1, 2, 4 })
        {
            foreach (var rows in rowCounts)
            {
                Measure(output, RowsOf(rows, outputs));
            }
        }
    }

    private static void Measure(TextWriter output, Dataset rows)
    {
        var shape = new TreeShape(TreeSettings.UsualTrees, TreeSettings.UsualDepth, Features, rows.ClassCount);
        var loss = rows.HasNumbers ? LossKind.Huber : LossKind.CrossEntropy;
        var training = new TrainingSpec
        {
            PredictsNumbers = rows.HasNumbers,
            Loss = loss,
            LearningRate = 0.2,
            HuberDelta = 0.1,
        };
        using var trainer = new TreeTrainer(shape, training);
        var grower = new TreeGrower(shape, training.LearningRate, 1);
        var model = new ParameterSet(shape.Model);
        var update = new float[shape.Sums.Length];
        var times = new double[Rounds];
        trainer.Initialize(1);
        trainer.Save(model.Values);
        for (var round = 0; round < Rounds; round++)
        {
            var began = Environment.CpuUsage.TotalTime;
            trainer.Load(model.Values);
            trainer.Sum(rows, update, CancellationToken.None);
            times[round] = (Environment.CpuUsage.TotalTime - began).TotalMilliseconds;
            grower.Step(new RoundChange(update) { Rows = rows.Count }, model.Values);
        }

        var median = times.Skip(FirstMeasured).Order().ElementAt((Rounds - FirstMeasured) / 2);
        var label = rows.HasNumbers ? "a number" : $"{rows.ClassCount} classes";
        output.WriteLine(
            FormattableString.Invariant(
                $"| {label} | {rows.Count} | {median:0.0} | {median * 1e6 / rows.Count:0} | {times[0]:0} | {model.ContentHash()[..8]} |"
            )
        );
    }

    // Normal features. The label follows from four of them and from noise, so that the trees keep finding splits.
    private static Dataset RowsOf(int count, int outputs)
    {
        var random = new PortableRandom(1);
        var values = new float[count * Features];
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = (float)random.Normal();
        }

        var measured = new double[count];
        for (var row = 0; row < count; row++)
        {
            var x = values.AsSpan(row * Features);
            measured[row] = ((x[0] * x[1]) + x[2] + Math.Abs(x[3]) - 0.8 + random.Normal()) / 2;
        }

        int[] classes = [.. measured.Select(value => Math.Clamp((int)Math.Floor(value) + (outputs / 2), 0, outputs - 1))];
        return new("rows", [Features], outputs, values, classes)
        {
            Measured = outputs == 1 ? new(measured, []) { Labels = [new("y", null, 0, 1)] } : null,
        };
    }
}
