namespace FlameEdge.Tests.Data;

/// <summary>A header with empty cells looks like a title, and a row without values looks like a header.</summary>
public class RowWithoutValuesTests : TimedFiles
{
    [Theory]
    [InlineData("at,level,,", ",,", "", 3)]
    [InlineData("at,level,,,", ",,,", "NaN", 3)]
    [InlineData("#at,level", "", "", 0)]
    public void Such_a_row_is_not_taken_for_the_header(string header, string end, string gap, int gapStep)
    {
        var rows = Enumerable.Range(0, 8).Select(step => $"{At(10 * step)},{(step == gapStep ? gap : $"{step}")}{end}");

        Assert.Equal(Following(4, 5, 6), Pairs(Source(rows, header) with { Require = ["level"] })[^3..]);
    }
}
