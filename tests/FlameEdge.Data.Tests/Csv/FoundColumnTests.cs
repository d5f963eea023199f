using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

public class FoundColumnTests : TemporaryFiles
{
    [Fact]
    public void Clocks_and_row_numbers_are_not_learned_from_but_parts_of_time_are()
    {
        var rows = string.Concat(
            Enumerable
                .Range(0, 20)
                .Select(row =>
                    $"{row},{1_760_000_000 + (row * row)},2025-01-05 08:{row:00},{20250100 + 1 + row},{row * 0.02:0.00},"
                    + $"{500 + row + (row > 9 ? 3 : 0)},{row},2025,{row * 7 % 13},{row % 2}\n"
                )
        );
        var report = Survey(Csv($",ts,when,day_number,clock,entry_id,hour,year,x,label\n{rows}"));

        Assert.Equal(["hour", "year", "x"], report.Columns.Select(column => column.Column));
        Assert.Equal(
            [
                new("ts", "time stamp"),
                new("when", "time stamp"),
                new("day_number", "time stamp"),
                new("clock", "row number"),
                new("entry_id", "row number"),
            ],
            report.LeftOut
        );
    }

    [Theory]
    [InlineData("order_id", 1009, true)]
    [InlineData("Serial number", 1009, true)]
    [InlineData("partId", 1009, true)]
    [InlineData("tool_id", 11, false)]
    [InlineData("fluid", 1009, false)]
    public void An_id_that_never_repeats_is_learned_from_only_if_the_job_or_a_stored_run_names_it(string name, int values, bool isLeftOut)
    {
        var rows = string.Concat(Enumerable.Range(0, 100).Select(row => $"{row * 389 % values},{row * 7 % 13},{row % 2}\n"));
        var source = Csv($"{name},x,label\n{rows}");
        var stored = DataDescription.Of([Survey(source with { Features = [new() { Column = name }] })]);

        var loaded = new DatasetLoader().Load(ReferenceSpecs.Dataset(source), stored).Rows;

        Assert.Equal(isLeftOut ? "identifier" : null, Survey(source).LeftOut.GetValueOrDefault(name));
        Assert.Equal([0, 389 % values], loaded.Features.ToArray()[..2]);
    }

    [Theory]
    [InlineData("21.5 °C", "70.7 °F")]
    [InlineData("1.5k", "980k")]
    [InlineData("<0.5", "<0.5")]
    [InlineData("21.5 ± 0.1", "22 ± 0.1")]
    public void A_column_of_numbers_that_cannot_be_read_is_named(string odd, string even)
    {
        var rows = string.Concat(Enumerable.Range(0, 12).Select(row => $"{(row % 2 == 1 ? odd : even)},{row * 7 % 13},{row % 2}\n"));
        var report = Survey(Csv($"level,x,label\n{rows}"));

        Assert.Equal([new("level", "partly text")], report.LeftOut);
        Assert.Contains(
            $"column 'level' is not learned from: 12 of 12 cells are not numbers, the first is \"{even}\"",
            Assert.Single(report.Warnings),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("2-")]
    [InlineData("(2)")]
    [InlineData("'2")]
    [InlineData("\"1,3\"")]
    public void Labels_that_resemble_numbers_are_names(string label) =>
        Assert.Equal([0, 1, 0], Load(Csv($"x,label\n1.5,{label}\n2.5,9\n3.5,{label}\n")).Labels.ToArray());

    [Fact]
    public void A_job_that_names_a_time_stamp_learns_from_it()
    {
        var data = Load(Csv("ts,x,label\n1760000000,1,0\n1760000060,5,1\n") with { Features = [new FeatureSpec { Column = "ts" }] });

        Assert.Equal([1760000000, 1760000060], data.Features.ToArray());
    }

    [Fact]
    public void A_label_in_other_capitals_is_not_learned_from() =>
        Assert.Equal([1, 2, 3, 4], Load(Csv("x,X,LABEL\n1,2,0\n3,4,1\n")).Features.ToArray());

    [Fact]
    public void A_measured_label_in_whole_numbers_is_refused()
    {
        var watts = string.Concat(Enumerable.Range(0, 30).Select(row => $"{row * 7 % 13},{100 + (row * 97)}\n"));

        Assert.Contains(
            "holds 30 different whole numbers up to 2913, which seems to be a measured value. Add 'predict: number'",
            Refused(Csv($"x,label\n{watts}")),
            StringComparison.Ordinal
        );
        Assert.Equal(3000, Load(Csv($"x,label\n{watts}") with { Classes = 3000 }).ClassCount);
    }

    [Fact]
    public void Conditions_and_parts_find_whole_numbers_written_with_decimals()
    {
        var source = Csv("year,x,label\n2024.0,1,0\n2025.0,2,0\n2025.0,4,1\n");

        Assert.Equal(
            [2, 4],
            Load(source with { Rows = new RowsSpec { Where = new Dictionary<string, string> { ["year"] = "2025" } } }).Features.ToArray()
        );
        Assert.Equal(
            [1],
            Load(
                source,
                new PartSpec
                {
                    Kind = "column",
                    Column = "year",
                    Value = "2024",
                }
            )
                .Features.ToArray()
        );
    }

    [Fact]
    public void A_category_becomes_a_zero_or_one_for_each_text_and_is_not_standardized()
    {
        var source = Csv("product,x,label\nsteel,1,0\nbrass,3,0\n,5,1\n") with
        {
            Features = [new FeatureSpec { Column = "product", Kind = "category" }, new FeatureSpec { Column = "x" }],
            Scale = 2,
        };

        Assert.Equal([0, 1, 2, 1, 0, 6, 0, 0, 10], Load(source).Features.ToArray());
        Assert.Equal(
            [0, 1, 1, 0, 0, 0],
            Load(source, standardize: new StandardizeSpec { Kind = "local" }).Features.ToArray().Where((_, place) => place % 3 < 2)
        );
    }

    [Fact]
    public void Indices_count_among_the_rows_of_each_device()
    {
        string[] paths = [Write("a.csv", "x,label\n1,0\n2,0\n3,0\n"), Write("b.csv", "x,label\n11,0\n12,0\n13,0\n")];
        var merged = new SourceSpec
        {
            Format = "csv",
            Paths = paths,
            Label = "label",
            Rows = new RowsSpec { First = 2 },
            FilesPerDevice = 1,
        };

        Assert.Equal([3, 13], Load(merged).Features.ToArray());
        Assert.Equal([3, 11, 12, 13], new DatasetLoader().LoadReleased(ReferenceSpecs.Dataset(merged)).Features.ToArray());
    }

    private static DataReport Survey(SourceSpec source) => new DatasetLoader().Survey(ReferenceSpecs.Dataset(source));

    private SourceSpec Csv(string text) =>
        new()
        {
            Format = "csv",
            Paths = [Write("data.csv", text)],
            Label = "label",
        };
}
