using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Windows;

/// <summary>Where the rows of files are cut.</summary>
public sealed class FileWindowTests : SignalFiles
{
    [Fact]
    public void A_new_class_or_file_starts_a_new_window_and_the_rest_is_counted()
    {
        var source = Source(Counting("aaaaabbbba"), samples: 3);
        var dataset = Dataset(source with { Paths = [.. source.Paths, FileOf(Counting("aaa", 10))] });

        var data = Loader.Load(dataset);

        Assert.Equal([(0, 2), (5, 7), (10, 12)], Spans(data));
        Assert.Equal([0, 1, 0], data.Labels.ToArray());
        Assert.Equal("gears-0.csv: 4 of 10 rows give no window; one needs 3 rows without a break.", Warnings(dataset));
        Assert.Equal([2L, 1], Loader.Survey(dataset).Classes.Select(static found => found.Rows));
    }

    [Fact]
    public void Windows_overlap_by_their_step_and_are_cut_from_the_chosen_rows()
    {
        var source = Source(Counting(new('a', 16)), samples: 4, step: 2) with
        {
            Rows = new() { First = 1, Every = 2 },
        };

        Assert.Equal([(1, 7), (5, 11), (9, 15)], Spans(Load(source)));
    }

    [Fact]
    public void Without_any_window_the_error_names_the_longest_stretch() =>
        Assert.Contains(
            "no window is left: one needs 4 rows without a break, and the longest stretch has 3",
            Refused(Source(Counting("aabbbaa"), samples: 4)),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_row_without_a_label_is_refused_and_ends_the_window_if_it_is_dropped()
    {
        var source = Source(Counting("aaaa aaa"), samples: 3);

        Assert.Contains(":6: the label column 'state' is empty", Refused(source), StringComparison.Ordinal);
        Assert.Equal([(0, 2), (5, 7)], Spans(Load(source with { Require = ["state"] })));
    }

    [Fact]
    public void Empty_cells_are_skipped_and_a_window_of_nothing_else_is_left_out()
    {
        var source = Source(["1,a", ",a", "3,a", ",a", ",a", ",a"], samples: 3);

        Assert.Equal([(1, 3)], Spans(Load(source)));
        Assert.Contains("1 of 2 windows are left out", Warnings(Dataset(source)), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_part_of_a_column_is_a_signal_of_its_own_even_if_the_rows_are_mixed()
    {
        var rows = Enumerable.Range(0, 12).Select(static row => $"{(row == 2 ? "" : row)},a,{"pq"[row % 2]}");
        var source = Source(rows, samples: 3, header: "x,state,machine") with { Require = ["x"] };
        var part = new PartSpec { Kind = "column", Column = "machine" };

        Assert.Equal([(4, 8)], Spans(Load(source, part with { Value = "p" })));
        Assert.Equal([(1, 5), (7, 11)], Spans(Load(source, part with { Value = "q" })));
    }

    [Fact]
    public void A_block_starts_a_new_window_and_other_partitions_deal_out_whole_windows()
    {
        var source = Source(Counting(new('a', 14)), samples: 3);

        Assert.Equal(
            [(7, 9), (10, 12)],
            Spans(
                Load(
                    source,
                    new()
                    {
                        Kind = "blocks",
                        Parts = 2,
                        Index = 1,
                    }
                )
            )
        );
        Assert.Equal(
            [(3, 5), (9, 11)],
            Spans(
                Load(
                    source,
                    new()
                    {
                        Kind = "modulo",
                        Parts = 2,
                        Index = 1,
                    }
                )
            )
        );
        Assert.Contains(
            "part 4 has no window",
            Refused(
                source,
                new()
                {
                    Kind = "blocks",
                    Parts = 5,
                    Index = 4,
                }
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Windows_are_held_out_and_those_that_overlap_them_are_not_learned()
    {
        var dataset = Dataset(Source(Counting(new('a', 22)), samples: 4, step: 2)) with { HoldOut = 0.2 };

        Assert.Equal([(16, 19), (18, 21)], Spans(Loader.Load(dataset with { IsScored = true })));
        Assert.Equal(Enumerable.Range(0, 7).Select(static at => (2 * at, (2 * at) + 3)), Spans(Loader.Load(dataset)));
        Assert.Contains("1 windows are not learned from", Warnings(dataset), StringComparison.Ordinal);
    }

    [Fact]
    public void No_part_learns_a_row_that_another_part_holds_out()
    {
        var source = Source(Counting(new('a', 200)), samples: 8, step: 2);
        var parts = Enumerable
            .Range(0, 3)
            .Select(index =>
                Dataset(
                    source,
                    new()
                    {
                        Kind = "iid",
                        Parts = 3,
                        Index = index,
                        Seed = 4,
                    }
                ) with
                {
                    HoldOut = 0.2,
                }
            )
            .ToList();

        var firstHeld = parts.SelectMany(part => Spans(Loader.Load(part with { IsScored = true }))).Min(static span => span.First);

        Assert.All(parts.SelectMany(part => Spans(Loader.Load(part))), span => Assert.True(span.Last < firstHeld));
    }

    [Fact]
    public void Overlap_that_leaves_nothing_to_learn_is_refused()
    {
        var dataset = Dataset(Source(Counting(new('a', 12)), samples: 8, step: 1)) with { HoldOut = 0.2 };

        Assert.Contains(
            "raise 'window.step'",
            Assert.Throws<DatasetException>(() => Loader.Load(dataset)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_measured_label_is_the_mean_of_the_values_that_its_window_has()
    {
        var source = Source(["0,1,10", "1,2,", "2,,30", "3,5,", "4,,1", "5,,1"], samples: 2, header: "x,state,wear") with
        {
            PredictsNumbers = true,
            Labels = [new() { Column = "state" }, new() { Column = "wear" }],
        };

        var data = Load(source);

        Assert.Equal([(0, 1), (2, 3)], Spans(data));
        Assert.Equal([1.5, 10, 5, 30], data.Measured!.Values.ToArray());
        Assert.Equal([3.25, 20], ModelOf(Dataset(source)).Measured!.Select(static label => label.Mean ?? 0));
    }

    [Fact]
    public void The_scale_multiplies_the_features_as_a_predictor_does()
    {
        var source = Source(["1,a", "3,a"], samples: 2) with
        {
            Scale = 10,
            Window = new() { Samples = 2, Features = ["mean", "kurtosis"] },
        };

        Assert.Equal([20f, 10], Load(source).Features.ToArray());
    }

    [Fact]
    public void Windows_that_do_not_fit_the_memory_are_refused_before_they_are_computed()
    {
        var source = Source(Counting(new('a', 100_000)), samples: 32) with
        {
            Window = new() { Samples = 32, Step = 1 },
        };

        var error = Assert.Throws<DatasetException>(() =>
            ReadingBudget.Within(10_000_000, () => Loader.Survey(Dataset(source)), TestContext.Current.CancellationToken)
        );

        Assert.Contains("limits.memoryBytes of 10 MB", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void More_features_than_a_description_holds_are_refused()
    {
        var header = string.Join(',', Enumerable.Range(0, 1681).Select(static column => $"c{column}"));
        var source = Source([string.Concat(Enumerable.Repeat("1,", 1681)) + "a"], samples: 32, header: $"{header},state");

        var message = Refused(
            source with
            {
                Features = [],
                Window = new() { Samples = 32 },
            }
        );

        Assert.Contains("1681 columns with 39 values each are more than 65536 features", message, StringComparison.Ordinal);
    }
}
