using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

public class OddCellTests : TemporaryFiles
{
    private static readonly StandardizeSpec s_local = new() { Kind = "local" };

    [Theory]
    [InlineData("?")]
    [InlineData("NA")]
    [InlineData("nan")]
    [InlineData("n/a")]
    [InlineData("-")]
    [InlineData("#DIV/0!")]
    [InlineData("Bad Input")]
    [InlineData("null")]
    [InlineData("E-17")]
    public void One_odd_cell_is_a_missing_value_and_is_named(string cell)
    {
        var source = Csv(Rows(20, row => row == 6 ? cell : $"{row * 7 % 13}"));

        var report = Survey(source);
        var data = Load(source, standardize: s_local);

        Assert.Equal(["x"], report.Columns.Select(column => column.Column));
        Assert.StartsWith($"data.csv:8: column 'x' holds \"{cell}\"", Assert.Single(report.Warnings), StringComparison.Ordinal);
        Assert.Equal(0, data.Features.Span[6]);
    }

    [Fact]
    public void A_column_that_is_half_text_is_left_out_with_a_line()
    {
        var report = Survey(Csv("x,y,label\n1,1,0\noff,2,0\n3,4,0\noff,3,1\n"));

        Assert.Equal("partly text", report.LeftOut["x"]);
        Assert.Equal(
            "data.csv:3: column 'x' is not learned from: 2 of 4 cells are not numbers, the first is \"off\".",
            Assert.Single(report.Warnings)
        );
    }

    [Fact]
    public void A_value_far_from_all_others_needs_no_warning_and_can_be_declared_missing()
    {
        var source = Csv(Rows(20, row => row == 3 ? "-9999" : $"{row * 7 % 13}.5"));

        Assert.Empty(Survey(source).Warnings);
        Assert.Equal(0, Load(source with { Csv = new CsvSpec { Missing = ["-9999.0"] } }, standardize: s_local).Features.Span[3]);
    }

    [Theory]
    [InlineData("?", 3, 3, "data.csv:5: column 's0' holds \"?\"; 1 of 20 cells count as missing.")]
    [InlineData("?", 4, 1, "data.csv:5: 4 columns from 's0' to 's3' hold \"?\"; 4 of their cells count as missing.")]
    [InlineData("E-17", 71, 1, "data.csv:5: 71 columns from 's0' to 's70' hold \"E-17\"; 71 of their cells are no number")]
    public void An_odd_cell_in_many_columns_gets_one_line_and_hides_no_other(string cell, int columns, int lines, string first)
    {
        var names = Enumerable.Range(0, columns).Select(static at => $"s{at},");
        var rows = Enumerable
            .Range(0, 20)
            .Select(row =>
                string.Concat(Enumerable.Repeat(row == 3 ? $"{cell}," : $"{row * 7 % 13}.5,", columns))
                + $"{(row == 5 ? "n/a" : $"{row % 3}")},{row % 2}\n"
            );

        var report = Survey(Csv($"{string.Concat(names)}x,label\n{string.Concat(rows)}"));

        Assert.Equal(lines + 1, report.Warnings.Count);
        Assert.StartsWith(first, report.Warnings[0], StringComparison.Ordinal);
        Assert.StartsWith("data.csv:7: column 'x' holds", report.Warnings[^1], StringComparison.Ordinal);
        Assert.DoesNotContain(cell, report.WarningsForOthers[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "c", 1)]
    [InlineData("", "sensor", 1)]
    [InlineData("", "", 1)]
    [InlineData("sep=,\r\n", "c", 2)]
    [InlineData("Line 7\n\n", "c", 3)]
    public void A_header_beyond_the_limit_is_refused_with_the_limit(string above, string prefix, int line)
    {
        var header = string.Concat(Enumerable.Range(0, 20_000).Select(at => $"{prefix}{at},"));

        var refusal = Refused(Csv($"{above}{header}label\n{string.Concat(Enumerable.Repeat("1,", 20_000))}0\n"));

        Assert.Contains($"data.csv:{line}: the header or first row does not end within", refusal, StringComparison.Ordinal);
        Assert.Contains("65536 characters", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public void A_row_beyond_that_limit_is_read_below_a_short_header() =>
        Assert.Equal([1, 2], Load(Csv($"x,note,label\n1,{new string('a', 100_000)},0\n2,b,1\n")).Features.ToArray());

    [Fact]
    public void A_number_that_reads_two_ways_is_settled_by_other_cells_or_refused()
    {
        Assert.Equal([1956, 1000.5f], Load(Csv("x,label\n\"1,956\",0\n\"1,000.5\",0\n")).Features.ToArray());
        Assert.Equal([1.956f, 2.5f], Load(Csv("x,label\n\"1,956\",0\n\"2,5\",0\n")).Features.ToArray());
        Assert.Equal([1956, 2.5f], Load(Csv("x,y,label\n\"1,956\",2.5,0\n")).Features.ToArray());
        Assert.Contains(
            "data.csv:2: column 'x' holds \"1,956\", which can be read in two ways; write csv: { decimal: ',' }",
            Refused(Csv("x,label\n\"1,956\",0\n")),
            StringComparison.Ordinal
        );
        Assert.Equal([1.956f], Load(Csv("x,label\n\"1,956\",0\n") with { Csv = new CsvSpec { DecimalMark = ',' } }).Features.ToArray());
    }

    [Fact]
    public void Cells_far_down_settle_how_the_first_ones_are_read()
    {
        // The start of the file that is looked at first holds only cells that read both ways.
        var rows = string.Concat(Enumerable.Range(0, 12_000).Select(row => $"{1 + (row % 900)},{100 + (row % 7)};{row % 2}\n"));

        var data = Load(Csv($"x;label\n{rows}2,5;0\n"));

        Assert.Equal([1.1f, 2.101f], data.Features.ToArray()[..2]);
        Assert.Equal(2.5f, data.Features.Span[^1]);
    }

    [Fact]
    public void Missing_labels_are_empty_and_no_class()
    {
        var text = "x,label\n1,a\n2,NA\n4,b\n";

        Assert.Contains(":3: the label column 'label' is empty; name it under 'require'", Refused(Csv(text)), StringComparison.Ordinal);
        Assert.Equal([0, 1], Load(Csv(text) with { Require = ["label"] }).Labels.ToArray());
    }

    private static string Rows(int count, Func<int, string> cell) =>
        "x,label\n" + string.Concat(Enumerable.Range(0, count).Select(row => $"{cell(row)},{row % 2}\n"));

    private static DataReport Survey(SourceSpec source) => new DatasetLoader().Survey(ReferenceSpecs.Dataset(source));

    private SourceSpec Csv(string text) =>
        new()
        {
            Format = "csv",
            Paths = [Write("data.csv", text)],
            Label = "label",
        };
}
