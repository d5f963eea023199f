using FlameEdge.Cli.Output;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>What <c>model predict</c> writes without looking at each cell, and while it has no rows yet.</summary>
public sealed class PredictedOutputTests
{
    [Theory]
    [InlineData(',')]
    [InlineData(';')]
    [InlineData('\t')]
    [InlineData('|')]
    public void A_line_is_copied_only_if_none_of_its_cells_would_be_changed(char separator)
    {
        const string Characters = "0123456789aB.,,;;\t|-+=@＝ ä\u00a0";
        var random = new Random(1);
        var copied = 0;
        for (var turn = 0; turn < 20_000; turn++)
        {
            var line = random.GetString(Characters, random.Next(9));
            var isKept = Array.TrueForAll(line.Split(separator), cell => CsvCell.Of(cell, separator) == cell);

            Assert.True(isKept == CsvCell.AreKeptIn(line, separator), $"'{line}'");
            copied += isKept ? 1 : 0;
        }

        Assert.InRange(copied, 2000, 18_000);
    }
}
