using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Ending;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Ending;

public class ComputedLayerTests
{
    private readonly PortableRandom _random = new(117);

    // The means are (0, 0) and (4, 2). The covariance is [[2, 1], [1, 1]], and (2 / 8)² of its mean variance joins its diagonal.
    [Fact]
    public void The_logits_are_the_linear_discriminants_of_a_worked_example()
    {
        float[][] deviations =
        [
            [2, 1],
            [-2, -1],
            [0, 1],
            [0, -1],
        ];
        var stored = Stored(3, deviations.SelectMany(static one => new[] { (one, 0), ([one[0] + 4, one[1] + 2], 1) }));
        const double A = 2 + (1.5 / 16);
        const double D = 1 + (1.5 / 16);

        var logits = FinalModel.Of(new DenseNetwork(2, 3), stored).Predict(new float[] { 3, 5 });

        var expected = ((((4 * D) - 2) * (3 - 2)) + (((2 * A) - 4) * (5 - 1))) / ((A * D) - 1);
        Assert.Equal([-expected / 2, expected / 2, -30], logits.Select(static one => (double)one), static (x, y) => Math.Abs(x - y) < 1e-5);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(50, 1)]
    [InlineData(50, 50)]
    public void Constant_and_duplicate_columns_and_a_class_of_one_row_work(int rowsOfFirst, int rowsOfSecond)
    {
        int[] labels = [.. Enumerable.Repeat(0, rowsOfFirst), .. Enumerable.Repeat(1, rowsOfSecond)];
        var model = FinalModel.Of(DenseNetwork.Drawn(1, [4, 8, 3]), Stored(3, labels.Select(label => (Row(label), label))));

        Assert.NotNull(model.Layer);
        Assert.Equal([0, 1], model.Predict((float[])[.. Row(0), .. Row(1)]).Chunk(3).Select(static logits => Scoring.ArgMax(logits)));

        float[] Row(int label) => (float)((10 * label) + _random.Normal()) is var value ? [value, value, 7, 0] : [];
    }

    [Fact]
    public void Equal_rows_of_two_classes_give_even_odds()
    {
        var model = FinalModel.Of(DenseNetwork.Drawn(1, [2, 4, 2]), Stored(2, [([1, 1], 0), ([1, 1], 1)]));

        Assert.Equal([0f, 0], model.Predict(new float[] { 5, 5 }));
    }

    [Fact]
    public void A_network_that_has_diverged_or_has_no_rows_gets_no_layer()
    {
        var network = new DenseNetwork(1, 2, 2);
        network.Load([.. network.Parameters.ToArray().Select(static _ => float.NaN)]);

        Assert.Null(FinalModel.Of(network, Stored(2, [([1], 0), ([2], 1)])).Layer);
        Assert.Null(FinalModel.Of(new DenseNetwork(1, 2), Stored(2, [])).Layer);
    }

    // One covariance of these features would take 800 MB.
    [Fact]
    [Trait("group", "all")]
    public void A_wide_layer_needs_memory_in_proportion_to_its_width()
    {
        const int Width = 10_000;
        var stored = Stored(2, Enumerable.Range(0, 40).Select(row => (Row(row % 2), row % 2)));
        var before = GC.GetAllocatedBytesForCurrentThread();

        var model = FinalModel.Of(DenseNetwork.Drawn(1, [4, Width, 2]), stored);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Width * 16_000L);
        Assert.Equal([0, 1], model.Predict((float[])[.. Row(0), .. Row(1)]).Chunk(2).Select(static logits => Scoring.ArgMax(logits)));

        float[] Row(int label) => [.. Enumerable.Range(0, 4).Select(_ => (float)((4 * label) + _random.Normal()))];
    }

    [Theory]
    [InlineData(100, 0, 10, true)]
    [InlineData(100, 10, 20, false)]
    [InlineData(1000, 0, 10, false)]
    [InlineData(1, 0, 1, false)]
    public void The_learned_layer_needs_a_lead_of_two_points_and_two_standard_errors(int rows, int onlyComputed, int onlyLearned, bool wins)
    {
        var judged = Enumerable.Range(0, rows).Select(row => (0, row >= onlyLearned, row < rows - onlyComputed));

        Assert.Equal(wins, LayerContest.Of(judged)?.IsLearnedBetter);
    }

    private static ExampleStore Stored(int classes, IEnumerable<(float[] Row, int Label)> rows)
    {
        var stored = new ExampleStore(classes, 240, new(1));
        foreach (var (row, label) in rows)
        {
            stored.Add(row, label);
        }

        return stored;
    }
}
