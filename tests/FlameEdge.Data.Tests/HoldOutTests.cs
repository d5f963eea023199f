using FlameEdge.Data;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Rows that are kept aside to score models on: the last of each class in each file.</summary>
public sealed class HoldOutTests : TemporaryFiles
{
    [Fact]
    public void The_last_rows_of_each_class_in_each_file_are_held_out()
    {
        // Class 0: 10 rows in the first file and 5 in the second; class 1: 4 and 1, too few to spare one.
        var first = Write(
            "first.csv",
            "a,label\n" + string.Concat(Enumerable.Range(0, 14).Select(row => $"{row},{(row % 3 == 1 && row < 12 ? 1 : 0)}\n"))
        );
        var second = Write("second.csv", "a,label\n100,0\n101,0\n102,0\n103,0\n104,0\n105,1\n");

        var (learned, held) = Both(
            new()
            {
                Format = "csv",
                Paths = [first, second],
                Label = "label",
            },
            0.2
        );

        Assert.Equal([12, 13, 104], held);
        Assert.Equal([.. Enumerable.Range(0, 12).Select(row => (float)row), 100, 101, 102, 103, 105], learned);
    }

    [Theory]
    [InlineData(0.29, 100, 29)] // 0.29 * 100 is a little less than 29.
    [InlineData(0.2, 4, 0)]
    [InlineData(0.2, 5, 1)]
    [InlineData(0.01, 5, 1)]
    [InlineData(0.5, 3, 1)]
    [InlineData(0.999, 1000, 999)]
    public void The_share_is_rounded_down_but_of_five_rows_one_is_held_out(double share, int rows, int expected) =>
        Assert.Equal(expected, Both(Csv(rows), share).Held.Length);

    [Theory]
    [InlineData("iid")]
    [InlineData("blocks")]
    [InlineData("modulo")]
    [InlineData("dirichlet")]
    public void Each_part_holds_out_rows_of_its_own(string kind)
    {
        var source = Csv(200);
        var all = new List<float>();
        foreach (var index in Enumerable.Range(0, 4))
        {
            var part = new PartSpec
            {
                Kind = kind,
                Parts = 4,
                Index = index,
                Seed = 3,
            };
            var whole = Load(source, part).Features.ToArray();

            var (learned, held) = Both(source, 0.25, part);

            Assert.Equal((int)(0.25 * whole.Length), held.Length);
            Assert.Equal(whole.Order(), learned.Concat(held).Order());
            Assert.True(learned.Max() < held.Min());
            all.AddRange([.. learned, .. held]);
        }

        Assert.Equal(Enumerable.Range(0, 200).Select(row => (float)row), all.Order());
    }

    [Fact]
    public void Rows_that_are_appended_later_bring_no_learned_row_into_the_score()
    {
        foreach (var share in new[] { 0.01, 0.2, 0.5, 0.9 })
        {
            var learned = new HashSet<float>();
            for (var rows = 1; rows < 60; rows++)
            {
                var (now, held) = Both(Csv(rows), share);

                Assert.DoesNotContain(held, learned.Contains);
                learned.UnionWith(now);
            }
        }
    }

    [Fact]
    public void Only_learned_rows_make_the_scale()
    {
        // Learned: 1 and 3 in turn, mean 2 and deviation 1. The last two rows would shift both.
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [Write("data.csv", "a,label\n1,0\n3,0\n1,0\n3,0\n1,0\n3,0\n1,0\n3,0\n7,0\n9,0\n")],
            Label = "label",
        };
        var dataset = ReferenceSpecs.Dataset(source, null, new() { Kind = "local" }) with { HoldOut = 0.2 };

        Assert.Equal([-1, 1, -1, 1, -1, 1, -1, 1], new DatasetLoader().Load(dataset).Features.ToArray());
        Assert.Equal([5, 7], new DatasetLoader().Load(dataset with { IsScored = true }).Features.ToArray());
    }

    [Fact]
    public void The_report_counts_what_is_learned_and_what_is_held_out()
    {
        var report = new DatasetLoader().Survey(ReferenceSpecs.Dataset(Csv(50)) with { HoldOut = 0.2 });

        Assert.Equal((40, 10, 40), (report.Rows, report.HeldOut, report.Classes[0].Rows));
    }

    // One class; the feature is the row's number.
    private SourceSpec Csv(int rows) =>
        new()
        {
            Format = "csv",
            Paths = [Write("rows.csv", "a,label\n" + string.Concat(Enumerable.Range(0, rows).Select(row => $"{row},0\n")))],
            Label = "label",
            Features = [new() { Column = "a" }],
        };

    private static (float[] Learned, float[] Held) Both(SourceSpec source, double share, PartSpec? part = null)
    {
        var dataset = ReferenceSpecs.Dataset(source with { Features = [new() { Column = "a" }] }, part) with { HoldOut = share };
        var loader = new DatasetLoader();
        return (loader.Load(dataset).Features.ToArray(), loader.Load(dataset with { IsScored = true }).Features.ToArray());
    }
}
