using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Description;

public sealed class PooledScaleTests : TemporaryFiles
{
    [Fact]
    public void Files_on_several_devices_get_the_mean_and_deviation_of_all_their_rows()
    {
        // 10, 20 and 60 together: mean 30, variance (400 + 100 + 900) / 3. The second file writes the column in another case, the third
        // lacks it.
        var merged = DescriptionMerge
            .Of([Report("a", ("temp", [10, 20]), ("load", [1])), Report("b", ("Temp", [60]), ("load", [3])), Report("c", ("load", [5]))])
            .Description;

        Assert.Equal(["temp", "load"], merged.Features.Select(feature => feature.Column));
        Assert.Equal([30.0, 3.0], merged.Features.Select(feature => feature.Mean![0]));
        Assert.Equal([Math.Sqrt(1400 / 3.0), Math.Sqrt(8 / 3.0)], merged.Features.Select(feature => feature.Deviation![0]));
        Assert.All(merged.Features, feature => Assert.Null(feature.Moments));
    }

    [Fact]
    public void Without_the_sums_of_one_device_there_is_no_common_scale()
    {
        var silent = Report("b", ("temp", [60]));
        silent = silent with { Report = silent.Report with { Columns = [silent.Report.Columns[0] with { Moments = null }] } };

        var merged = DescriptionMerge.Of([Report("a", ("temp", [10, 20])), silent]).Description;

        Assert.Equal((null, null, null), (merged.Features[0].Mean, merged.Features[0].Deviation, merged.Features[0].Moments));
    }

    [Theory]
    [InlineData(
        "pooled",
        "none",
        "a.csv has standardize: pooled, but b.csv has none, so there is no common scale. "
            + "Write the same for all; next to 'onBoard', the setting applies to every gateway."
    )]
    [InlineData(
        "local",
        "pooled",
        "b.csv has standardize: pooled, but a.csv has local, so there is no common scale. "
            + "Write the same for all; next to 'onBoard', the setting applies to every gateway."
    )]
    [InlineData("local", "none", null)]
    public void Devices_that_ask_for_a_common_scale_which_others_do_not_are_named(string first, string second, string? expected)
    {
        DataReport[] reports =
        [
            Report("a", ("temp", [10, 20])).Report with
            {
                Standardize = first,
            },
            Report("b", ("temp", [60])).Report with
            {
                Standardize = second,
            },
        ];

        string? Check() => PooledScale.Check(new() { Labels = LabelKind.Names, Classes = [] }, reports);

        var isRefused = (first, second) is ("pooled", "none");
        Assert.Equal(expected, isRefused ? Assert.Throws<Diagnostics.DatasetException>(Check).Message : Check());
    }

    [Fact]
    public void Images_are_scaled_value_by_value()
    {
        DataReport[] reports =
        [
            .. new[] { 1.0, 3.0 }.Select(value => new DataReport
            {
                Source = "images",
                Shape = [1, 1, 2],
                Classes = [new("0", 1)],
                Labels = LabelKind.Numbers,
                Moments = [Sum([value]), Sum([7])],
            }),
        ];

        var merged = DescriptionMerge.Of([new("a", reports[0]), new("b", reports[1])]).Description;

        Assert.Equal([2, 7], merged.Mean);
        Assert.Equal([1, 1], merged.Deviation); // Of 1 and 3 it is 1; a constant counts as 1 too.
    }

    [Fact]
    public void The_order_of_devices_and_how_the_rows_lie_on_them_change_no_bit()
    {
        // An hour is two features, a product is not scaled, and every seventh temperature is missing.
        string[] rows =
        [
            .. Enumerable
                .Range(0, 300)
                .Select(row =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{(row % 7 == 0 ? string.Empty : 60 + (row * 0.37 % 9))},{row % 24},{(row % 3 == 0 ? "steel" : "brass")},{row % 2}"
                    )
                ),
        ];

        var together = FiguresOf(rows);

        Assert.Equal([1, 2, 0], together.Features.Select(feature => feature.Mean?.Count ?? 0));
        Assert.Equal(DescriptionText.Write(together), DescriptionText.Write(FiguresOf(rows[..11], rows[11..200], rows[200..])));
        Assert.Equal(DescriptionText.Write(together), DescriptionText.Write(FiguresOf(rows[200..], rows[..11], rows[11..200])));
    }

    private DataDescription FiguresOf(params string[][] files) =>
        DescriptionMerge
            .Of([
                .. files.Select(
                    (rows, index) =>
                    {
                        var source = new SourceSpec
                        {
                            Format = "csv",
                            Paths = [Write($"press-{index}.csv", $"temperature,hour,product,state\n{string.Join('\n', rows)}\n")],
                            Label = "state",
                            Features =
                            [
                                new() { Column = "temperature" },
                                new()
                                {
                                    Column = "hour",
                                    Kind = "cycle",
                                    Period = 24,
                                },
                                new() { Column = "product", Kind = "category" },
                            ],
                        };
                        var table = CsvRows.Open(source, null, (path, columns, spec) =>
                            CsvTable.Read(DataFolder.Everywhere, path, columns, spec)
                        );
                        int[] all = [.. Enumerable.Range(0, table.Count)];
                        return new SourceReport($"press-{index}", TableMoments.AddTo(table.Report(all), table, all));
                    }
                ),
            ])
            .Description;

    private static SourceReport Report(string name, params (string Column, double[] Values)[] columns) =>
        new(
            name,
            new DataReport
            {
                Source = $"{name}.csv",
                Label = "state",
                Rows = columns[0].Values.Length,
                Classes = [new("healthy", columns[0].Values.Length)],
                Standardize = "pooled",
                Columns = [.. columns.Select(column => new DescribedFeature { Column = column.Column, Moments = [Sum(column.Values)] })],
            }
        );

    private static ExactMoments Sum(double[] values)
    {
        var counter = new MomentsCounter();
        Array.ForEach(values, counter.Add);
        return counter.ToMoments();
    }
}
