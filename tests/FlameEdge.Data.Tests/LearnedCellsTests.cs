using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Each file has 200 whole rows of 'ok' and of 'worn', and then the rows of the test.</summary>
public sealed class LearnedCellsTests : TemporaryFiles
{
    private int _files;

    [Theory]
    [InlineData("65535,9,a,ok", 4, false)]
    [InlineData("65535,9,a,ok 65535,9,a,worn", 4, false)]
    [InlineData("65535,9,a,ok -9999,9,a,ok", 4, false)]
    [InlineData("65535,9,a,ok", 5, true)]
    public void A_failed_read_is_learned_from_five_rows_of_one_class(string rows, int times, bool isLearned)
    {
        var cells = Describe(Dataset(rows, times)).Cells!;

        Assert.Equal(isLearned ? [new("heat", 65535)] : [], cells.FailedReads);
    }

    [Theory]
    [InlineData(",9,a,ok", 22, null)]
    [InlineData(",9,a,ok", 23, "heat")]
    [InlineData("50,9,,ok", 23, "kind")]
    [InlineData("50,,a,cut", 4, null)]
    [InlineData("50,,a,cut", 5, "amps")]
    public void A_column_is_often_empty_in_five_rows_and_a_tenth_of_a_class(string rows, int times, string? column) =>
        Assert.Equal(column, Describe(Dataset(rows, times)).Cells?.OftenEmpty.Single());

    [Fact]
    public void A_gateway_reports_no_cell_below_its_floor()
    {
        var dataset = Dataset("65535,,a,cut 50,9,a,cut", 7);

        Assert.NotNull(new DatasetLoader().Survey(dataset).Cells);
        Assert.Null(new DatasetLoader().Survey(dataset with { Floor = RowFloor.Usual with { Rows = 8 } }).Cells);
    }

    [Fact]
    public void A_column_that_a_learned_site_lacks_is_often_empty_and_scored_rows_do_not_count()
    {
        var whole = new DatasetLoader().Survey(Dataset("50,9,a,ok", 1));
        var lacking = whole with { Source = "other.csv", Columns = [.. whole.Columns.Where(static one => one.Column != "amps")] };

        Assert.Equal(["amps"], DataDescription.Of([whole, whole, lacking]).Cells!.OftenEmpty);
        Assert.Null(DataDescription.Of([whole, whole, lacking with { IsScored = true }]).Cells);
    }

    [Theory]
    [InlineData(""" "cells":{"oftenEmpty":[null],"failedReads":[]} """)]
    [InlineData(""" "cells":{"oftenEmpty":[]} """)]
    [InlineData(""" "cells":{"oftenEmpty":[],"failedReads":[{"value":1}]} """)]
    [InlineData(""" "utcOffsets":[2147483647] """)]
    [InlineData(""" "window":{"samples":8,"fileRates":[{"least":0,"most":1}]} """)]
    [InlineData(""" "window":{"samples":8,"fileRates":[null]} """)]
    public void A_damaged_description_is_refused(string entry)
    {
        var whole = DescriptionText.Write(Describe(Dataset("50,9,a,ok", 1)));

        Assert.Throws<PayloadException>(() =>
            DescriptionText.ReadDescription([.. whole[..^1], .. System.Text.Encoding.UTF8.GetBytes($",{entry}}}")])
        );
    }

    private static DataDescription Describe(DatasetSpec dataset) =>
        DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([new DatasetLoader().Survey(dataset)])));

    private DatasetSpec Dataset(string rows, int times)
    {
        var lines = Enumerable
            .Range(0, 400)
            .Select(static row => $"{50 + (row % 10)},{row % 7},{(row % 3 == 0 ? 'a' : 'b')},{(row % 2 == 0 ? "ok" : "worn")}")
            .Concat(Enumerable.Repeat(rows.Split(' '), times).SelectMany(static some => some));
        return new()
        {
            Id = new("log"),
            Source = new()
            {
                Format = "csv",
                Paths = [Write($"log-{_files++}.csv", $"heat,amps,kind,state\n{string.Join('\n', lines)}\n")],
                Label = "state",
                Categories = ["kind"],
            },
            Standardize = new() { Kind = "pooled" },
            ReportsSums = true,
        };
    }
}
