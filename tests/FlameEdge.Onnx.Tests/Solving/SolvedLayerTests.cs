using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Solving;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests.Solving;

public sealed class SolvedLayerTests : IDisposable
{
    private static readonly Dataset s_rows = TestModels.Clusters(300, 3, seed: 3, shape: 4);
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    // The means are (0, 0) and (4, 2), the covariance is [[2, 1], [1, 1]]. With 2 features for 8 rows, each variance grows by a quarter.
    [Fact]
    public void The_layer_is_the_linear_discriminants_of_a_worked_example()
    {
        float[][] first =
        [
            [2, 1],
            [-2, -1],
            [0, 1],
            [0, -1],
        ];
        var solver = new ClassSums(classes: 3, width: 2);
        var sums = new float[solver.Sums.Length];
        var layer = new float[9];

        solver.Sum([.. first, .. first.Select(static row => new[] { row[0] + 4, row[1] + 2 })], [0, 0, 0, 0, 1, 1, 1, 1], sums);
        solver.Solve(sums, rows: 8, layer);

        const double X = ((1.25 * 2) - 1) / ((2.5 * 1.25) - 1);
        const double Y = (2.5 - 2) / ((2.5 * 1.25) - 1);
        double[] expected = [-X, -Y, X, Y, 0, 0, (2 * X) + Y, -(2 * X) - Y, -30];
        Assert.Equal(expected, layer.Select(static one => (double)one), static (one, other) => Math.Abs(one - other) < 2e-3);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(1e-3, 0)]
    [InlineData(1, 100)]
    public void Features_of_any_scale_work_also_beside_constant_and_duplicate_ones(double scale, double offset)
    {
        var random = new PortableRandom(1);
        int[] labels = [.. Enumerable.Range(0, 200).Select(static row => row % 2)];
        var values = labels.Select(label => (float)(offset + (scale * ((10 * label) + random.Normal()))));
        float[][] rows = [.. values.Select(value => new[] { value, value, (float)offset, 0 })];
        var solver = new ClassSums(classes: 2, width: 4);
        var sums = new float[solver.Sums.Length];
        var layer = new float[10];

        solver.Sum(rows, labels, sums);
        solver.Solve(sums, labels.Length, layer);

        Assert.Equal(labels, rows.Select(row => row.Zip(layer[4..8], static (x, weight) => x * weight).Sum() + layer[9] > 0 ? 1 : 0));
    }

    // Only the rounding of the sums is left as their covariance. It grows with the width.
    [Fact]
    public void Copies_of_one_wide_row_for_each_class_are_told_apart()
    {
        const int Width = 896;
        var random = new PortableRandom(1);
        int[] labels = [.. Enumerable.Range(0, 128).Select(static row => row / 64)];
        float[][] rows = [Row(), Row()];
        var solver = new ClassSums(classes: 2, Width);
        var sums = new float[solver.Sums.Length];
        var layer = new float[2 * (Width + 1)];

        solver.Sum(labels.Select(label => rows[label]), labels, sums);
        solver.Solve(sums, labels.Length, layer);

        var ofSecond = rows.Select(row => row.Zip(layer.Skip(Width), static (x, weight) => x * weight).Sum() + layer[^1]);
        Assert.Equal([false, true], ofSecond.Select(static logit => logit > 0));

        float[] Row() => [.. Enumerable.Range(0, Width).Select(_ => (float)(5 + random.Normal()))];
    }

    [Fact]
    public void The_sums_of_a_wide_layer_grow_in_proportion_to_its_width() =>
        Assert.Equal(2 + (2 * 4096) + (4 * 1024 * 1025 / 2), new ClassSums(classes: 2, width: 4096).Sums.Length);

    [Fact]
    public void Sites_with_one_class_each_give_the_layer_of_all_rows()
    {
        using var trainer = Open(ModelBytes.Classifier(), LastLayers.Solved);
        var summing = (ISummingTrainer)trainer;
        var solver = Assert.IsType<ClassSums>(summing.Solver);
        var (all, ofSite, mean) = (new float[solver.Sums.Length], new float[solver.Sums.Length], new float[solver.Sums.Length]);
        var (expected, layer) = (new float[trainer.Layout.Length], new float[trainer.Layout.Length]);
        summing.Sum(s_rows, all, Token);
        solver.Solve(all, s_rows.Count, expected);

        foreach (var rows in Enumerable.Range(0, s_rows.Count).GroupBy(static row => s_rows.Labels.Span[row]))
        {
            summing.Sum(s_rows.Of([.. rows]), ofSite, Token);
            mean = [.. mean.Zip(ofSite, (sum, one) => sum + (one * rows.Count() / s_rows.Count))];
        }

        solver.Solve(mean, s_rows.Count, layer);
        trainer.Load(layer);
        Assert.Equal(expected, layer, static (one, other) => Math.Abs(one - other) < 1e-2 * (1 + Math.Abs(one)));
        Assert.InRange(trainer.Evaluate(s_rows, Token).Accuracy, 0.8, 1);
    }

    [Fact]
    public void A_network_whose_rows_depend_on_each_other_is_refused_with_the_other_way()
    {
        var model = ModelBytes.Of(["N", 4], static (writer, x) => x.MatMul(ModelBytes.Weight(writer, 4, 4)) - x.Sum([0], keep: true));

        var refusal = Assert.Throws<ModelMismatchException>(() => Open(model, LastLayers.Solved));

        Assert.Contains("lastLayer: scaled", refusal.Message, StringComparison.Ordinal);
    }

    private ITrainer Open(ModelProto network, string lastLayer)
    {
        File.WriteAllBytes(_folder["net.onnx"], network.ToByteArray());
        var model = new ModelSpec
        {
            Kind = "onnx",
            Path = _folder["net.onnx"],
            LastLayer = lastLayer,
        };
        return new OnnxEngine().Open(model, [4], 3, new());
    }
}
