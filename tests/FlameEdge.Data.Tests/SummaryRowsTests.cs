using System.Globalization;
using FlameEdge.Data.Csv;
using FlameEdge.Files;
using FlameEdge.Models.Loading.Csv;

namespace FlameEdge.Tests.Data;

/// <summary>Lines of totals and averages, as a spreadsheet has them below its rows.</summary>
public class SummaryRowsTests : TimedFiles
{
    [Theory]
    [InlineData(78, 12)]
    [InlineData(77, 13)]
    public void A_last_line_of_sums_without_a_word_is_not_learned_or_scored(int last, int kept)
    {
        var rows = Enumerable.Range(1, 12).Select(static level => $"{level % 5},{level}").Append($"3,{last}");
        var source = Source(rows, "heat,level") with { Ahead = null, Lags = [] };

        var model = Models.Description.DataDescription.Of([Loader.Survey(Dataset(source))]);
        var file = MeasuredFile.Read(source.Paths[0], model);

        Assert.Equal(kept, Loader.Load(Dataset(source)).Count);
        Assert.Equal(kept, file.Measured!.Values.ToArray().Count(double.IsFinite));
        Assert.Equal(kept == 12, Warnings(source).Contains(":14: this line sums up other rows", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("1 2 3", 0, 0)]
    [InlineData("1 2 3", 60, 60)]
    [InlineData("5 -2 3", 60, 60)]
    [InlineData("1 2 3", 30, -1)]
    [InlineData("5 -6 2", 60, -1)] // Such values may add up to 20 by chance.
    public void A_sum_is_found_above_or_below_its_rows(string values, int place, int found)
    {
        var cells = Enumerable.Repeat(values.Split(' '), 20).SelectMany(static some => some).ToList();
        cells.Insert(place, $"{cells.Sum(static cell => int.Parse(cell, CultureInfo.InvariantCulture))}");
        var path = Write("log.csv", $"a,b\n{string.Concat(cells.Select(static cell => $"7,{cell}\n"))}");

        Assert.Equal(
            found,
            CsvTable.Read(DataFolder.Everywhere, path, new([], [], [], FindNumbers: true), new()).SumRows.SingleOrDefault(-1)
        );
    }

    [Theory]
    [InlineData("2026-03-02 10:00", "Total,30,", 0)]
    [InlineData("7", "\"Sum:\",30,4", 0)]
    [InlineData("1{0}", "\"Sum:\",30,4|AVERAGE,3,1", 0)]
    [InlineData("7", "max,3,1", 1)]
    [InlineData("02.03.2026", ",,|Min,1,1|Max,5,1|Mittelwert,3,1", 0)]
    [InlineData("press", "Total,30,", 0)]
    [InlineData("good", "average,3,", 1)]
    [InlineData("L1", "total,30,4", 1)]
    [InlineData("7", "max,3,worn", 1)]
    public void They_are_skipped_with_a_note_unless_the_word_may_be_a_name(string first, string lines, int kept)
    {
        var rows = Enumerable.Range(0, 10).Select(row => $"{first.Replace("{0}", $"{row}", StringComparison.Ordinal)},3,1\n");
        var path = Write("log.csv", $"a,b,c\n{string.Concat(rows)}{lines.Replace('|', '\n')}\n");

        var table = CsvTable.Read(DataFolder.Everywhere, path, new([], [], [], FindNumbers: true), new());

        Assert.Equal(10 + kept, table.Count);
        Assert.Equal(10 + kept, table.CellsOf(Enumerable.Range(0, 20)).Count());
        Assert.Equal(1 - kept, table.Notes.Count(static note => note.Whole.Contains("sums up other rows", StringComparison.Ordinal)));
    }

    // Each * stands for the rows 1 to 12.
    [Theory]
    [InlineData("*|Total,78,156|*|Total,78,156", "12 25")]
    [InlineData("*|Subtotal,78,156|*|Subtotal,78,156|Total,156,312", "12 25 26")]
    [InlineData("*|Total,78,156|Average,6.5,13|Max,12,24", "12 13 14")]
    [InlineData("*|Average,6.5,13", "12")]
    [InlineData("*|average,5,11|*|total,3,2", "")]
    [InlineData("*|average,6.5,13|*|average,3,2|*|average,4,9", "")]
    public void Beside_texts_the_numbers_show_whether_a_word_marks_a_summary(string lines, string found)
    {
        var rows = string.Join('|', Enumerable.Range(1, 12).Select(static row => $"{(row % 2 == 0 ? "early" : "late")},{row},{2 * row}"));
        var path = Write("log.csv", $"shift,a,b|{lines.Replace("*", rows, StringComparison.Ordinal)}|".Replace('|', '\n'));

        var table = CsvTable.Read(DataFolder.Everywhere, path, new([], [], [], FindNumbers: true), new());
        var reversed = table.Reordered([.. Enumerable.Range(0, table.Count).Reverse()]);

        Assert.Equal(found, string.Join(' ', table.SumRows.Order()));
        Assert.Equal(table.SumRows.Select(table.LineOf).Order(), reversed.SumRows.Select(reversed.LineOf).Order());
    }
}
