using FlameEdge.Diagnostics;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;

namespace FlameEdge.Tests.Federated.Trees.Growing;

public sealed class TreeTrainerTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void The_limits_follow_their_formula_and_belong_to_the_lower_bin()
    {
        Assert.Equal(127, TreeBins.Limits.Length);
        foreach (var (bin, limit) in TreeBins.Limits.ToArray().Index())
        {
            Assert.Equal(0.5 * Math.Sinh(2.8 * (bin + 1 - 63.5) / 64), limit, 3e-7);
            Assert.Equal(bin, TreeBins.Of(limit));
            Assert.Equal(bin + 1, TreeBins.Of(MathF.BitIncrement(limit)));
        }

        Assert.Equal([0, 63, 63, 127], new[] { float.NegativeInfinity, 0, float.NaN, float.PositiveInfinity }.Select(TreeBins.Of));
    }

    [Fact]
    public void The_bin_of_any_value_is_the_number_of_limits_below_it()
    {
        // The table of bins has one entry for 2¹⁸ neighbouring values. These are both ends of each quarter of them.
        var limits = TreeBins.Limits.ToArray();
        var values = Enumerable
            .Range(0, 1 << 16)
            .SelectMany(high => new[] { high << 16, (high << 16) | 0xFFFF })
            .Select(BitConverter.Int32BitsToSingle);

        Assert.DoesNotContain(values, value => TreeBins.Of(value) != limits.Count(limit => limit < (float.IsNaN(value) ? 0 : value)));
    }

    [Fact]
    public void The_exponential_of_vectors_is_that_of_the_library()
    {
        double[] values = [.. Enumerable.Range(-7000, 14016).Select(tenths => Math.Min(tenths / 10.0, 700))];
        double[] powers = [.. values];

        PortableMath.Exp(RowSlopes.Vectors(powers));

        Assert.All(values.Zip(powers), pair => Assert.Equal(1, pair.Second / Math.Exp(pair.First), 1e-11));
    }

    [Theory]
    [InlineData(false, 2, 3, 10, 1100)]
    [InlineData(false, 5, 8, 3, 300)]
    [InlineData(true, 1, 2, 10, 1025)]
    [InlineData(true, 3, 4, 2, 63)]
    [InlineData(false, 5, 5, 10, 4100)]
    [InlineData(true, 1, 3, 3, 4097)]
    public void In_every_round_the_sums_are_those_of_the_definition(bool numbers, int outputs, int depth, int features, int count)
    {
        var rows = numbers ? MadeRows.Numbers(count, features, outputs, 1) : MadeRows.Classes(count, features, outputs, 1);
        using var run = new GrowingRun(4, depth, 2, rows);
        var update = new float[run.Shape.Sums.Length];
        for (var round = 0; round <= run.Shape.Rounds; round++)
        {
            var result = run.Trainer.Sum(rows, update, Token);

            var expected = new PlainSums(run.Shape, run.Model, run.Training.HuberDelta).Of(rows);
            Assert.InRange(expected.Zip(update, (plain, fast) => Math.Abs(plain - fast)).Max(), 0, 1e-7);
            Assert.Equal(count, result.Samples);
            Assert.Equal(run.Score(rows).Loss, result.Loss, 1e-6);
            run.Grow(1);
        }
    }

    [Fact]
    public void What_a_trainer_has_loaded_before_changes_no_bit()
    {
        var rows = MadeRows.Classes(1500, 6, 3, 1);
        using var first = new GrowingRun(12, 3, 1, rows);
        using var second = new GrowingRun(12, 3, 2, rows);
        var models = Enumerable.Range(0, 15).SelectMany(_ => new[] { first.Grow(1).Model.ToArray(), [.. second.Grow(1).Model] }).ToArray();
        var cached = new float[first.Shape.Sums.Length];
        var fresh = new float[first.Shape.Sums.Length];

        // Even places are the first run: a repeated round, the next, missed ones, an older one. Then the other run, later and as late.
        foreach (var place in new[] { 8, 8, 10, 20, 12, 15, 14, 0, 29, 28 })
        {
            using var unused = new TreeTrainer(first.Shape, first.Training);
            unused.Load(models[place]);
            first.Trainer.Load(models[place]);

            Assert.Equal(unused.Sum(rows, fresh, Token), first.Trainer.Sum(rows, cached, Token));
            Assert.Equal(fresh, cached);
            Assert.Equal(unused.Evaluate(rows, Token).Loss, first.Score(rows).Loss);
        }
    }

    [Theory]
    [InlineData(false, 40, 6)]
    [InlineData(true, 2, 70)]
    public void The_number_of_threads_changes_no_bit(bool numbers, int outputs, int features)
    {
        var rows = numbers ? MadeRows.Numbers(8000, features, outputs, 1) : MadeRows.Classes(8000, features, outputs, 1);
        using var run = new GrowingRun(3, 3, 1, rows);
        using var shared = new TreeTrainer(run.Shape, run.Training);
        var ofOne = new float[run.Shape.Sums.Length];
        var ofThree = new float[run.Shape.Sums.Length];
        for (var round = 0; round < run.Shape.Rounds; round++)
        {
            shared.Load(run.Model);

            Assert.Equal(run.Trainer.Sum(rows, ofOne, Token), shared.Sum([rows], ofThree, threads: 3, floor: default, Token));
            Assert.Equal(ofOne, ofThree);
            run.Grow(1);
        }
    }

    [Fact]
    public void The_mean_error_is_that_of_the_score()
    {
        var rows = MadeRows.Numbers(1500, 4, 2, 1);
        using var run = new GrowingRun(10, 3, 1, rows);

        Assert.Equal(run.Grow().Score(rows).Numbers![0].Mae, run.Trainer.MeanError(rows, Token), 1e-12);
    }

    [Fact]
    public void Unfinished_trees_add_nothing()
    {
        var rows = MadeRows.Classes(200, 4, 4, 1);
        using var run = new GrowingRun(10, 3, 1, rows);

        Assert.Equal(Math.Log(4), run.Grow(3).Score(rows).Loss, 1e-12);
        Assert.InRange(run.Grow(1).Score(rows).Loss, 0, Math.Log(4) - 0.1);
    }

    [Fact]
    public void A_device_without_rows_sends_zeros()
    {
        using var run = new GrowingRun(3, 2, 1, MadeRows.Classes(50, 4, 2, 1));
        var update = Enumerable.Repeat(1f, run.Grow(1).Shape.Sums.Length).ToArray();

        Assert.Equal(new TrainingResult(0, 0, 0), run.Trainer.Sum(MadeRows.Classes(0, 4, 2, 1), update, Token));
        Assert.Equal(new float[update.Length], update);
    }

    [Fact]
    public void Rows_of_another_kind_are_refused()
    {
        using var run = new GrowingRun(3, 2, 1, MadeRows.Classes(50, 4, 2, 1));
        foreach (var rows in new[] { MadeRows.Classes(9, 3, 2, 1), MadeRows.Classes(9, 4, 3, 1), MadeRows.Numbers(9, 4, 2, 1) })
        {
            Assert.Throws<DatasetException>(() => run.Trainer.Sum(rows, new float[run.Shape.Sums.Length], Token));
            Assert.Throws<DatasetException>(() => run.Score(rows));
        }
    }
}
