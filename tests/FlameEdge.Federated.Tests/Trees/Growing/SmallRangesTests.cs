using CsCheck;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees.Growing;

/// <summary>What a gateway's floor leaves of the sums of trees.</summary>
public sealed class SmallRangesTests
{
    [Theory]
    [InlineData("1 1 1 1 1 1 1 1 1", "0 0 0 0 9 0 0 0 0")]
    [InlineData("1 0 4 2 3 0 9 0 1", "0 0 5 0 5 0 10 0 0")]
    [InlineData("0 5 0 6 7 0 0 0 0", "0 5 0 6 7 0 0 0 0")]
    [InlineData("4 0 0 0 0 0 0 0 1", "5 0 0 0 0 0 0 0 0")]
    [InlineData("1 0 0 2 0 0 0 0 1", "0 0 0 0 0 0 0 0 0")]
    public void A_group_of_ranges_is_sent_in_the_range_of_its_middle_row(string given, string sent)
    {
        var shape = new TreeShape(1, 2, 1, 1);
        var sums = new double[RowStrips.CountFor(1) * shape.Cells * RowStrips.Lanes];
        foreach (var (cell, rows) in given.Split(' ').Index())
        {
            sums[(cell * RowStrips.Lanes) + 1] = rows[0] - '0';
        }

        new SmallRanges(shape, RowSlopes.Vectors(sums), RowFloor.Usual).Merge(0);

        Assert.Equal(sent, string.Join(' ', Enumerable.Range(0, TreeBins.Cells).Select(cell => (int)sums[(cell * RowStrips.Lanes) + 1])));
    }

    [Fact]
    public void No_sum_rests_on_fewer_rows_than_the_floor_and_each_node_keeps_its_totals() =>
        Gen.Select(Gen.OneOf(7, 60, 300, 4200), Gen.Int[1, 7], Gen.Int[2, 12], Gen.ULong)
            .Seeded()
            .Sample(
                static (count, outputs, floor, seed) =>
                {
                    var rows = outputs == 1 ? MadeRows.Numbers(count, 4, 1, seed) : MadeRows.Classes(count, 4, outputs, seed);
                    using var run = new GrowingRun(3, 4, seed, rows);
                    for (var round = 0; round < run.Shape.Rounds; round++)
                    {
                        AssertMerged(run.Shape, UpdateOf(run, rows, default), UpdateOf(run, rows, new(floor)), count, floor);
                        run.Grow(1);
                    }
                },
                iter: 30
            );

    // Before the first tree is finished, each of the two classes has the chance ½. So each row adds a curvature of ¼ to its leaf.
    [Fact]
    public void A_leaf_with_too_few_rows_is_sent_as_zeros()
    {
        var rows = MadeRows.Classes(40, 4, 2, 1);
        using var run = new GrowingRun(3, 4, 1, MadeRows.Classes(400, 4, 2, 2));
        var places = new SumPlaces(run.Grow(4).Shape);
        var all = UpdateOf(run, rows, default);

        var sent = UpdateOf(run, rows, RowFloor.Usual);

        var counts = all[places.LeafCurvatures(0)..places.LeafCurvatures(1)].Select(static sum => Math.Round(sum * 40 * 4)).ToArray();
        Assert.Contains(counts, static count => count is > 0 and < 5);
        Assert.Contains(counts, static count => count >= 5);
        foreach (var first in new[] { places.LeafSlopes(0), places.LeafSlopes(1), places.LeafCurvatures(0), places.LeafCurvatures(1) })
        {
            Assert.Equal(counts.Select((count, leaf) => count < 5 ? 0 : all[first + leaf]), sent.Skip(first).Take(counts.Length));
        }
    }

    // The planted rows lie far beyond the others, so without a floor they are alone in the outermost range that they reach.
    [Fact]
    public void The_first_update_does_not_depend_on_how_far_out_a_few_planted_rows_lie() =>
        Gen.Select(Gen.Int[1, 4], Gen.OneOf(-1f, 1f), Gen.ULong)
            .Seeded()
            .Sample(
                static (planted, side, seed) =>
                {
                    var (near, far) = (Planted(planted, side * 1.3f), Planted(planted, side * 9));
                    using var run = new GrowingRun(3, 3, seed, near);

                    Assert.NotEqual(UpdateOf(run, near, default), UpdateOf(run, far, default));
                    Assert.Equal(UpdateOf(run, near, RowFloor.Usual), UpdateOf(run, far, RowFloor.Usual));
                },
                iter: 50
            );

    [Fact]
    public void A_floor_of_one_row_changes_no_bit()
    {
        var rows = MadeRows.Classes(60, 4, 3, 1);
        using var run = new GrowingRun(3, 3, 1, rows);

        Assert.Equal(UpdateOf(run.Grow(3), rows, default), UpdateOf(run, rows, new(1)));
    }

    private static Dataset Planted(int planted, float value)
    {
        float[] values = [.. Enumerable.Range(0, 80).Select(row => row < planted ? value : (row % 4 * 0.2f) - 0.3f)];
        return new("planted", [1], 2, values, Enumerable.Range(0, values.Length).Select(static row => row % 2).ToArray());
    }

    private static float[] UpdateOf(GrowingRun run, Dataset rows, RowFloor floor)
    {
        var update = new float[run.Shape.Sums.Length];
        run.Trainer.Sum([rows], update, threads: 1, floor, CancellationToken.None);
        return update;
    }

    private static void AssertMerged(TreeShape shape, float[] all, float[] sent, int count, int floor)
    {
        var places = new SumPlaces(shape);
        for (var first = 0; first < shape.Cells; first += TreeBins.Cells)
        {
            var rows = Array.ConvertAll(Cells(sent, places.Rows + first), share => Math.Round(share * count));
            var isSent = Math.Round(Cells(all, places.Rows + first).Sum() * count) >= floor;
            Assert.DoesNotContain(rows, held => held > 0 && held < floor);
            for (var sum = 0; sum < shape.Outputs + 2; sum++)
            {
                var cells = Cells(sent, places.CellSlopes(sum) + first);
                Assert.Equal(isSent ? Cells(all, places.CellSlopes(sum) + first).Sum() : 0, cells.Sum(), 1e-6);
                Assert.DoesNotContain(cells.Zip(rows), static cell => cell.Second == 0 && cell.First != 0);
            }
        }

        static double[] Cells(float[] update, int first) =>
            Array.ConvertAll(update[first..(first + TreeBins.Cells)], static one => (double)one);
    }
}
