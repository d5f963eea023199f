using FlameEdge.Cli.Output;
using FlameEdge.Cli.Predicting;

namespace FlameEdge.Cli.Tests.Output;

public sealed class CsvCellTests
{
    [Theory]
    [InlineData("x;=5+5", ',', "\"x;'=5+5\"")]
    [InlineData("x,=5+5", ';', "\"x,'=5+5\"")]
    [InlineData("x,=5+5", ',', "\"x,=5+5\"")]
    [InlineData("x\t @SUM(A1)", ',', "\"x\t '@SUM(A1)\"")]
    [InlineData("x\n+A1", ',', "\"x\n'+A1\"")]
    [InlineData(" =1", ',', "\" '=1\"")]
    [InlineData("＝1＋1", ',', "'＝1＋1")]
    [InlineData("-1+2", ',', "'-1+2")]
    [InlineData("-2*A1", ',', "'-2*A1")]
    [InlineData("=\"a\"", ',', "\"'=\"\"a\"\"\"")]
    public void What_a_spreadsheet_would_compute_is_text(string text, char separator, string cell) =>
        Assert.Equal(cell, CsvCell.Of(text, separator));

    [Theory]
    [InlineData("-5.5 °C", ',')]
    [InlineData("-5,5", ';')]
    [InlineData("+1e-3", ',')]
    [InlineData("-12%", ',')]
    [InlineData("-", ',')]
    [InlineData("2026-01-05 press-1", ',')]
    [InlineData("", ',')]
    public void Numbers_and_plain_texts_stay(string text, char separator) => Assert.Equal(text, CsvCell.Of(text, separator));
}
