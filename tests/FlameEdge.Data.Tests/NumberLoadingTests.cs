using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>
/// Measured values as labels: those of the row, or later ones, with older ones as features. Values are their own times, so that each shows
/// where it comes from.
/// </summary>
public class NumberLoadingTests : TemporaryFiles
{
    private static readonly DatasetLoader s_loader = new();

    [Fact]
    public void Values_are_labels_in_their_own_unit()
    {
        var data = Load(
            Source("heat,power\n1,3.5\n2,\n3,-4\n") with
            {
                Labels = [new() { Column = "power", Unit = "kW" }],
            },
            out var report
        );

        Assert.Equal([3.5, -4], data.Measured!.Values.ToArray());
        Assert.Equal(
            ("power", "kW", -0.25, 3.75),
            (data.Measured.Labels[0].Column, data.Measured.Labels[0].Unit, data.Measured.Labels[0].Mean, data.Measured.Labels[0].Deviation)
        );
        Assert.Equal([1, -1], data.Targets.ToArray());
        Assert.Equal([1, 3], data.Features.ToArray());
        Assert.Contains(report.Warnings, line =>
            line.EndsWith("rows.csv: 1 of 3 rows are left out, because their label is missing.", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Several_values_stand_beside_each_other()
    {
        var data = Load(
            Source("a,b,c\n1,10,100\n2,20,200\n") with
            {
                Label = "c",
                Labels = [new() { Column = "c" }, new() { Column = "a" }],
            },
            out _
        );

        Assert.Equal([100, 1, 200, 2], data.Measured!.Values.ToArray());
        Assert.Equal(2, data.ClassCount);
        Assert.Equal([10, 20], data.Features.ToArray());
    }

    [Fact]
    public void A_later_value_is_the_label_and_older_ones_are_features()
    {
        var source = Hours(0, 1, 2, 3, 4, 5, 6) with { Ahead = TimeSpan.FromHours(2), Lags = [TimeSpan.Zero, TimeSpan.FromHours(1)] };

        var data = Load(source, out var report);

        Assert.Equal(["x", "x 1h before"], report.Columns.Select(column => column.Input));
        Assert.Equal([3, 4, 5, 6], data.Measured!.Values.ToArray());
        Assert.Equal([1, 0, 2, 1, 3, 2, 4, 3], data.Features.ToArray());
        Assert.Equal([1, 2, 3, 4], data.Measured.Last.ToArray());
    }

    [Fact]
    public void A_gap_ends_what_belongs_together_and_repeated_rows_count_once()
    {
        // 2 is missing; 4 and 5 come twice.
        var data = Load(Hours(0, 1, 3, 4, 5, 4, 5, 6) with { Ahead = TimeSpan.FromHours(1), Lags = [TimeSpan.Zero] }, out _);

        Assert.Equal(
            [(0, 1), (3, 4), (4, 5), (5, 6)],
            data.Features.ToArray().Zip(data.Measured!.Values.ToArray(), (now, later) => ((int)now, (int)later))
        );
    }

    [Fact]
    public void No_label_comes_from_held_out_rows()
    {
        var dataset = Dataset(Hours([.. Enumerable.Range(0, 23)]) with { Ahead = TimeSpan.FromHours(3), Lags = [TimeSpan.Zero] }) with
        {
            HoldOut = 0.25,
        };

        var learned = s_loader.Load(dataset);
        var held = s_loader.Load(dataset with { IsScored = true });

        // 20 rows have a label; the last 5 of them, 15 to 19, are held out. So nothing from 15 on may be learned.
        Assert.Equal([3, 14], [learned.Measured!.Values.Span[0], learned.Measured.Values.Span[^1]]);
        Assert.Equal([18, 19, 20, 21, 22], held.Measured!.Values.ToArray());
    }

    [Fact]
    public void Rows_that_conditions_refuse_give_no_labels()
    {
        var source = Hours([.. Enumerable.Range(0, 10)]) with
        {
            Ahead = TimeSpan.FromHours(1),
            Lags = [TimeSpan.Zero],
            Rows = new() { Before = [new("x", 5)] },
        };

        Assert.Equal([1, 2, 3, 4], Load(source, out _).Measured!.Values.ToArray());
    }

    [Fact]
    public void Devices_in_one_file_know_nothing_of_each_other()
    {
        var path = Write(
            "both.csv",
            "at,device,x\n2025-01-01 00:00,a,0\n2025-01-01 00:00,b,100\n2025-01-01 01:00,a,1\n2025-01-01 01:00,b,101\n2025-01-01 "
                + "02:00,a,2\n2025-01-01 02:00,b,102\n"
        );
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [path],
            Label = "x",
            PredictsNumbers = true,
            Ahead = TimeSpan.FromHours(1),
            Lags = [TimeSpan.Zero],
        };

        var data = s_loader.Load(
            Dataset(source) with
            {
                Part = new()
                {
                    Kind = "column",
                    Column = "device",
                    Value = "b",
                },
            }
        );

        Assert.Equal([101, 102], data.Measured!.Values.ToArray());
    }

    // 3 January to 1 March 2025 in each way of writing; the label is the number of the day.
    [Theory]
    [InlineData("at\n2025-01-03T00:00:00Z;2025-01-04T00:00:00Z;2025-01-05T00:00:00Z")]
    [InlineData("at\n03.01.2025 00:00;04.01.2025 00:00;05.01.2025 00:00")]
    [InlineData("at\n3/1/2025;4/1/2025;5/1/2025")]
    [InlineData("at\n1735862400;1735948800;1736035200")]
    [InlineData("at\n1735862400000;1735948800000;1736035200000")]
    [InlineData("at\n20250103;20250104;20250105")]
    [InlineData("date,time\n03/01/2025,00:00:00;04/01/2025,00:00:00;05/01/2025,00:00:00")]
    [InlineData("year,month,day\n2025,1,3;2025,1,4;2025,1,5")]
    public void Times_are_read_as_people_write_them(string text)
    {
        var columns = text.Split('\n')[0];
        var rows = text.Split('\n')[1].Split(';');
        var path = Write("times.csv", $"{columns},x\n{string.Join('\n', rows.Select((row, index) => $"{row},{index}"))}\n");
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [path],
            Label = "x",
            PredictsNumbers = true,
            Ahead = TimeSpan.FromDays(1),
            Lags = [TimeSpan.Zero],
            Time = columns.Split(','),
        };

        Assert.Equal([1, 2], Load(source, out _).Measured!.Values.ToArray());
    }

    [Theory]
    [InlineData("heat,power\n1,3.5\n", null, "column 'power' holds 3.5, a measured value. Add 'predict: number' to the job")]
    [InlineData("heat,power\n1,hot\n2,cold\n", "number", "'hot' is not a finite number")]
    [InlineData("heat,power\n1,\n", "number", "no row has a value of 'power'")]
    public void What_is_no_such_label_is_refused(string text, string? predicts, string message) =>
        Assert.Contains(
            message,
            Assert.Throws<DatasetException>(() => Load(Source(text) with { PredictsNumbers = predicts is not null }, out _)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Times_that_the_file_does_not_have_are_refused()
    {
        Assert.Contains(
            "its rows are 1h apart",
            Assert
                .Throws<DatasetException>(() =>
                    Load(Hours(0, 1, 2) with { Ahead = TimeSpan.FromMinutes(10), Lags = [TimeSpan.Zero] }, out _)
                )
                .Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "no column holds time stamps",
            Assert
                .Throws<DatasetException>(() => Load(Source("heat,power\n1,3\n2,4\n") with { Ahead = TimeSpan.FromHours(1) }, out _))
                .Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Devices_share_one_scale_and_one_unit()
    {
        DataReport Report(string name, double[] values, string unit) =>
            s_loader.Survey(
                Dataset(
                    Source($"heat,power\n{string.Join('\n', values.Select(value => $"1,{value}"))}\n", name) with
                    {
                        Labels = [new() { Column = "power", Unit = unit }],
                    }
                )
            );

        var merged = DescriptionMerge.Of([
            new("a", Report("a.csv", [1, 3], "kW")),
            new("b", Report("b.csv", [5, 7], "kW")),
            new("c", Report("c.csv", [5000], "W")),
        ]);

        Assert.Equal((4, Math.Sqrt(5)), (merged.Description.Measured![0].Mean, merged.Description.Measured[0].Deviation));
        Assert.Equal(
            "c.csv: it learns 'power' in W, but a.csv learns 'power' in kW. Write the same label and unit for both.",
            Assert.Single(merged.Refused).Value
        );
        Assert.Equal(merged.Description.Measured, DescriptionText.ReadDescription(DescriptionText.Write(merged.Description)).Measured);
    }

    private static DatasetSpec Dataset(SourceSpec source) => new() { Id = new("rows"), Source = source };

    private static Dataset Load(SourceSpec source, out DataReport report)
    {
        report = s_loader.Survey(Dataset(source));
        return s_loader.Load(Dataset(source));
    }

    private SourceSpec Source(string text, string name = "rows.csv") =>
        new()
        {
            Format = "csv",
            Paths = [Write(name, text)],
            Label = "power",
            PredictsNumbers = true,
        };

    private SourceSpec Hours(params int[] hours) =>
        Source(
            $"at,x\n{string.Join('\n', hours.Select(hour => $"{new DateTime(2025, 1, 1).AddHours(hour):yyyy-MM-dd HH:mm},{hour}"))}\n"
        ) with
        {
            Label = "x",
        };
}
